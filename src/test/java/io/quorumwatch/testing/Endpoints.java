package io.quorumwatch.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Responses of fake members that depend on the request. */
public final class Endpoints {

    private Endpoints() {}

    /** Serves a file from {@code pages} at one path, and 404 elsewhere. */
    public static FakeAnswer only(String path, String file) throws IOException {
        FakeAnswer found = FakeAnswer.page(Files.readString(Path.of("src/test/resources/pages", file)));
        return requiring(" " + path + " HTTP/", found, "404 Not Found");
    }

    /** Responds with the status unless the request contains the text. */
    public static FakeAnswer requiring(String text, FakeAnswer response, String status) {
        return (socket, request) ->
                (request.contains(text) ? response : FakeAnswer.status(status, "")).write(socket, request);
    }
}
