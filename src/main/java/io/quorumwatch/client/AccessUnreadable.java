package io.quorumwatch.client;

/** A secret or certificate file is unusable. The message names the file. */
public final class AccessUnreadable extends Exception {

    private static final long serialVersionUID = 1;

    AccessUnreadable(String message, Throwable cause) {
        super(message, cause);
    }

    public AccessUnreadable(String message) {
        super(message);
    }
}
