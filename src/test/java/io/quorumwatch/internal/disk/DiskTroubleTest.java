package io.quorumwatch.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class DiskTroubleTest {

    @Test
    void aFileIsNeverTheWholeReason() {
        assertThat(DiskTrouble.of(new AccessDeniedException("a"))).isEqualTo("a: permission denied");
        assertThat(DiskTrouble.of(new NoSuchFileException("a"))).isEqualTo("a: no such file or directory");
        assertThat(DiskTrouble.of(new FileSystemException("a", null, "Not a directory")))
                .isEqualTo("a: Not a directory");
    }

    @Test
    void whatIsSaidWithoutAFileIsSaid() {
        assertThat(DiskTrouble.of(new IOException("No space left on device"))).isEqualTo("No space left on device");
    }
}
