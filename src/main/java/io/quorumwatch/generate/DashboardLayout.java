package io.quorumwatch.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Places panels on Grafana's grid. The last panel of a line takes the remaining width. */
final class DashboardLayout {

    private static final int COLUMNS = 24;
    private static final int HEIGHT = 7;

    private final List<Map<String, Object>> json = new ArrayList<>();
    private int lastId;
    private int line;

    /** With {@code repeat}, Grafana shows the row once for each selected value of that variable. */
    void addRow(String title, @Nullable String repeat, boolean collapsed, List<Panel> panels) {
        Fields row = new Fields()
                .and("id", ++lastId)
                .and("type", "row")
                .and("title", title)
                .and("collapsed", collapsed)
                .and("gridPos", position(0, COLUMNS, 1));
        if (repeat != null) {
            row.put("repeat", repeat);
        }
        int belowHeader = ++line;
        List<Map<String, Object>> placed = place(panels, repeat);
        json.add(row.and("panels", collapsed ? placed : List.of()));
        if (collapsed) {
            line = belowHeader;
        } else {
            json.addAll(placed);
        }
    }

    List<Map<String, Object>> json() {
        return json;
    }

    private List<Map<String, Object>> place(List<Panel> panels, @Nullable String variable) {
        List<Map<String, Object>> placed = new ArrayList<>();
        int column = 0;
        for (int i = 0; i < panels.size(); i++) {
            Panel panel = panels.get(i);
            boolean last = i + 1 == panels.size()
                    || column + panel.width() + panels.get(i + 1).width() > COLUMNS;
            placed.add(
                    panel.json(++lastId, position(column, last ? COLUMNS - column : panel.width(), HEIGHT), variable));
            column += panel.width();
            if (last) {
                column = 0;
                line += HEIGHT;
            }
        }
        return placed;
    }

    private Fields position(int column, int width, int height) {
        return new Fields().and("x", column).and("y", line).and("w", width).and("h", height);
    }
}
