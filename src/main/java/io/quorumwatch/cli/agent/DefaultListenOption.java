package io.quorumwatch.cli.agent;

import io.quorumwatch.config.ListenAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --default-listen}, with which the image opens its port without overriding the configuration file. */
public final class DefaultListenOption {

    private static final String NAME = "--default-listen";

    @Option(
            names = NAME,
            paramLabel = "HOST:PORT",
            description = "Listen address if the file sets neither http.listen nor http.health-listen")
    private @Nullable String address;

    /** Returns the given address, or else the default of {@code http.listen}. */
    public ListenAddress address() {
        return address == null ? ListenAddress.DEFAULT : ListenOption.parse(NAME, address);
    }
}
