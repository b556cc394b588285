package io.quorumwatch.cli.check;

import io.quorumwatch.generate.ConfigSchema;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;

/** The comment that points an editor to the configuration's JSON Schema. */
final class SchemaComment {

    private static final String PREFIX = "# yaml-language-server: $schema=";
    private static final String BESIDE_THE_FILE = PREFIX + "./" + ConfigSchema.FILE_NAME + "\n"
            + "# Create that schema beside this file with: quorumwatch generate schema --to " + ConfigSchema.FILE_NAME
            + "\n";

    private SchemaComment() {}

    static String ofThisInstallation() {
        CodeSource source = SchemaComment.class.getProtectionDomain().getCodeSource();
        if (source == null || !source.getLocation().getProtocol().equals("file")) {
            return BESIDE_THE_FILE;
        }
        try {
            return of(Path.of(source.getLocation().toURI()));
        } catch (URISyntaxException | IllegalArgumentException notAPath) {
            return BESIDE_THE_FILE;
        }
    }

    /** The archive, the Debian package and a checkout have {@code conf} beside the jar's directory. The container image does not. */
    static String of(Path jar) {
        Path installed = jar.resolveSibling("../conf/" + ConfigSchema.FILE_NAME).normalize();
        return Files.isRegularFile(installed) ? PREFIX + installed.toUri() + "\n" : BESIDE_THE_FILE;
    }
}
