/** A directed graph as two parallel arrays. Edge i goes from `from[i]` to `to[i]`. */
export interface Digraph {
  readonly nodes: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
}

/**
 * Compressed adjacency lists. Node v has the edges `edges[start[v]] .. edges[start[v + 1] - 1]`.
 */
export interface Adjacency {
  readonly start: Int32Array;
  readonly edges: Int32Array;
}

export function createDigraph(
  nodes: number,
  edges: readonly { readonly from: number; readonly to: number }[],
): Digraph {
  const from = new Int32Array(edges.length);
  const to = new Int32Array(edges.length);
  for (let edge = 0; edge < edges.length; edge += 1) {
    from[edge] = edges[edge]!.from;
    to[edge] = edges[edge]!.to;
  }
  return { nodes, from, to };
}

/**
 * Groups edges by an endpoint. Pass `from` as `ends` for outgoing edges, or `to` for incoming ones.
 */
export function buildAdjacency(nodes: number, ends: Int32Array): Adjacency {
  const start = new Int32Array(nodes + 1);
  for (let edge = 0; edge < ends.length; edge += 1) start[ends[edge]! + 1]! += 1;
  for (let v = 0; v < nodes; v += 1) start[v + 1]! += start[v]!;
  const cursor = start.slice();
  const edges = new Int32Array(ends.length);
  for (let edge = 0; edge < ends.length; edge += 1) edges[cursor[ends[edge]!]!++] = edge;
  return { start, edges };
}

/**
 * Finds the strongly connected components with an iterative version of Tarjan's algorithm (1972).
 * They are numbered in reverse topological order. `cyclic` is true if any has more than one node.
 */
export function findComponents(graph: Digraph): { component: Int32Array; cyclic: boolean } {
  const { start, edges } = buildAdjacency(graph.nodes, graph.from);
  const component = new Int32Array(graph.nodes).fill(-1);
  const index = new Int32Array(graph.nodes).fill(-1);
  const low = new Int32Array(graph.nodes);
  const cursor = start.slice(0, graph.nodes);
  const open: number[] = [];
  const path: number[] = [];
  let next = 0;
  let count = 0;
  let cyclic = false;
  const enter = (v: number): void => {
    index[v] = low[v] = next++;
    open.push(v);
    path.push(v);
  };
  for (let root = 0; root < graph.nodes; root += 1) {
    if (index[root] !== -1) continue;
    enter(root);
    while (path.length > 0) {
      const v = path[path.length - 1]!;
      if (cursor[v]! < start[v + 1]!) {
        const w = graph.to[edges[cursor[v]!]!]!;
        cursor[v]! += 1;
        if (index[w] === -1) enter(w);
        else if (component[w] === -1) low[v] = Math.min(low[v]!, index[w]!);
        continue;
      }
      path.pop();
      const parent = path.at(-1);
      if (parent !== undefined) low[parent] = Math.min(low[parent]!, low[v]!);
      if (low[v] !== index[v]) continue;
      for (let size = 1; ; size += 1) {
        const member = open.pop()!;
        component[member] = count;
        if (member === v) {
          if (size > 1) cyclic = true;
          break;
        }
      }
      count += 1;
    }
  }
  return { component, cyclic };
}

/**
 * Finds a short cycle: the shortest one through a node of the smallest non-trivial strongly
 * connected component.
 */
export function findShortCycle(
  graph: Digraph,
): { readonly nodes: readonly number[]; readonly edges: readonly number[] } | undefined {
  const { component, cyclic } = findComponents(graph);
  if (!cyclic) return undefined;
  const sizes = new Int32Array(graph.nodes);
  for (const one of component) sizes[one]! += 1;
  let start = -1;
  for (let node = 0; node < graph.nodes; node += 1) {
    const size = sizes[component[node]!]!;
    if (size > 1 && (start < 0 || size < sizes[component[start]!]!)) start = node;
  }
  const out = buildAdjacency(graph.nodes, graph.from);
  const over = new Int32Array(graph.nodes).fill(-1);
  const queue = [start];
  for (const node of queue) {
    if (over[start] !== -1) break;
    for (let at = out.start[node]!; at < out.start[node + 1]!; at += 1) {
      const edge = out.edges[at]!;
      const next = graph.to[edge]!;
      if (component[next] !== component[start] || over[next] !== -1) continue;
      over[next] = edge;
      queue.push(next);
    }
  }
  const nodes: number[] = [];
  const edges: number[] = [];
  for (let node = start; nodes.length === 0 || node !== start;) {
    const edge = over[node]!;
    edges.push(edge);
    node = graph.from[edge]!;
    nodes.push(node);
  }
  return { nodes, edges };
}
