import { buildAdjacency, type Adjacency, type Digraph } from './components.ts';

/**
 * The path that a rejected edge would close into a cycle: its nodes, and the dynamically added
 * edges on it.
 */
export interface ClosingPath {
  readonly nodes: readonly number[];
  readonly added: readonly number[];
}

const FIXED = -1;
const CLOSES = -1;
/**
 * The maximum length for insertion sort, which beats the overhead of the built-in sort on short
 * arrays.
 */
const MAX_INSERTION_SORT = 24;

/**
 * Maintains a topological order of a DAG while edges are added and removed (Pearce and Kelly, JEA
 * 2006). An edge that agrees with the order takes constant time, and any other one visits only the
 * nodes between its endpoints. Removing edges keeps the order valid.
 */
export class IncrementalOrder {
  /** The position of each node. Every edge goes from a lower to a higher rank. */
  readonly rank: Int32Array;
  /** The number of edges visited, which the budget limits. */
  work = 0;
  /** The nodes whose rank has changed. The caller clears this list. */
  readonly moved: number[] = [];
  readonly #graph: Digraph;
  readonly #out: Adjacency;
  readonly #in: Adjacency;
  /** The added edges: their endpoints, and linked lists by source and by target. */
  readonly #from: number[] = [];
  readonly #to: number[] = [];
  readonly #nextOut: number[] = [];
  readonly #nextIn: number[] = [];
  readonly #firstOut: Int32Array;
  readonly #firstIn: Int32Array;
  /**
   * The number of the last search that visited each node, so that the array never needs clearing.
   */
  readonly #seen: Int32Array;
  #visit = 0;
  readonly #previous: Int32Array;
  readonly #over: Int32Array;
  /** The node at each rank. */
  readonly #nodeAt: Int32Array;
  /**
   * The nodes found by the last forward search. `#before` holds those of the last backward search.
   */
  readonly #after: Int32Array;
  readonly #before: Int32Array;

  /** `rank` must be a topological order of the graph, numbered from 0. */
  constructor(graph: Digraph, rank: Int32Array) {
    this.rank = rank;
    this.#graph = graph;
    this.#out = buildAdjacency(graph.nodes, graph.from);
    this.#in = buildAdjacency(graph.nodes, graph.to);
    this.#firstOut = new Int32Array(graph.nodes).fill(FIXED);
    this.#firstIn = new Int32Array(graph.nodes).fill(FIXED);
    this.#seen = new Int32Array(graph.nodes);
    this.#previous = new Int32Array(graph.nodes);
    this.#over = new Int32Array(graph.nodes);
    this.#after = new Int32Array(graph.nodes);
    this.#before = new Int32Array(graph.nodes);
    this.#nodeAt = new Int32Array(graph.nodes);
    for (let node = 0; node < graph.nodes; node += 1) this.#nodeAt[rank[node]!] = node;
  }

  /** The number of added edges. Pass it to `removeTo` later to restore this state. */
  get added(): number {
    return this.#from.length;
  }

  /**
   * Adds an edge. If it would close a cycle, it is not added and the shortest path from `to` to
   * `from` is returned.
   */
  add(from: number, to: number): ClosingPath | undefined {
    this.work += 1;
    if (from === to) return { nodes: [from], added: [] };
    if (this.rank[from]! > this.rank[to]!) {
      const after = this.#forward(to, from);
      if (after === CLOSES) return this.#pathTo(from, to);
      this.#reorder(after, this.#backward(from, to));
    }
    const edge = this.#from.length;
    this.#from.push(from);
    this.#to.push(to);
    this.#nextOut.push(this.#firstOut[from]!);
    this.#nextIn.push(this.#firstIn[to]!);
    this.#firstOut[from] = edge;
    this.#firstIn[to] = edge;
    return undefined;
  }

  /** Removes the most recently added edges until `count` remain. */
  removeTo(count: number): void {
    while (this.#from.length > count) {
      this.#firstOut[this.#from.pop()!] = this.#nextOut.pop()!;
      this.#firstIn[this.#to.pop()!] = this.#nextIn.pop()!;
    }
  }

