package io.quorumwatch.source.discovery;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AddressedEnvelope;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.resolver.ResolvedAddressTypes;
import io.netty.resolver.dns.DefaultDnsServerAddressStreamProvider;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.dns.DnsClientOptions;
import io.vertx.core.dns.DnsException;
import io.vertx.core.dns.DnsResponseCode;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One name server, asked for the records of a name.
 *
 * <p>What does not fit into an answer by UDP, Netty's resolver asks for again by TCP. When it gets nothing there, it gives the truncated
 * answer as if it were whole, and the client of Vert.x (5.0.12) does not pass on that it is not. So Netty's resolver is asked directly.
 */
final class NameServer {

    private final Vertx vertx;
    private final DnsNameResolver resolver;

    /**
     * @param options where it is, by default the first one of this machine, and the deadline of a query; by UDP and by TCP, each
     */
    NameServer(Vertx vertx, DnsClientOptions options) {
        this.vertx = vertx;
        String host = options.getHost();
        InetSocketAddress address = host == null || options.getPort() < 0
                ? DefaultDnsServerAddressStreamProvider.defaultAddressList().get(0)
                : new InetSocketAddress(host, options.getPort());
        resolver = VertxInternals.dnsResolver(vertx)
                .nameServerProvider(new SingletonDnsServerAddressStreamProvider(address))
                .resolvedAddressTypes(ResolvedAddressTypes.IPV4_ONLY)
                .queryTimeoutMillis(options.getQueryTimeout())
                .recursionDesired(options.isRecursionDesired())
                .optResourceEnabled(false)
                .build();
    }

    /**
     * What the name's records of this type say, none left out. Fails with a {@link DnsException} when the server answers with an error, and
     * with an {@link UnusableException} when only a part of the records can be had.
     *
     * @param reader reads the data of a record; a name in it may point to anywhere in the answer
     */
    <T> Future<List<T>> records(String name, DnsRecordType type, Function<ByteBuf, T> reader) {
        Promise<List<T>> records = VertxInternals.contextPromise(vertx);
        resolver.query(new DefaultDnsQuestion(name, type)).addListener(asked -> {
            if (!asked.isSuccess()) {
                records.fail(asked.cause());
                return;
            }
            var answer = (AddressedEnvelope<?, ?>) asked.getNow();
            try {
                records.complete(read((DnsResponse) answer.content(), type, reader));
            } catch (UnusableException | RuntimeException unreadable) {
                records.fail(unreadable);
            } finally {
                answer.release();
            }
        });
        return records.future();
    }

    private static <T> List<T> read(DnsResponse answer, DnsRecordType type, Function<ByteBuf, T> reader)
            throws UnusableException {
        DnsResponseCode code = DnsResponseCode.valueOf(answer.code().intValue());
        if (code != DnsResponseCode.NOERROR) {
            throw new DnsException(code);
        }
        if (answer.isTruncated()) {
            throw new UnusableException(
                    DiscoveryFailure.DNS_TRUNCATED, "the UDP response was truncated and the TCP retry failed");
        }
        List<T> records = new ArrayList<>();
        for (int i = 0; i < answer.count(DnsSection.ANSWER); i++) {
            DnsRecord record = answer.recordAt(DnsSection.ANSWER, i);
            // The records of an alias may come with the alias itself.
            if (record.type().equals(type) && record instanceof DnsRawRecord raw) {
                records.add(reader.apply(raw.content()));
            }
        }
        return records;
    }

    /** Asks nothing any more. */
    void close() {
        resolver.close();
    }
}
