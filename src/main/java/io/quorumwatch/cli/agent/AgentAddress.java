package io.quorumwatch.cli.agent;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.UserInfo;
import io.quorumwatch.config.Urls;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a running agent is asked; a mixin for the commands that ask one. */
public final class AgentAddress {

    private static final Duration DEADLINE = Duration.ofSeconds(5);

    /** An agent of hundreds of clusters answers with a few megabytes. */
    private static final int MOST_BYTES = 64 << 20;

    private static final JsonMapper JSON = new JsonMapper();
    private static final String DEFAULT = "http://127.0.0.1:9745";
    private static final Pattern HOST_AND_PORT = Pattern.compile("[^/]*:\\d+(/[^@]*)?");
    private static final String OTHER = "set its address with --url http://HOST:PORT";

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "URL or HOST:PORT of the running agent. For basic authentication use"
                    + " http://USER@HOST:PORT; default: " + DEFAULT)
    private @Nullable String url;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "CA certificate (PEM) used to verify the agent; default: system trust store")
    private @Nullable Path authorities;

    @Mixin
    private AgentPassword password = new AgentPassword();

    private @Nullable Base base;
    private @Nullable HttpClient client;

    /** This agent and no other. */
    public static AgentAddress of(URI url) {
        AgentAddress address = new AgentAddress();
        address.url = url.toString();
        return address;
    }

    /** Whether anything was said of where a running agent is and how to reach it. */
    public boolean given() {
        return url != null || authorities != null || password.hasFile();
    }

    /**
     * The answer to a path, whatever its status.
     *
     * @throws CommandFailure when no agent answers, or somebody who is none
     */
    public Reply get(String path) {
        return get(path, DEADLINE);
    }

    /** A read that may take longer than other requests. */
    public Reply get(String path, Duration deadline) {
        Base base = base();
        HttpRequest.Builder request = request(base, path).timeout(deadline);
        if (base.authorization != null) {
            request.header("Authorization", base.authorization);
        }
        HttpResponse<byte[]> answer = send(request.build(), base);
        if (answer.statusCode() == 401) {
            throw loginFailure(base);
        }
        return reply(base, path, answer);
    }

    /** The host in the agent's URL. */
    public String host() {
        return Objects.requireNonNull(URI.create(base().shown).getHost());
    }

    /** Whether the URL has a username and password. */
    public boolean hasLogin() {
        return base().authorization != null;
    }

    /** Like {@link #get}, for a write. Without a token, only the URL's login is sent. */
    public Reply write(String method, String path, @Nullable JsonNode body, @Nullable String token) {
        return write(method, path, body, token, DEADLINE);
    }

    /** A write that may take longer than other requests. */
    public Reply write(String method, String path, @Nullable JsonNode body, @Nullable String token, Duration deadline) {
        Base base = base();
        HttpRequest.Builder request = request(base, path)
                .timeout(deadline)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : body.toString()));
        if (token != null) {
            request.header("X-Quorumwatch-Token", token).header("Authorization", "Bearer " + token);
        }
        if (base.authorization != null) {
            request.setHeader("Authorization", base.authorization);
        }
        HttpResponse<byte[]> response = send(request.build(), base);
        if (demands(response, "Basic")) {
            throw loginFailure(base);
        }
        return reply(base, path, response);
    }

    private static boolean demands(HttpResponse<?> response, String scheme) {
        return response.statusCode() == 401
                && response.headers().allValues("WWW-Authenticate").stream()
                        .anyMatch(challenge -> challenge.regionMatches(true, 0, scheme, 0, scheme.length()));
    }

    private static CommandFailure loginFailure(Base base) {
        return CommandFailure.failed(
                base.authorization == null
                        ? base.shown + ": authentication required; use --url http://USER@HOST:PORT, with "
                                + AgentPassword.VARIABLE + " or --password-file FILE"
                        : base.shown + ": invalid username or password");
    }

    /** Encodes a path segment or query value. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The password is read once, because its file may be a pipe. */
    private Base base() {
        if (base == null) {
            base = Base.of(fullUrl(), password.read());
            if (password.hasFile() && base.authorization == null) {
                throw CommandFailure.usage("--password-file needs a user, as in --url http://USER@HOST:PORT");
            }
        }
        return base;
    }

    /** Without a scheme, {@code --ca-file} implies HTTPS, so that credentials are not sent in plain text by mistake. */
    private String fullUrl() {
        if (url != null && HOST_AND_PORT.matcher(url).matches()) {
            return (authorities == null ? "http://" : "https://") + (url.startsWith(":") ? "127.0.0.1" : "") + url;
        }
        return url == null ? DEFAULT : url;
    }

    private static HttpRequest.Builder request(Base base, String path) {
        return HttpRequest.newBuilder(URI.create(base.shown + path))
                .timeout(DEADLINE)
                .header("Accept", "application/json");
    }

    private static Reply reply(Base base, String path, HttpResponse<byte[]> answer) {
        try {
            JsonNode body = JSON.readTree(new String(answer.body(), StandardCharsets.UTF_8));
            if (body.isObject()) {
                return new Reply(answer.statusCode(), body);
            }
        } catch (JsonProcessingException notJson) {
            // Said below, without the parser's words.
        }
        throw noAgent(base.shown, path, answer.statusCode());
    }

    /** Somebody answers there who is no agent. */
    public CommandFailure noAgent(String path, int status) {
        return noAgent(base().shown, path, status);
    }

    private static CommandFailure noAgent(String shown, String path, int status) {
        return CommandFailure.failed(
                shown + ": not a Quorumwatch agent (status " + status + " for " + path + "); " + OTHER);
    }

    /** Creating a client takes longer than a request, so all requests share one. */
    private HttpClient client() {
        if (client == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(DEADLINE);
            client = (authorities == null ? builder : builder.sslContext(AgentTrust.in(authorities))).build();
        }
        return client;
    }

    private HttpResponse<byte[]> send(HttpRequest request, Base base) {
        CompletableFuture<HttpResponse<byte[]>> answer = client().sendAsync(request, head -> capped());
        Duration deadline = request.timeout().orElse(DEADLINE);
        try {
            return answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            String distrust = AgentTrust.complaint(failed, authorities);
            if (distrust != null) {
                throw CommandFailure.failed(base.shown + ": " + distrust);
            }
            Throwable cause = failed.getCause();
            String why = cause == null || cause.getMessage() == null ? "connection failed" : cause.getMessage();
            throw unreachable(base, why);
        } catch (TimeoutException late) {
            boolean unused = answer.cancel(true);
            throw unreachable(base, "timed out after " + deadline.toSeconds() + " s");
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    private static CommandFailure unreachable(Base base, String why) {
        return CommandFailure.failed(base.shown + ": cannot reach the agent (" + why
                + "); start it with: quorumwatch run --config FILE, or " + OTHER);
    }

    private static HttpResponse.BodySubscriber<byte[]> capped() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        return HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> {
                    if (body.size() + bytes.length > MOST_BYTES) {
                        throw new IllegalStateException("response exceeds " + (MOST_BYTES >> 20) + " MiB");
                    }
                    body.write(bytes, 0, bytes.length);
                })),
                done -> body.toByteArray());
    }

    /**
     * An address, understood.
     *
     * @param shown without user and password, so that they stand in no message; without a slash at its end
     * @param authorization the header for user and password; null without them
     */
    private record Base(String shown, @Nullable String authorization) {

        static Base of(String text, @Nullable String password) {
            try {
                URI uri = new URI(text);
                boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
                if (http
                        && uri.getHost() != null
                        && uri.getPort() <= 65_535
                        && uri.getRawQuery() == null
                        && uri.getRawFragment() == null) {
                    String port = uri.getPort() < 0 ? "" : ":" + uri.getPort();
                    String path = uri.getRawPath().replaceAll("/+$", "");
                    return new Base(
                            uri.getScheme() + "://" + uri.getHost() + port + path,
                            UserInfo.authorization(uri, password == null ? "" : password));
                }
            } catch (URISyntaxException | IllegalArgumentException wrong) {
                // Said below; the text may hold a password.
            }
            throw CommandFailure.usage("--url: expected http://HOST:PORT or https://HOST:PORT"
                    + (text.contains("@")
                            ? "; encode special characters in the username and password as %XX"
                            : " but was '" + Urls.redact(text) + "'"));
        }
    }

    /** What an agent answered. */
    public record Reply(int status, JsonNode body) {

        /** The error and remedy of a failed request. */
        public String error() {
            return body.path("error").asText("HTTP " + status) + "; "
                    + body.path("remedy").asText("check --url");
        }

        /** Whether the agent has no such cluster or member. */
        public boolean isUnknownName() {
            return body.has("unknown");
        }
    }
}
