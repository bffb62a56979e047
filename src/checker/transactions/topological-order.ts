import { buildAdjacency, type Digraph } from './components.ts';

/**
 * Returns each node's rank in a topological order that always picks the available node with the
 * lowest preference. Nodes on or after a cycle get -1.
 */
export function sortTopologically(graph: Digraph, preference: Float64Array): Int32Array {
  const out = buildAdjacency(graph.nodes, graph.from);
  const indegree = new Int32Array(graph.nodes);
  for (const to of graph.to) indegree[to]! += 1;
  // A plain array is used because its sort is adaptive, and the input is nearly sorted.
  const byPreference = Array.from({ length: graph.nodes }, (_, node) => node);
  byPreference.sort((a, b) => preference[a]! - preference[b]! || a - b);
  const position = new Int32Array(graph.nodes);
  byPreference.forEach((node, index) => (position[node] = index));
  const ready = new MinHeap();
  for (let node = 0; node < graph.nodes; node += 1)
    if (indegree[node] === 0) ready.push(position[node]!);
  const rank = new Int32Array(graph.nodes).fill(-1);
  for (let next = 0; ready.size > 0; next += 1) {
    const node = byPreference[ready.pop()]!;
    rank[node] = next;
    for (let at = out.start[node]!; at < out.start[node + 1]!; at += 1) {
      const to = graph.to[out.edges[at]!]!;
      if ((indegree[to]! -= 1) === 0) ready.push(position[to]!);
    }
  }
  return rank;
}

class MinHeap {
  readonly #items: number[] = [];
  get size(): number {
    return this.#items.length;
  }
  push(item: number): void {
    const items = this.#items;
    let at = items.push(item) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (items[parent]! <= item) break;
      items[at] = items[parent]!;
      at = parent;
    }
    items[at] = item;
  }
  pop(): number {
    const items = this.#items;
    const top = items[0]!;
    const last = items.pop()!;
    if (items.length === 0) return top;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= items.length) break;
      if (child + 1 < items.length && items[child + 1]! < items[child]!) child += 1;
      if (items[child]! >= last) break;
      items[at] = items[child]!;
      at = child;
    }
    items[at] = last;
    return top;
  }
}
