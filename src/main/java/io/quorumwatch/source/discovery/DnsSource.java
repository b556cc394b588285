package io.quorumwatch.source.discovery;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.client.Failure;
import io.quorumwatch.config.MemberConfig;
import io.vertx.core.Future;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The members that one DNS name stands for. SRV records carry host and port, their priority and weight mean nothing here; A and AAAA
 * records carry addresses. A failure keeps what was found last, and so does a name without records: a committee does not dissolve, and
 * a name server that has lost a zone proves nothing. An answer that lacks some of the records is a failure, too. Used from one context
 * only.
 */
final class DnsSource {

    /** Not every server follows aliases by itself. */
    private static final int MOST_ALIASES = 4;

    /** The bytes of an SRV record that mean nothing here. */
    private static final int PRIORITY_AND_WEIGHT = 4;

    private final NameServer server;
    private final String name;
    private final String type;
    private final int port;
    private final TargetReader targets;
    private Found last = Found.NOTHING;

    /**
     * @param type {@code SRV}, {@code A} or {@code AAAA}
     * @param port the members' port, when the type does not say it
     */
    DnsSource(NameServer server, String name, String type, int port, TargetReader targets) {
        this.server = server;
        this.name = name;
        this.type = type;
        this.port = port;
        this.targets = targets;
    }

    /** Asks; never fails. */
    Future<Found> ask() {
        return Future.succeededFuture()
                .compose(now -> addresses())
                .map(this::read)
                .otherwise(this::failed)
                .onSuccess(found -> last = found);
    }

    private Future<List<String>> addresses() {
        return switch (type) {
            case "A" -> records(name, DnsRecordType.A, this::withPort, 0);
            case "AAAA" -> records(name, DnsRecordType.AAAA, this::withPort, 0);
            default ->
                records(name, DnsRecordType.SRV, DnsSource::host, 0)
                        .map(hosts ->
                                hosts.stream().filter(host -> !host.isEmpty()).toList());
        };
    }

    private Future<List<String>> records(
            String asked, DnsRecordType wanted, Function<ByteBuf, String> reader, int aliases) {
        return server.records(asked, wanted, reader).compose(found -> {
            if (!found.isEmpty() || aliases == MOST_ALIASES) {
                return Future.succeededFuture(found);
            }
            return server.records(asked, DnsRecordType.CNAME, DefaultDnsRecordDecoder::decodeName)
                    .compose(names -> names.isEmpty()
                            ? Future.succeededFuture(found)
                            : records(names.get(0), wanted, reader, aliases + 1));
        });
    }

    private String withPort(ByteBuf data) {
        try {
            String address =
                    InetAddress.getByAddress(ByteBufUtil.getBytes(data)).getHostAddress();
            return (address.indexOf(':') < 0 ? address : '[' + address + ']') + ':' + port;
        } catch (UnknownHostException wrongLength) {
            throw new IllegalArgumentException(wrongLength);
        }
    }

    /** Nothing for the root: then the record says that the service is decidedly not there. */
    private static String host(ByteBuf data) {
        int port = data.skipBytes(PRIORITY_AND_WEIGHT).readUnsignedShort();
        String target = DefaultDnsRecordDecoder.decodeName(data).toLowerCase(Locale.ROOT);
        return target.equals(".") ? "" : target.substring(0, target.length() - 1) + ':' + port;
    }

    private Found read(List<String> addresses) {
        if (addresses.isEmpty()) {
            return last.despite(new DiscoveryProblem(name, DiscoveryFailure.NO_RECORDS, "no " + type + " records"));
        }
        List<MemberConfig> members = new ArrayList<>();
        List<DiscoveryProblem> problems = new ArrayList<>();
        for (String address : new TreeSet<>(addresses)) {
            try {
                members.add(targets.read(address, Map.of()));
            } catch (UnusableException unusable) {
                problems.add(unusable.in(name));
            }
        }
        return new Found(members, problems);
    }

    private Found failed(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DnsException answered) {
                boolean unknown = answered.code() == DnsResponseCode.NXDOMAIN;
                return last.despite(new DiscoveryProblem(
                        name,
                        unknown ? DiscoveryFailure.NO_RECORDS : DiscoveryFailure.DNS_ERROR,
                        String.valueOf(answered.code())));
            }

            if (cause instanceof UnusableException incomplete) {
                return last.despite(incomplete.in(name));
            }
        }
        RequestFailure unanswered = Failure.classify(failure);
        return last.despite(
                unanswered.kind() == RequestFailure.Kind.TIMEOUT
                        ? new DiscoveryProblem(name, DiscoveryFailure.DNS_TIMEOUT, "query timed out")
                        : new DiscoveryProblem(name, DiscoveryFailure.DNS_ERROR, unanswered.message()));
    }
}
