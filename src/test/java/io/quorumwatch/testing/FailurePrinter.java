package io.quorumwatch.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Names a failed test at once for {@code scripts/test}, whereas Maven waits for the end of its class. */
public final class FailurePrinter implements TestWatcher {

    /** Maven redirects {@code System.err} to a file. */
    private static final PrintStream CONSOLE = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

    @Override
    public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
        String method = context.getRequiredTestMethod().getName();
        String arguments = context.getDisplayName().startsWith(method) ? "" : " " + context.getDisplayName();
        String line = "TEST FAILED %s.%s%.100s: %.200s"
                .formatted(context.getRequiredTestClass().getSimpleName(), method, arguments, cause);
        CONSOLE.println(line.replaceAll("\\s+", " "));
    }
}
