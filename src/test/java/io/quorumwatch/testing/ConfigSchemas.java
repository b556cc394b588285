package io.quorumwatch.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion.VersionFlag;
import com.networknt.schema.ValidationMessage;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.generate.ConfigSchema;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.util.List;
import org.yaml.snakeyaml.Yaml;

/** Validates configurations against the JSON Schema, as an editor does. */
public final class ConfigSchemas {

    public static final ConfigVocabulary VOCABULARY =
            new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonSchema SCHEMA =
            JsonSchemaFactory.getInstance(VersionFlag.V7).getSchema(ConfigSchema.json(VOCABULARY));

    private ConfigSchemas() {}

    public static JsonNode parse(String yaml) {
        return JSON.valueToTree(new Yaml().load(yaml));
    }

    public static List<String> errors(String yaml) {
        return errors(parse(yaml));
    }

    public static List<String> errors(JsonNode config) {
        return SCHEMA.validate(config).stream()
                .map(ValidationMessage::getMessage)
                .toList();
    }
}
