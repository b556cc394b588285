package io.quorumwatch.incident.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Goes through a journal and finds the first record that is not as it was written. Records that were taken off the end are not missed, and
 * neither are the oldest files, which the agent itself removes. Blocks.
 */
public final class JournalVerifier {

    private JournalVerifier() {}

    /**
     * What was found.
     *
     * @param files how many files the journal has
     * @param records how many records are as they were written, up to the first that is not
     * @param damage the first that is not; null when all are
     * @param isCutOff whether the last line is not finished: the agent is writing it, or ended meanwhile
     */
    public record Result(int files, long records, @Nullable Damage damage, boolean isCutOff) {}

    /**
     * A record that is not as it was written.
     *
     * @param file where it is
     * @param line its number there, from 1
     * @param what what is wrong with the line, as the rest of a sentence
     */
    public record Damage(Path file, int line, String what) {}

    /** Reads all of it. */
    public static Result verify(Path directory) throws IOException {
        List<JournalFile> files = JournalFile.all(directory);
        long records = 0;
        String hash = null;
        for (JournalFile file : files) {
            boolean isLast = file == files.get(files.size() - 1);
            JournalFile.Content content = file.read(hash, record -> {});
            records += content.records();
            String damage = content.isCutOff() && !isLast ? "is truncated" : content.damage();
            if (damage != null) {
                return new Result(files.size(), records, new Damage(file.path(), content.records() + 1, damage), false);
            }
            if (isLast && content.isCutOff()) {
                return new Result(files.size(), records, null, true);
            }
            hash = content.hash();
        }
        return new Result(files.size(), records, null, false);
    }
}
