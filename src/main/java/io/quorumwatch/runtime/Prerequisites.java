package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.internal.VertxSupport;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.check.Protocol;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;

/** Checks that the host has what a configuration needs, so that nothing fails later, in the middle of an incident. */
final class Prerequisites {

    /** A dependency that a host may exclude. */
    private enum Library {
        POSTGRES("a PostgreSQL check", "io.vertx:vertx-pg-client", "io.vertx.pgclient.PgConnection"),
        MAIL("notify.email", "io.vertx:vertx-mail-client", "io.vertx.ext.mail.MailClient"),
        PROTOBUF("grpc-port", "com.google.protobuf:protobuf-java", "com.google.protobuf.CodedInputStream"),
        KECCAK("a JSON-RPC profile", "com.esaulpaugh:headlong", "com.joemelsha.crypto.hash.Keccak");

        private final String feature;
        private final String artifact;
        private final String type;

        Library(String feature, String artifact, String type) {
            this.feature = feature;
            this.artifact = artifact;
            this.type = type;
        }

        void requireIf(boolean configured) {
            try {
                if (configured) {
                    Class.forName(type, false, Prerequisites.class.getClassLoader());
                    // The test on an older Vert.x excludes all these libraries.
                    VertxSupport.checkFeature(feature);
                }
            } catch (ClassNotFoundException | NoClassDefFoundError missing) {
                throw new IllegalStateException(
                        feature + " is configured, but " + artifact + " is not on the class path", missing);
            }
        }
    }

    private Prerequisites() {}

    /** Throws {@link IllegalStateException} if a reload adds more members than the heap can hold. */
    static void checkHeap(AgentConfig next, AgentConfig running, long heapBytes) {
        int members = Math.min(next.memberCount(), next.agent().maxMembers());
        if (members > running.memberCount() && HeapRoom.isExhaustedBy(members, heapBytes)) {
            throw new IllegalStateException("the heap cannot hold " + members
                    + " members; restart the agent with more memory, such as " + HeapRoom.options(members));
        }
    }

    /** Throws {@link IllegalStateException} with the first thing that is missing. */
    static void check(AgentConfig config, Profiles profiles, boolean inFleet) {
        if (inFleet) {
            VertxSupport.checkFeature("a fleet");
        }
        Library.MAIL.requireIf(
                config.notification().receivers().stream().anyMatch(receiver -> receiver.email() != null));
        for (ClusterConfig cluster : config.clusters()) {
            Profile profile = profiles.profile(cluster);
            Library.POSTGRES.requireIf(
                    profile.json().plan().checks().stream().anyMatch(check -> check.protocol() == Protocol.POSTGRES));
            Library.PROTOBUF.requireIf(cluster.parameters().grpcPort() != 0);
            Library.KECCAK.requireIf(profile.format() == PageFormat.ANSWERS);
            if (cluster.discover() != null && cluster.discover().dnsName() != null) {
                VertxSupport.checkFeature("discovery by DNS");
            }
            if (EventBusAddress.isUsedBy(cluster)) {
                checkEventBus(cluster, profile, inFleet);
            }
        }
    }

    private static void checkEventBus(ClusterConfig cluster, Profile profile, boolean inFleet) {
        String problem = cluster.name() + " has members on the event bus, but ";
        if (inFleet) {
            throw new IllegalStateException(
                    problem + "the other agents of a fleet cannot reach this application's event bus");
        }
        RequestPlan plan = profile.json().plan();
        if (profile.format() != PageFormat.NONE
                || plan.requests().size() != 1
                || !plan.checks().isEmpty()) {
            throw new IllegalStateException(problem + "the profile " + profile.name()
                    + " needs HTTP. Use raft, or a profile with one request, no metrics and no checks");
        }
    }
}
