package io.quorumwatch.runtime;

import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.SystemClock;
import java.io.IOException;

/** The activity's file, without an agent. */
public final class StoredActivity {

    private StoredActivity() {}

    /** Adds the stored content to the activity and saves it, as an agent does at its start. */
    public static void sync(StateDirectory directory, IncidentActivity activity) throws IOException {
        new ActivitySync(activity, directory, null, new SystemClock()).sync();
    }
}
