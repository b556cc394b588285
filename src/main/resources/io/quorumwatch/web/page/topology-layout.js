// @ts-check
// Positions for the topology drawing: a ring for a connected cluster, and one column per side of a partition.

export const NODE_WIDTH = 140;
const COLUMN = { width: 204, gap: 44, header: 34, rowGap: 30 };

/**
 * @typedef {{name: string, x: number, y: number, column?: number, row?: number}} Position
 * @typedef {{width: number, height: number, nodes: Position[], boxes: {x: number, width: number}[]}} Layout
 */

/** @param {string[]} names @param {number} nodeHeight @returns {Layout} */
export function ring(names, nodeHeight) {
  const radius = Math.max(140, names.length * 34);
  const flattening = 0.25 + nodeHeight / 125;
  const points = names.map((name, index) => {
    const angle = (2 * Math.PI * index) / names.length - (names.length === 2 ? Math.PI / 2 : 0);
    return { name, x: radius * Math.sin(angle), y: -flattening * radius * Math.cos(angle) };
  });
  const width = 2 * radius + NODE_WIDTH + 8;
  const top = Math.min(...points.map(({ y }) => y)) - nodeHeight / 2 - 4;
  const bottom = Math.max(...points.map(({ y }) => y)) + nodeHeight / 2 + 4;
  return { width, height: bottom - top, nodes: points.map(({ name, x, y }) => ({ name, x: x + width / 2, y: y - top })), boxes: [] };
}

/** @param {string[][]} sides @param {number} nodeHeight @returns {Layout} */
export function columns(sides, nodeHeight) {
  const rowHeight = nodeHeight + COLUMN.rowGap;
  const rows = Math.max(...sides.map((side) => side.length));
  const pitch = COLUMN.width + COLUMN.gap;
  return {
    width: sides.length * pitch - COLUMN.gap,
    height: COLUMN.header + rows * rowHeight,
    boxes: sides.map((_, column) => ({ x: column * pitch, width: COLUMN.width })),
    nodes: sides.flatMap((side, column) =>
      side.map((name, row) => ({
        name,
        column,
        row,
        x: column * pitch + COLUMN.width / 2,
        y: COLUMN.header + (row + (rows - side.length + 1) / 2) * rowHeight,
      })),
    ),
  };
}

/** The path between two nodes, and its midpoint. Within a column it curves around the nodes between them. @param {Position} a @param {Position} b */
export function connect(a, b) {
  const y = (a.y + b.y) / 2;
  if (a.column === b.column && Math.abs((a.row ?? 0) - (b.row ?? 0)) > 1) {
    const outwards = a.column ? 1 : -1;
    const edge = a.x + (outwards * NODE_WIDTH) / 2;
    return { path: `M${edge} ${a.y}Q${edge + outwards * 44} ${y} ${edge} ${b.y}`, x: edge + outwards * 22, y };
  }
  return { path: `M${a.x} ${a.y}L${b.x} ${b.y}`, x: (a.x + b.x) / 2, y };
}
