package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One cluster of the system under test. Members are stopped through their {@link Host}. */
public interface Cluster extends AutoCloseable {

    Testbed testbed();

    /** Starts the member on whatever data it has, without waiting for it. */
    void start(Host member);

    /** Called once, after the first start of all members. */
    default void initialize() {}

    /** Stops the member as an operator would for a rolling restart. */
    default void stop(Host member) {
        member.stop();
    }

    /** Runs a rolling restart of the members, of which the last leads. The consumer restarts one as soon as the agent approves. */
    default void restartInTurn(List<Host> members, Consumer<Host> onceApproved) {
        members.forEach(onceApproved);
    }

    /** Does what a refusal with this reason tells the operator to do. Returns how to revert it after the rolling restart. */
    default Optional<Undo> followRefusal(String reason) {
        return Optional.empty();
    }

    /** Hands over the leadership if the advice recommends that before a restart. Returns whether it did. */
    default boolean handOver(Host member) {
        return false;
    }

    /** Writes a value of this size through the member, over a new connection. Returns whether it was confirmed within 5 s. */
    boolean write(Host member, int bytes);

    /**
     * Makes one write through the member, and tests what its readiness promises. Each consumer gets its result as soon as that is known.
     * The default suits a member that confirms a write only after it has applied it itself.
     */
    default void use(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
        written.andThen(usable).accept(write(member, 1));
    }

    /** Runs the command that a step names by this key. Commands that the lab does not know have no effect. */
    default void run(String command, List<Host> members) {}

    Optional<Host> leader();

    int peerPort();

    /** The member's entry in the agent's configuration, as a YAML flow mapping. */
    String configuration(Host member);

    /** Further keys of the cluster's entry, each as {@code key: value} in YAML flow style. */
    default List<String> settings() {
        return List.of();
    }

    /** The value of the cluster's {@code write-check} key in the fault matrix. */
    default String writeCheck() {
        return "true";
    }

    /** Makes a member of a secure cluster use the certificate that is now in its file. */
    default void reloadCertificates(Host member) {
        member.kill();
        start(member);
    }

    /** Makes a secure cluster reject the agent, but not the lab's client. The default needs a server that requires client certificates. */
    default Undo revokeAgentCredentials() {
        return testbed().certificates().distrustAgent();
    }

    /** Prepares a token or password in this copy of the testbed's files. Returns what makes the cluster reject it; empty if there is none. */
    default Optional<Runnable> revocableSecret(Path files) {
        return Optional.empty();
    }

    /** What a notification should name when the agent is at its own connection limit; empty if the server has no such limit. */
    default Optional<String> connectionLimitSetting() {
        return Optional.empty();
    }

    /** Uses up that limit for the agent, but not for the lab's client. */
    default Undo exhaustAgentConnections() {
        throw new UnsupportedOperationException("the server has no limit per client");
    }

    /** Makes a secure cluster reject the agent's write check, but neither its scrapes nor the lab's client. */
    Undo rejectWriteCheck();

    /** Makes a secure cluster reject every client's writes, while its members stay healthy and can be scraped. */
    Undo lockOutClients();

    /** Ends the cluster's own threads. The testbed ends its processes. */
    @Override
    default void close() {}
}
