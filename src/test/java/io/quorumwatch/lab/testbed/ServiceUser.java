package io.quorumwatch.lab.testbed;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The user without privileges that owns a server's data on a real host. Only a lab that runs as root has one.
 *
 * @param files the directory in which the lab creates keys, backups and directories for that user
 */
public record ServiceUser(Path files) {

    private static final String ID = "65534";

    /** Hands over what the lab has created so far, and returns the command line that runs this command as the user. */
    public List<String> prepare(List<String> command, Path home) {
        Commands.run("chown %1$s:%1$s %2$s %3$s/*", ID, home, files);
        return Stream.concat(
                        Stream.of("setpriv", "--reuid=" + ID, "--regid=" + ID, "--clear-groups", "env", "HOME=" + home),
                        command.stream())
                .toList();
    }
}
