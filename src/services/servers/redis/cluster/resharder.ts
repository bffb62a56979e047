import {
  SlotMoves,
  type RandomStream,
  type SlotMove,
  type SlotOwner,
} from '../../../../sim/index.ts';
import type { ClusterMode } from './cluster-mode.ts';
import type { ClusterNode } from './cluster-view.ts';
import { countSlots, getKeySlot } from './hash-slots.ts';
import type { ReshardStep } from './messages.ts';

const MIGRATE_TIMEOUT_MS = 1_000;

/**
 * Moves slots between the masters, for `reshardEveryMs` and `move-slot` faults, with the steps of
 * `redis-cli --cluster reshard`. Both ends repeat their step in each round, so a move that a failover
 * interrupts is completed, as `redis-cli --cluster fix` would do.
 */
export class Resharder implements SlotOwner {
  readonly #cluster: ClusterMode;
  readonly #everyMs: number | null;
  readonly #moves: readonly SlotMove[];
  readonly #random: RandomStream;
  #nextOfferMs: number;
  #wasMaster = false;

  constructor(cluster: ClusterMode, everyMs: number | null) {
    this.#cluster = cluster;
    this.#everyMs = everyMs;
    this.#random = cluster.server.env.random('redis-resharding');
    this.#nextOfferMs =
      everyMs === null ? Infinity : cluster.nowMs + this.#random.below(Math.ceil(everyMs));
    const { owners, moves } = SlotMoves.of(cluster.server.tcp.simulation);
    owners.set(cluster.server.env.id, this);
    this.#moves = moves;
  }

  findSlot(key: string): number | null {
    const { view } = this.#cluster;
    const slot = getKeySlot(Buffer.from(key).toString('latin1'));
    return view.getOwner(slot) === view.myself ? slot : null;
  }

  listStoredKeys(): readonly string[] {
    const { server } = this.#cluster;
    return server.store(0).namesAt(server.nowMs()).map(decodeKey);
  }

