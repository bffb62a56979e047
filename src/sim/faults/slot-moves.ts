import type { NodeId } from '../engine/env.ts';
import type { Simulation } from '../engine/simulation.ts';
import type { ClusterLayout } from '../primaries/primaries.ts';
import type { ContextKey } from '../engine/run-context.ts';

/** A node of a Redis Cluster, as a `move-slot` fault sees it. */
export interface SlotOwner {
  /** Returns the slot of a key or sharded channel, or null if the node does not own it. */
  findSlot(key: string): number | null;
  listStoredKeys(): readonly string[];
  /** Lists the sharded channels with subscribers, and the keys on which clients are blocked. */
  listAwaitedKeys(): readonly string[];
}

/** A fault's request to move a slot. The node `source` acts on it in its next round. */
export interface SlotMove {
  readonly source: NodeId;
  readonly slot: number;
  state: 'requested' | 'offered' | 'started';
  /** While this is true, half of the keys stay on the source. */
  isHeld: boolean;
  readonly onStart: (target: NodeId) => void;
}

const SLOT_MOVES: ContextKey<SlotMoves> = Symbol('slot moves');

/** Connects the `move-slot` faults of a run to its Redis Cluster nodes. */
export class SlotMoves {
  /** The latest incarnation of each node. */
  readonly owners: Map<NodeId, SlotOwner> = new Map();
  readonly moves: SlotMove[] = [];

  static of(simulation: Simulation): SlotMoves {
    return simulation.context.getOrCreate(SLOT_MOVES, () => new SlotMoves());
  }
}

export function hasSlots({ server, isSharded }: ClusterLayout): boolean {
  return server === 'redis' && isSharded;
}
