package io.quorumwatch.testing;

import static io.quorumwatch.testing.ManualBlocks.assertCurrent;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the Markdown tables in the {@linkplain ManualBlocks generated blocks} of the manual. */
public final class ManualTables {

    /** Stands for a meaning that has yet to be written in the page. */
    public static final String UNDESCRIBED = "DESCRIBE THIS";

    private ManualTables() {}

    /**
     * Asserts that the first column of a table has each of these names once, and no other. Meanings are written in the page. Regenerating
     * drops the names that are gone and adds a row for each new one, and the assertion fails until that has a meaning.
     */
    public static void assertDescribes(String page, String name, Collection<String> names) throws IOException {
        Set<String> undescribed = new TreeSet<>(names);
        List<List<String>> rows = rows(page, name);
        StringBuilder table = table(rows.get(0).toArray(String[]::new));
        for (List<String> row : rows.subList(2, rows.size())) {
            List<String> keys = new ArrayList<>();
            for (String key : row.get(0).split(", ", -1)) {
                if (undescribed.remove(key.replaceAll("`|:.*", ""))) {
                    keys.add(key);
                }
            }
            if (!keys.isEmpty()) {
                row.set(0, String.join(", ", keys));
                table.append(row(row.toArray(String[]::new)));
            }
        }
        undescribed.forEach(key -> table.append(row("`" + key + "`", UNDESCRIBED)));
        assertCurrent(page, name, table);
        assertThat(table).doesNotContain(UNDESCRIBED);
    }

    /** The cells of a table as it is in the page, starting with its two heading lines. */
    public static List<List<String>> rows(String page, String name) throws IOException {
        return Files.readString(Path.of("src/docs", page))
                .lines()
                .dropWhile(line -> !line.equals("<!-- generated: " + name + " -->"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .<List<String>>map(line -> Stream.of(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .collect(Collectors.toCollection(ArrayList::new)))
                .toList();
    }

    public static StringBuilder table(String... headings) {
        return new StringBuilder(row(headings))
                .append("|---".repeat(headings.length))
                .append("|\n");
    }

    public static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
