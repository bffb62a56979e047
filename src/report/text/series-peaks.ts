import type { FigureSeries } from '../../protocols/kit/protocol.ts';

/**
 * Returns the highest total of the given nodes in each of `count` consecutive intervals. A value
 * holds until the node's next point.
 */
export function findPeaks(nodes: FigureSeries['nodes'], widthUs: number, count: number): number[] {
  const changes = nodes
    .flatMap(({ points }, node) => points.map(([timeUs, value]) => ({ timeUs, node, value })))
    .sort((a, b) => a.timeUs - b.timeUs);
  const levels = new Array<number>(nodes.length).fill(0);
  let total = 0;
  let next = 0;
  return Array.from({ length: count }, (_, interval) => {
    // A value that ends exactly where the interval starts is not part of it.
    let peak = changes[next]?.timeUs === interval * widthUs ? 0 : total;
    for (; next < changes.length && changes[next]!.timeUs < (interval + 1) * widthUs; next += 1) {
      const { timeUs, node, value } = changes[next]!;
      total += value - levels[node]!;
      levels[node] = value;
      // Simultaneous changes count together: load that moves between nodes is not on both.
      if (changes[next + 1]?.timeUs !== timeUs) peak = Math.max(peak, total);
    }
    return peak;
  });
}
