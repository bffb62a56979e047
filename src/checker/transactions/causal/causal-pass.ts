import { countLeading } from '../../../util/index.ts';
import { findShortCycle, type Digraph } from '../components.ts';
import { sortTopologically } from '../topological-order.ts';
import { CausalGraph } from './causal-graph.ts';
import { INITIAL, isAmbiguous, type Observation, type Read } from './observations.ts';
import { WriterChains, type Clock } from './writer-chains.ts';

/**
 * - `weak`: a read returns a write that nothing in its causal past has overwritten.
 * - `convergent`: one commit order also decides between concurrent writes.
 * - `sequential`: a read also precedes all that it missed. It is exact only if all reads are of sets.
 */
export type CausalRule = 'weak' | 'convergent' | 'sequential';

/** An order that a read forces, beyond the causal order. */
export interface Constraint {
  readonly cause: 'overwritten' | 'listed' | 'unseen';
  readonly from: number;
  readonly to: number;
  readonly reader: number;
  readonly key: number;
}

export type CausalViolation =
  /** The read ignores `writer`, which is in its causal past. */
  | {
      readonly kind: 'missed';
      readonly reader: number;
      readonly key: number;
      readonly writer: number;
    }
  /** A step that is not a constraint is an edge of the causal graph. */
  | { readonly kind: 'cycle'; readonly steps: readonly (Constraint | CausalEdge)[] };

export interface CausalEdge {
  readonly cause: 'causal';
  readonly from: number;
  readonly to: number;
}

export type PassResult =
  | { readonly kind: 'consistent' }
  /** There is no violation so far, but this ambiguous read needs its writer chosen. */
  | { readonly kind: 'open'; readonly reader: number; readonly read: Read }
  | CausalViolation;

/**
 * Checks every read against its causal past in one topological pass with vector clocks, as AWDIT
 * does (Møldrup and Pavlogiannis, PLDI 2025). Of each chain, only the last visible writer matters.
 */
export class CausalPass {
  readonly #observations: readonly Observation[];
  readonly #rule: CausalRule;
  readonly #graph: CausalGraph;
  readonly #chains: WriterChains;
  readonly #clocks = new Map<number, Clock>();
  readonly #constraints: Constraint[] = [];
  readonly #latestTarget: Int32Array;
  readonly #ambiguous: { reader: number; read: Read; latest: number[] }[] = [];

  constructor(observations: readonly Observation[], rule: CausalRule) {
    this.#observations = observations;
    this.#rule = rule;
    this.#graph = new CausalGraph(observations);
    this.#chains = new WriterChains(observations, this.#graph.clients);
    this.#latestTarget = new Int32Array(observations.length).fill(-1);
  }

