package io.quorumwatch.config.profile;

import java.nio.file.Path;
import java.util.List;

/**
 * A profile loaded from {@code profile-files}. Two user profiles are equal if their files are equal.
 *
 * @hidden
 */
public interface UserProfile {

    /** The profile's file, preceded by the files of the user profiles that it extends. */
    List<File> files();

    /**
     * The content of a profile file.
     *
     * @param path the path shown in error messages
     */
    record File(Path path, String text) {

        /** The file name without its extension, which is the profile's default name. */
        public String stem() {
            return String.valueOf(path.getFileName()).replaceFirst("(?<=.)\\.[^.]*$", "");
        }
    }
}
