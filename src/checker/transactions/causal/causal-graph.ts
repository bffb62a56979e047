import { ClientOrder } from '../client-order.ts';
import { buildAdjacency, type Adjacency, type Digraph } from '../components.ts';
import { INITIAL, isAmbiguous, type Observation } from './observations.ts';

/** Client order and reads-from. An operation's causal past is everything with a path to it. */
export class CausalGraph implements Digraph {
  readonly nodes: number;
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly clients: ClientOrder;
  readonly #incoming: Adjacency;

  constructor(observations: readonly Observation[]) {
    const [from, to]: [number[], number[]] = [[], []];
    this.clients = new ClientOrder(observations);
    const latestTarget = new Int32Array(observations.length).fill(-1);
    const link = (source: number, target: number): void => {
      if (source === INITIAL || latestTarget[source] === target) return;
      latestTarget[source] = target;
      from.push(source);
      to.push(target);
    };
    for (const [id, { reads }] of observations.entries()) {
      this.clients.linkPredecessors(id, link);
      for (const read of reads)
        if (!isAmbiguous(read)) for (const writer of read.writers) link(writer, id);
    }
    this.nodes = observations.length;
    this.from = Int32Array.from(from);
    this.to = Int32Array.from(to);
    this.#incoming = buildAdjacency(this.nodes, this.to);
  }

  listPredecessors(id: number): Int32Array {
    // The edges were added in the order of their targets.
    const { start } = this.#incoming;
    return this.from.subarray(start[id], start[id + 1]);
  }

  /** Returns a shortest path with both of its ends. `first` must be in the past of `last`. */
  findPath(first: number, last: number): number[] {
    const next = new Map([[last, last]]);
    for (const id of next.keys()) {
      if (next.has(first)) break;
      for (const earlier of this.listPredecessors(id))
        if (!next.has(earlier)) next.set(earlier, id);
    }
    const path = [first];
    while (path.at(-1) !== last) path.push(next.get(path.at(-1)!)!);
    return path;
  }
}
