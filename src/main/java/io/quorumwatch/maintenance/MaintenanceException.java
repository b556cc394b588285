package io.quorumwatch.maintenance;

/** A change to the maintenance windows failed. The message and remedy are meant for the operator. */
public final class MaintenanceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why the change failed. */
    public enum Kind {
        INVALID,
        NOT_FOUND,
        CONFLICT,
        UNAVAILABLE
    }

    private final Kind kind;
    private final String remedy;

    public MaintenanceException(Kind kind, String message, String remedy) {
        super(message);
        this.kind = kind;
        this.remedy = remedy;
    }

    public Kind kind() {
        return kind;
    }

    public String remedy() {
        return remedy;
    }
}
