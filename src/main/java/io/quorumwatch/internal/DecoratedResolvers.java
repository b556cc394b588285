package io.quorumwatch.internal;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.vertx.core.Future;
import io.vertx.core.internal.resolver.NameResolver;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes every lookup of a Vert.x resolver through a decorator. */
final class DecoratedResolvers extends AddressResolverGroup<InetSocketAddress> {

    private static final Logger logger = LoggerFactory.getLogger(DecoratedResolvers.class);

    private final AddressResolverGroup<InetSocketAddress> original;
    private final UnaryOperator<HostLookup> decorator;

    private DecoratedResolvers(AddressResolverGroup<InetSocketAddress> original, UnaryOperator<HostLookup> decorator) {
        this.original = original;
        this.decorator = decorator;
    }

    /**
     * Vert.x has no extension point for the resolver that all its clients share, so this replaces a final field. If the JVM denies that, the
     * resolver stays as it is.
     */
    static void install(NameResolver resolver, UnaryOperator<HostLookup> decorator) {
        try {
            Field group = NameResolver.class.getDeclaredField("resolverGroup");
            group.setAccessible(true);
            group.set(resolver, new DecoratedResolvers(resolver.nettyAddressResolverGroup(), decorator));
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            logger.atWarn()
                    .addKeyValue("error", e.toString())
                    .addKeyValue("effect", "names that only the system's resolver knows are not found")
                    .log("resolver_fallback_unavailable");
        }
    }

    /** Gives a new resolver the decorator of another, if that has one. */
    static NameResolver decorateLike(NameResolver model, NameResolver resolver) {
        if (model.nettyAddressResolverGroup() instanceof DecoratedResolvers decorated) {
            install(resolver, decorated.decorator);
        }
        return resolver;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        AddressResolver<InetSocketAddress> resolver = original.getResolver(loop);
        HostLookup lookup = decorator.apply(host -> addresses(resolver, host));
        return new InetNameResolver(loop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> result) {
                var unused =
                        lookup.addresses(host).onComplete(all -> result.trySuccess(all.get(0)), result::tryFailure);
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> result) {
                var unused = lookup.addresses(host).onComplete(result::trySuccess, result::tryFailure);
            }
        }.asAddressResolver();
    }

    private static Future<List<InetAddress>> addresses(AddressResolver<InetSocketAddress> resolver, String host) {
        var pending = resolver.resolveAll(InetSocketAddress.createUnresolved(host, 0));
        Future<List<InetSocketAddress>> resolved = Future.future(result -> {
            var unused = pending.addListener(done -> result.complete(pending.getNow(), pending.cause()));
        });
        return resolved.map(
                all -> all.stream().map(InetSocketAddress::getAddress).toList());
    }
}
