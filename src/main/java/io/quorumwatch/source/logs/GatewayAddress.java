package io.quorumwatch.source.logs;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Requests;
import io.quorumwatch.client.TlsPortGuard;
import io.quorumwatch.config.MemberConfig.Access;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The questions to a {@code systemd-journal-gatewayd} about one unit. A place is asked for as {@code Range: entries=CURSOR:SKIP:COUNT}.
 *
 * @param url the address of its entries
 * @param unit the unit; a service when its name does not say what it is
 * @param access credentials, TLS, headers and proxy
 */
record GatewayAddress(URI url, String unit, Access access) {

    private static final Pattern TYPED =
            Pattern.compile(".*\\.(service|socket|device|mount|automount|swap|target|path|timer|slice|scope)");

    /** The last two entries, since with a negative skip the server counts its position past the end as one. */
    Future<HttpClientRequest> last(Requests requests, TlsPortGuard tlsPorts) {
        return request(requests, tlsPorts, "", ":-1:2");
    }

    /**
     * Everything from the entry of the cursor on, without end; from the first one without a cursor. Nothing is skipped: when nothing
     * follows the cursor's entry the server does not skip it, and when it is gone it would skip another. The cursor is sent alone
     * because systemd 256 and later reject a skip without a count.
     */
    Future<HttpClientRequest> follow(Requests requests, TlsPortGuard tlsPorts, @Nullable String cursor) {
        return request(requests, tlsPorts, "follow&", cursor);
    }

    private Future<HttpClientRequest> request(
            Requests requests, TlsPortGuard tlsPorts, String mode, @Nullable String range) {
        String name = TYPED.matcher(unit).matches() ? unit : unit + ".service";
        URI entries = URI.create(url + (url.getRawQuery() == null ? "?" : "&") + mode + "_SYSTEMD_UNIT="
                + URLEncoder.encode(name, StandardCharsets.UTF_8));
        RequestOptions options = new RequestOptions().putHeader("Accept", "application/json");
        if (range != null) {
            options.putHeader("Range", "entries=" + range);
        }
        Endpoint endpoint = Endpoint.of(entries, access);
        return tlsPorts.check(endpoint)
                .compose(tested -> requests.open(endpoint, options))
                .onSuccess(request -> tlsPorts.observe(endpoint, request));
    }
}
