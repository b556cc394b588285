package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ListenAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --listen} of commands that serve. */
public final class ListenOption {

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Listen address; overrides http.listen. Port 0 picks a free port and logs it")
    private @Nullable String listen;

    /** The configuration with what was said here. */
    public AgentConfig applyTo(AgentConfig config) {
        if (listen == null) {
            return config;
        }
        ListenAddress address = parse("--listen", listen);
        if (config.http().hasHealthPort(address.port())) {
            throw CommandFailure.usage("--listen: http.health-listen already has the port " + address.port());
        }
        return config.withHttp(config.http().withListen(address.host(), address.port()));
    }

    static ListenAddress parse(String option, String text) {
        ListenAddress address = ListenAddress.parse(text);
        if (address == null) {
            throw CommandFailure.usage(option + ": found '" + text + "'; expected " + ListenAddress.ALLOWED
                    + ", such as 127.0.0.1:9745 or [::1]:0");
        }
        return address;
    }
}