  listAwaitedKeys(): readonly string[] {
    return [...this.#cluster.server.sessions.values()]
      .flatMap(({ shardChannels, waiting }) => [...shardChannels, ...(waiting?.keys ?? [])])
      .map(decodeKey);
  }

  onRound(): void {
    const { view, bus, nowMs } = this.#cluster;
    const isMaster = view.myself.master === null;
    if (isMaster && !this.#wasMaster) this.#reopenSlots();
    this.#wasMaster = isMaster;
    if (!isMaster) return;
    for (const slot of view.importing.keys()) {
      if (!this.#manages(slot)) continue;
      const owner = view.getOwner(slot);
      if (owner === view.myself) this.#cluster.ownership.assign(slot, owner);
      else if (owner !== undefined) bus.send(owner.node, { type: 'ClusterPullSlot', slot });
    }
    for (const [slot, target] of view.migrating) {
      if (!this.#manages(slot)) continue;
      if (view.getOwner(slot) !== view.myself) view.isDirty = view.migrating.delete(slot);
      else bus.send(this.#findMaster(target).node, { type: 'ClusterOfferSlot', slot });
    }
    this.#offerRequestedSlots();
    if (this.#everyMs === null || nowMs < this.#nextOfferMs) return;
    this.#nextOfferMs = nowMs + this.#everyMs;
    this.#offerSlot();
  }

  onStep(sender: ClusterNode, { type, slot }: ReshardStep): void {
    const { view, ownership } = this.#cluster;
    if (view.myself.master !== null || sender.master !== null) return;
    const owner = view.getOwner(slot);
    if (type === 'ClusterPullSlot') {
      if (owner === view.myself) this.#moveKeys(slot, sender);
    } else if (owner !== sender) return;
    else if (type === 'ClusterOfferSlot') this.#open(view.importing, slot, sender);
    else if (view.importing.has(slot)) ownership.assign(slot, view.myself);
  }

  /** A migration that the user's own code drives is left alone. */
  #manages(slot: number): boolean {
    return this.#everyMs !== null || this.#moves.some((move) => move.slot === slot);
  }

  #offerRequestedSlots(): void {
    const { view, bus } = this.#cluster;
    for (const move of this.#moves) {
      if (move.source !== view.myself.node || move.state !== 'requested') continue;
      const targets = view.voters.filter((node) => node !== view.myself && node.health === 'ok');
      if (targets.length === 0) return;
      move.state = 'offered';
      if (!view.migrating.has(move.slot))
        bus.send(this.#random.pick(targets).node, { type: 'ClusterOfferSlot', slot: move.slot });
    }
  }

  /** Only slots with keys are moved, because clients would not notice the others. */
  #offerSlot(): void {
    const { view, bus } = this.#cluster;
    const isCalm = view.migrating.size === 0 && view.nodes.every(({ health }) => health === 'ok');
    if (!isCalm || countSlots(view.getSlots(view.myself)) < 2) return;
    const slots = this.#listUsedSlots().filter((slot) => view.getOwner(slot) === view.myself);
    const targets = view.voters.filter((node) => node !== view.myself);
    if (slots.length === 0 || targets.length === 0) return;
    const slot = slots[this.#random.below(slots.length)]!;
    bus.send(targets[this.#random.below(targets.length)]!.node, { type: 'ClusterOfferSlot', slot });
  }

  /** The keys move in two batches, so that clients also see a slot that is split. */
  #moveKeys(slot: number, target: ClusterNode): void {
    const { view, bus, migration, server } = this.#cluster;
    const earlier = view.migrating.get(slot);
    if (earlier !== undefined && earlier.shard !== target.shard) return;
    if (migration.isRunning || server.pauses.holdsWrites || !server.availability.isServing) return;
    this.#open(view.migrating, slot, target);
    const keys = this.#cluster.listKeys(slot);
    const moves = this.#moves.filter((move) => move.slot === slot && move.source === server.env.id);
    for (const move of moves.filter(({ state }) => state !== 'started')) {
      move.state = 'started';
      move.onStart(target.node);
    }
    if (moves.some(({ isHeld }) => isHeld) && (earlier !== undefined || keys.length === 0)) return;
    if (keys.length === 0) {
      // Otherwise an import that raises this node's epoch would take the slot back.
      view.unclaimed.add(slot);
      bus.send(target.node, { type: 'ClusterSlotEmpty', slot });
    } else
      migration.start({
        target,
        keys: earlier === undefined ? keys.slice(0, Math.ceil(keys.length / 2)) : keys,
        keepsKeys: false,
        replaces: true,
        password: server.settings.password,
        database: 0,
        timeoutMs: MIGRATE_TIMEOUT_MS,
        onDone: () => undefined,
      });
  }

  /** A promoted replica has the keys that its master imported, but not the state of their slot. */
  #reopenSlots(): void {
    const { view } = this.#cluster;
    for (const slot of this.#listUsedSlots().filter((used) => this.#manages(used))) {
      const owner = view.getOwner(slot);
      if (owner !== undefined && owner !== view.myself) this.#open(view.importing, slot, owner);
    }
  }

  #open(slots: Map<number, ClusterNode>, slot: number, peer: ClusterNode): void {
    if (slots.get(slot) === peer) return;
    slots.set(slot, peer);
    this.#cluster.view.isDirty = true;
  }

  #findMaster(node: ClusterNode): ClusterNode {
    const { voters } = this.#cluster.view;
    return voters.find(({ shard }) => shard === node.shard) ?? node.master ?? node;
  }

  #listUsedSlots(): readonly number[] {
    const { server } = this.#cluster;
    return [...new Set(server.store(0).namesAt(server.nowMs()).map(getKeySlot))];
  }
}

/** The store keeps one character for each byte. */
function decodeKey(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}
