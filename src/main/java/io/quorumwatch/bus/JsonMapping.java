package io.quorumwatch.bus;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Jackson configuration for bus messages. It uses mix-ins, so that a host application's own mapper is not affected. */
final class JsonMapping {

    static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .annotationIntrospector(new Conventions())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS, MapperFeature.AUTO_DETECT_IS_GETTERS)
            .enable(
                    DeserializationFeature.USE_LONG_FOR_INTS,
                    DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                    DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .withCoercionConfig(
                    LogicalType.Textual,
                    config -> config.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .addModule(new SimpleModule()
                    .addSerializer(Instant.class, writing(JsonForm::time))
                    .addSerializer(Facts.class, writing(JsonForm::plain))
                    .addSerializer(Signals.class, writing(Signals::asMap))
                    .addDeserializer(Instant.class, new TimeDeserializer())
                    .addDeserializer(Signals.class, new SignalsDeserializer()))
            .addMixIn(AgentDoubt.class, DoubtNames.class)
            .addMixIn(Durations.class, DurationDefaults.class)
            .addMixIn(Incident.class, IncidentNames.class)
            .addMixIn(IncidentCondition.class, ConditionDefaults.class)
            .addMixIn(LogEvent.class, EventNames.class)
            .addMixIn(RankedCause.class, CauseNames.class)
            .addMixIn(Situation.class, OptionalStep.class)
            .addMixIn(MemberReading.class, OptionalCause.class)
            .addMixIn(MemberStatus.Connection.class, OptionalCause.class)
            .addMixIn(ClientCheck.class, OptionalCause.class)
            .build();

    private JsonMapping() {}

    interface OptionalCause {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        RequestFailure cause();
    }

    interface OptionalStep {
        @JsonInclude(JsonInclude.Include.NON_NULL)
        FirstStep firstStep();
    }

    interface DoubtNames {
        @JsonProperty("lost_ms")
        long lostMillis();
    }

    interface IncidentNames {
        @JsonProperty("findings")
        List<IncidentCondition> conditions();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        String summary();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        Outage outage();

        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<Situation> situations();
    }

    interface ConditionDefaults {
        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean flapping();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean recovering();
    }

    /** Missing in messages from older agents. */
    interface DurationDefaults {
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        long unseenMs();

        @JsonSetter(nulls = Nulls.AS_EMPTY)
        int outages();
    }

    interface EventNames {
        @JsonProperty("event")
        String name();
    }

    interface CauseNames {
        @JsonProperty("for")
        List<String> supporting();

        @JsonInclude(JsonInclude.Include.NON_NULL)
        FirstStep firstStep();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean recovered();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean disruptive();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean alternative();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<String> restarts();

        /** Missing in messages from older agents. */
        @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean proven();
    }

    private static <T> JsonSerializer<T> writing(Function<T, @Nullable Object> form) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(form.apply(value), out);
            }
        };
    }

    /** Enums use their wire names. A record component is required unless it is nullable, a collection or a time. */
    private static final class Conventions extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1L;
        private static final Set<Class<?>> HAVE_EMPTY_VALUE = Set.of(List.class, Map.class, Instant.class);

        @Override
        public String[] findEnumValues(
                MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
            return Arrays.stream(constants)
                    .map(each -> each instanceof Word word ? word.word() : each.name())
                    .toArray(String[]::new);
        }

        /** A later release may add kinds of fact and of action. Any other unknown value is an error. */
        @Override
        public @Nullable Enum<?> findDefaultEnumValue(AnnotatedClass type, Enum<?>[] constants) {
            return Stream.<Enum<?>>of(IncidentFact.Kind.OTHER, Action.Kind.OTHER, Action.Aspect.OTHER)
                    .filter(type.getRawType()::isInstance)
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public JsonSetter.Value findSetterInfo(Annotated member) {
            if (!(member instanceof AnnotatedParameter parameter) || member.hasAnnotation(JsonSetter.class)) {
                return super.findSetterInfo(member);
            }
            RecordComponent component = parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
            if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                return JsonSetter.Value.empty();
            }
            return JsonSetter.Value.forValueNulls(
                    HAVE_EMPTY_VALUE.contains(component.getType()) ? Nulls.AS_EMPTY : Nulls.FAIL);
        }
    }

    private static final class TimeDeserializer extends JsonDeserializer<Instant> {

        @Override
        public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return Instant.parse(in.getText());
        }

        @Override
        public Instant getEmptyValue(DeserializationContext context) {
            return Instant.MIN;
        }
    }

    private static final class SignalsDeserializer extends JsonDeserializer<Signals> {

        @Override
        public Signals deserialize(JsonParser in, DeserializationContext context) throws IOException {
            Signals.Builder signals = new Signals.Builder();
            for (Map.Entry<String, JsonNode> entry : context.readTree(in).properties()) {
                signals.set(
                        entry.getKey(),
                        Double.parseDouble(entry.getValue().asText().replace("Inf", "Infinity")));
            }
            return signals.build();
        }
    }
}