  /**
   * Collects the nodes reachable from `start` that rank before `end`, and returns their number.
   * Returns CLOSES if `end` is reachable.
   */
  #forward(start: number, end: number): number {
    const limit = this.rank[end]!;
    const found = this.#after;
    this.#seen[start] = this.#visit += 1;
    found[0] = start;
    let count = 1;
    for (let next = 0; next < count; next += 1) {
      const node = found[next]!;
      if (node === end) return CLOSES;
      const last = this.#out.start[node + 1]!;
      for (let at = this.#out.start[node]!; at < last; at += 1) {
        const to = this.#graph.to[this.#out.edges[at]!]!;
        if (this.#entersForward(to, limit, node, FIXED)) found[count++] = to;
      }
      this.work += last - this.#out.start[node]! + 1;
      for (let edge = this.#firstOut[node]!; edge !== FIXED; edge = this.#nextOut[edge]!) {
        this.work += 1;
        const to = this.#to[edge]!;
        if (this.#entersForward(to, limit, node, edge)) found[count++] = to;
      }
    }
    return count;
  }

  #entersForward(node: number, limit: number, from: number, edge: number): boolean {
    if (this.#seen[node] === this.#visit || this.rank[node]! > limit) return false;
    this.#seen[node] = this.#visit;
    this.#previous[node] = from;
    this.#over[node] = edge;
    return true;
  }

  /** Collects the nodes that reach `end` and rank after `start`, and returns their number. */
  #backward(end: number, start: number): number {
    const limit = this.rank[start]!;
    const found = this.#before;
    this.#seen[end] = this.#visit += 1;
    found[0] = end;
    let count = 1;
    for (let next = 0; next < count; next += 1) {
      const node = found[next]!;
      const last = this.#in.start[node + 1]!;
      for (let at = this.#in.start[node]!; at < last; at += 1) {
        const from = this.#graph.from[this.#in.edges[at]!]!;
        if (this.#entersBackward(from, limit)) found[count++] = from;
      }
      this.work += last - this.#in.start[node]! + 1;
      for (let edge = this.#firstIn[node]!; edge !== FIXED; edge = this.#nextIn[edge]!) {
        this.work += 1;
        const from = this.#from[edge]!;
        if (this.#entersBackward(from, limit)) found[count++] = from;
      }
    }
    return count;
  }

  #entersBackward(node: number, limit: number): boolean {
    if (this.#seen[node] === this.#visit || this.rank[node]! < limit) return false;
    this.#seen[node] = this.#visit;
    return true;
  }

  /**
   * Reassigns the ranks of the collected nodes so that those from the backward search come first.
   */
  #reorder(afterCount: number, beforeCount: number): void {
    const { moved } = this;
    const first = moved.length;
    const before = this.#toRanks(this.#before, beforeCount);
    const after = this.#toRanks(this.#after, afterCount);
    for (let at = 0; at < beforeCount; at += 1) moved.push(this.#nodeAt[before[at]!]!);
    for (let at = 0; at < afterCount; at += 1) moved.push(this.#nodeAt[after[at]!]!);
    for (let at = first, b = 0, a = 0; at < moved.length; at += 1) {
      const isBefore = a === afterCount || (b < beforeCount && before[b]! < after[a]!);
      const position = isBefore ? before[b++]! : after[a++]!;
      this.rank[moved[at]!] = position;
      this.#nodeAt[position] = moved[at]!;
    }
  }

  /** Replaces the first `count` nodes with their ranks, in ascending order. */
  #toRanks(nodes: Int32Array, count: number): Int32Array {
    for (let next = 0; next < count; next += 1) {
      const position = this.rank[nodes[next]!]!;
      let at = next;
      for (; count <= MAX_INSERTION_SORT && at > 0 && nodes[at - 1]! > position; at -= 1)
        nodes[at] = nodes[at - 1]!;
      nodes[at] = position;
    }
    if (count > MAX_INSERTION_SORT) nodes.subarray(0, count).sort((a, b) => a - b);
    return nodes;
  }

  #pathTo(end: number, start: number): ClosingPath {
    const nodes = [end];
    const added: number[] = [];
    for (let node = end; node !== start;) {
      if (this.#over[node] !== FIXED) added.push(this.#over[node]!);
      node = this.#previous[node]!;
      nodes.push(node);
    }
    return { nodes, added };
  }
}
