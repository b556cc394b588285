package io.quorumwatch.catalogue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import org.yaml.snakeyaml.Yaml;

/**
 * Reads the texts and tables that ship as YAML resources. Blocks.
 *
 * @hidden
 */
public final class Texts {

    private Texts() {}

    /** A flat mapping of this package. */
    public static Map<String, String> load(String resource) {
        return read(Texts.class, resource);
    }

    public static JsonNode tree(Class<?> owner, String resource) {
        return new ObjectMapper().valueToTree(read(owner, resource));
    }

    private static <V> Map<String, V> read(Class<?> owner, String resource) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(resource), resource)) {
            return new Yaml().load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
