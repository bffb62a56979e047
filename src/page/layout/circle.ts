export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Returns evenly spaced points on a circle, clockwise from the top. */
export function layOutCircle(count: number, center: Point, radius: number): Point[] {
  return Array.from({ length: count }, (_, index) => {
    const angle = (index / count) * 2 * Math.PI - Math.PI / 2;
    return { x: center.x + radius * Math.cos(angle), y: center.y + radius * Math.sin(angle) };
  });
}

/**
 * Returns a curve between two nodes that ends outside their circles. It is bent, so that the edges
 * in both directions do not overlap.
 */
export function layOutArc(
  from: Point,
  to: Point,
  gap: number,
): { start: Point; control: Point; end: Point } {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const control = {
    x: (from.x + to.x) / 2 - (dy / length) * 26,
    y: (from.y + to.y) / 2 + (dx / length) * 26,
  };
  return {
    start: moveTowards(from, control, gap),
    control,
    end: moveTowards(to, control, gap + 4),
  };
}

function moveTowards(from: Point, to: Point, by: number): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return {
    x: from.x + ((to.x - from.x) / length) * by,
    y: from.y + ((to.y - from.y) / length) * by,
  };
}
