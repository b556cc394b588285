package io.quorumwatch.internal.disk;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Says why the disk refused something, since Java's own messages of files are often no more than the file. */
public final class DiskTrouble {

    private DiskTrouble() {}

    /** The file, where it is known, and what is the matter with it. */
    public static String of(Throwable cause) {
        return cause instanceof FileSystemException of && of.getFile() != null
                ? of.getFile() + ": " + reason(of)
                : String.valueOf(cause.getMessage());
    }

    private static String reason(FileSystemException cause) {
        if (cause.getReason() != null) {
            return cause.getReason();
        }
        if (cause instanceof AccessDeniedException) {
            return "permission denied";
        }
        return cause instanceof NoSuchFileException
                ? "no such file or directory"
                : cause.getClass().getSimpleName();
    }
}
