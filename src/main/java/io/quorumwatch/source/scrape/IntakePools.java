package io.quorumwatch.source.scrape;

import io.netty.util.concurrent.FastThreadLocal;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The intakes of all clusters. Those clusters of an event loop that want the same of a page share a pool: a thousand members then
 * need a handful of parsers, which stay in the processor's caches, and not a thousand.
 */
final class IntakePools {

    private final ScrapeSettings settings;
    private final FastThreadLocal<Map<Kind, Shared>> ofLoop = new FastThreadLocal<>() {
        @Override
        protected Map<Kind, Shared> initialValue() {
            return new HashMap<>();
        }
    };

    IntakePools(ScrapeSettings settings) {
        this.settings = settings;
    }

    /**
     * What is alike among clusters.
     *
     * @param wanted the families whose samples are needed
     */
    record Kind(PageFormat format, Set<String> wanted) {

        Kind {
            wanted = Set.copyOf(wanted);
        }

        static Kind of(LookReader reader) {
            return new Kind(reader.format(), reader.wantedFamilies());
        }
    }

    /** A pool and how many clusters of its event loop use it. */
    private static final class Shared {
        private final IntakePool pool;
        private int users;

        private Shared(IntakePool pool) {
            this.pool = pool;
        }
    }

    /** The pool of this event loop for such pages; to be given up by {@link #leave} on the same loop. */
    IntakePool join(Kind kind) {
        Shared shared = ofLoop.get()
                .computeIfAbsent(kind, pages -> new Shared(new IntakePool(pages.format(), pages.wanted(), settings)));
        shared.users++;
        return shared.pool;
    }

    /** Gives the pool up; the last one closes it. */
    void leave(Kind kind) {
        ofLoop.get().computeIfPresent(kind, (pages, shared) -> {
            shared.users--;
            if (shared.users > 0) {
                return shared;
            }
            shared.pool.close();
            return null;
        });
    }
}