  run(): PassResult {
    const violation = this.#findCycle(this.#graph) ?? this.#checkReads();
    if (violation !== undefined) return violation;
    if (this.#rule === 'sequential') this.#orderUnseenWriters();
    const constrained = this.#buildConstrainedGraph();
    return this.#findCycle(constrained) ?? this.#checkAmbiguousReads(constrained);
  }

  #checkReads(): CausalViolation | undefined {
    const order = new Int32Array(this.#graph.nodes);
    rankByInvocation(this.#graph).forEach((rank, id) => (order[rank] = id));
    const successors = new Int32Array(this.#graph.nodes);
    for (const id of this.#graph.from) successors[id]! += 1;
    for (const id of order) {
      const { reads, writtenKeys } = this.#observations[id]!;
      const predecessors = this.#graph.listPredecessors(id);
      const clock = this.#joinClocks(predecessors);
      for (const read of reads) {
        const violation =
          read.type === 'register'
            ? this.#checkRegister(id, read, clock)
            : this.#checkCollection(id, read, clock);
        if (violation !== undefined) return violation;
      }
      // Only the weak rule looks at the clock of anything but a predecessor.
      if (this.#rule !== 'weak')
        for (const earlier of predecessors)
          if (--successors[earlier]! === 0) this.#clocks.delete(earlier);
      // Without a successor, it is in no causal past. Its reads can still close a sequential cycle.
      if (successors[id] === 0 && (this.#rule !== 'sequential' || reads.length === 0)) continue;
      if (writtenKeys.length > 0) this.#chains.add(id, clock);
      this.#clocks.set(id, clock);
    }
    return undefined;
  }

  #joinClocks(predecessors: Int32Array): Clock {
    const clock = this.#chains.createClock();
    for (const earlier of predecessors) {
      if (this.#chains.isVisible(earlier, clock)) continue;
      const other = this.#clocks.get(earlier)!;
      for (let chain = 0; chain < other.length; chain += 1)
        clock[chain] = Math.max(clock[chain]!, other[chain]!);
    }
    return clock;
  }

  /** The Causal axiom of Biswas and Enea: every other visible writer commits before the source. */
  #checkRegister(reader: number, read: Read, clock: Clock): CausalViolation | undefined {
    const { key } = read;
    if (isAmbiguous(read)) {
      this.#ambiguous.push({ reader, read, latest: this.#chains.listLatest(key, clock) });
      return undefined;
    }
    const source = read.writers[0]!;
    for (const writer of this.#chains.listLatest(key, clock, this.#clocks.get(source))) {
      if (source === INITIAL) return { kind: 'missed', reader, key, writer };
      if (this.#rule !== 'weak' || this.#chains.isVisible(source, this.#clocks.get(writer)!))
        this.#constrain({ cause: 'overwritten', from: writer, to: source, reader, key });
    }
    return undefined;
  }

  #checkCollection(
    reader: number,
    { type, key, writers }: Read,
    clock: Clock,
  ): CausalViolation | undefined {
    let visible = 0;
    for (const chain of this.#chains.listWriters(key))
      visible += this.#chains.countVisible(chain, clock);
    // Every writer that was read is visible, so equal counts mean equal sets.
    if (visible > writers.length) {
      const seen = new Set(writers);
      const all = [...this.#chains.listWriters(key)].flat();
      const writer = all.find((id) => !seen.has(id) && this.#chains.isVisible(id, clock))!;
      return { kind: 'missed', reader, key, writer };
    }
    for (let at = 1; type === 'list' && at < writers.length; at += 1)
      this.#constrain({ cause: 'listed', from: writers[at - 1]!, to: writers[at]!, reader, key });
    return undefined;
  }

  /** A causal read has seen a prefix of each chain, so it need only precede the next writer. */
  #orderUnseenWriters(): void {
    for (const [reader, { reads }] of this.#observations.entries())
      for (const { key, writers } of reads) {
        const seen = new Set(writers);
        for (const chain of this.#chains.listWriters(key)) {
          const to = chain[countLeading(chain, (writer) => seen.has(writer))];
          if (to !== undefined && to !== reader)
            this.#constrain({ cause: 'unseen', from: reader, to, reader, key });
        }
      }
  }

  #constrain(constraint: Constraint): void {
    // Successive reads mostly repeat each other's constraints.
    if (this.#latestTarget[constraint.from] === constraint.to) return;
    this.#latestTarget[constraint.from] = constraint.to;
    this.#constraints.push(constraint);
  }

  #buildConstrainedGraph(): Digraph {
    const extend = (end: 'from' | 'to'): Int32Array => {
      const causal = this.#graph[end];
      const ends = new Int32Array(causal.length + this.#constraints.length);
      ends.set(causal);
      this.#constraints.forEach((constraint, at) => (ends[causal.length + at] = constraint[end]));
      return ends;
    };
    return { nodes: this.#graph.nodes, from: extend('from'), to: extend('to') };
  }

  #findCycle(graph: Digraph): CausalViolation | undefined {
    const toStep = (edge: number): Constraint | CausalEdge =>
      this.#constraints[edge - this.#graph.from.length] ?? {
        cause: 'causal',
        from: graph.from[edge]!,
        to: graph.to[edge]!,
      };
    const cycle = findShortCycle(graph);
    return cycle && { kind: 'cycle', steps: cycle.edges.map(toStep).reverse() };
  }

  /** Takes one valid commit order, and finds the first ambiguous read that it does not explain. */
  #checkAmbiguousReads(graph: Digraph): PassResult {
    if (this.#ambiguous.length === 0) return { kind: 'consistent' };
    const rank = rankByInvocation(graph);
    for (const { reader, read, latest } of this.#ambiguous) {
      const winner = latest.sort((a, b) => rank[b]! - rank[a]!)[0] ?? INITIAL;
      if (!read.writers.includes(winner)) return { kind: 'open', reader, read };
    }
    return { kind: 'consistent' };
  }
}

const rankByInvocation = (graph: Digraph): Int32Array =>
  sortTopologically(graph, new Float64Array(graph.nodes));
