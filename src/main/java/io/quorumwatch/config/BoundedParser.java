package io.quorumwatch.config;

import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.internal.LimitText;
import java.io.Serial;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses until there is too much of it. SnakeYAML limits the characters and the depth of a text and not the number of its nodes, and
 * three characters can make one that costs two hundred bytes: a file of the allowed size would fill the memory of a running agent.
 *
 * @hidden
 */
public final class BoundedParser extends ParserImpl {

    /** Enough for the default of {@code agent.max-members}, even if each member is a cluster of its own. */
    static final int MAX_NODES = 200_000;

    private static final long NODES_IN_HEAP =
            HeapRoom.yamlNodes(Runtime.getRuntime().maxMemory());

    /** With each alias counted as what it stands for. It bounds the cost of reading the tree. */
    private static final int MAX_EXPANDED_NODES = 1_000_000;

    private static final int DEEPEST = 32;

    /** A list or mapping that has not ended, and the expanded count before it. */
    private record OpenCollection(@Nullable String anchor, int expandedBefore) {}

    private final Deque<OpenCollection> open = new ArrayDeque<>();
    private final Map<String, Integer> anchorSizes = new HashMap<>();
    private int nodes;
    private int expanded;

    private BoundedParser(String text, LoaderOptions limits) {
        super(new StreamReader(text), limits);
    }

    /**
     * The text as a tree; null when there is nothing in it. Not through the {@code Yaml} class, which also makes a constructor and a
     * representer: 0.10 s of a cold start's 0.24 s.
     *
     * @throws Excess when it has too many keys and values, as written or with its aliases expanded, or is nested too deeply
     * @throws YAMLException when it is no YAML, or beyond one of the limits
     */
    public static @Nullable Node compose(String text, LoaderOptions limits) {
        return new Composer(new BoundedParser(text, limits), new Resolver(), limits).getSingleNode();
    }

    @Override
    public Event getEvent() {
        Event event = super.getEvent();
        if (event instanceof CollectionEndEvent) {
            OpenCollection ended = open.pop();
            if (ended.anchor() != null) {
                anchorSizes.merge(ended.anchor(), expanded - ended.expandedBefore(), Math::max);
            }
        } else if (event instanceof NodeEvent node) {
            if (node instanceof CollectionStartEvent) {
                open.push(new OpenCollection(node.getAnchor(), expanded));
            }
            nodes++;
            expanded += node instanceof AliasEvent ? anchorSizes.getOrDefault(node.getAnchor(), 1) : 1;
            checkLimits(event.getStartMark().getLine() + 1);
        }
        return event;
    }

    private void checkLimits(int line) {
        if (nodes > MAX_NODES) {
            throw new Excess(
                    line, "file too large", "at most " + LimitText.count(MAX_NODES) + " keys and values in a file");
        }
        if (nodes > NODES_IN_HEAP) {
            throw new Excess(
                    line,
                    "file too large for the heap",
                    "at most " + LimitText.count(NODES_IN_HEAP) + " keys and values, or more memory");
        }
        if (expanded > MAX_EXPANDED_NODES) {
            throw new Excess(
                    line,
                    "aliases expand too far",
                    "at most " + LimitText.count(MAX_EXPANDED_NODES) + " keys and values with all aliases expanded");
        }
        if (open.size() > DEEPEST) {
            throw new Excess(line, "more than " + DEEPEST + " levels of nesting", "at most " + DEEPEST);
        }
    }

    /** Here it is too much. */
    public static final class Excess extends YAMLException {

        @Serial
        private static final long serialVersionUID = 1L;

        private final int line;
        private final String found;
        private final String allowed;

        private Excess(int line, String found, String allowed) {
            super("line " + line + ": " + found + ", but allowed is " + allowed);
            this.line = line;
            this.found = found;
            this.allowed = allowed;
        }

        void addTo(Problems problems) {
            problems.add(line, "", found, allowed, null);
        }
    }
}
