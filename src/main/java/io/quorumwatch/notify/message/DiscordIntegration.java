package io.quorumwatch.notify.message;

import io.quorumwatch.config.template.BodyTemplate;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The {@code discord} preset. */
final class DiscordIntegration extends TemplateIntegration {

    /** A webhook URL without a version uses an old API, whose {@code Retry-After} has been reported in milliseconds. */
    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(1);

    private static final int QUICK_RETRIES = 3;

    DiscordIntegration(BodyTemplate template) {
        super(template);
    }

    /** Without {@code wait}, Discord reports no error for a message that it fails to save. */
    @Override
    public URI requestUrl(URI destination) {
        String query = destination.getRawQuery();
        if (query == null) {
            return URI.create(destination + "?wait=true");
        }
        return ("&" + query).contains("&wait=") ? destination : URI.create(destination + "&wait=true");
    }

    @Override
    public Duration retryAfter(Duration requested) {
        return Collections.min(List.of(requested, MAX_RETRY_AFTER));
    }

    /** Discord restricts a client that keeps calling a deleted webhook. */
    @Override
    public Duration rejectionDelay(int earlierRejections) {
        return earlierRejections < QUICK_RETRIES ? super.rejectionDelay(earlierRejections) : Duration.ofMinutes(10);
    }
}
