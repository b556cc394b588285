package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.ServiceNeeds.Kind;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the section {@code service}. */
final class ServiceParser {

    private ServiceParser() {}

    /** Returns null if no file declares it, or if a later file changes what the declaration rests on. */
    static @Nullable ServiceNeeds parse(Layers layers, Set<String> roles, Set<String> groupRoles) {
        for (int i = layers.files().size() - 1; i >= 0; i--) {
            ProfileNode file = layers.files().get(i);
            if (file.has("service")) {
                boolean hasLeader = layers.merged("signals").containsKey("leads")
                        || layers.merged("group-signals").containsKey("leads");
                return layers.last("service", service -> read(service, roles, groupRoles, hasLeader))
                        .orElse(null);
            }
            if (redefinesService(file)) {
                return null;
            }
        }
        return null;
    }

    private static boolean redefinesService(ProfileNode file) {
        return file.has("roles")
                || file.has("topology")
                || Stream.of(Condition.LEADER_ABSENT, Condition.QUORUM_LOST)
                        .map(condition -> file.get("conditions").get(condition.key()))
                        .anyMatch(setting -> setting.isMap() ? setting.has("availability") : !setting.isAbsent());
    }

    private static ServiceNeeds read(
            ProfileNode service, Set<String> roles, Set<String> groupRoles, boolean hasLeader) {
        service.allowOnly("needs", "roles");
        ProfileNode needs = service.get("needs");
        Kind kind = needs.oneOf(Stream.of(Kind.values()).collect(Collectors.toMap(Kind::word, each -> each)));
        if (kind == Kind.PRIMARY && !hasLeader) {
            throw needs.invalid("a primary without the signal leads", "another value, or a profile that defines leads");
        }
        ProfileNode listed = service.get("roles");
        if (kind == Kind.MAJORITY || kind == Kind.PRIMARY) {
            if (!listed.isAbsent()) {
                throw listed.invalid("roles with " + kind.word(), "roles only with every-member or any-member");
            }
            return new ServiceNeeds(kind, hasLeader, Set.of());
        }
        Set<String> counted = listed.isAbsent()
                ? groupRoles
                : listed.items().stream().map(role -> role.oneOf(roles, "role")).collect(Collectors.toSet());
        if (kind == Kind.EVERY_MEMBER && counted.isEmpty()) {
            throw listed.invalid("no role", "a list with at least one role");
        }
        return new ServiceNeeds(kind, hasLeader && kind == Kind.EVERY_MEMBER, counted);
    }
}
