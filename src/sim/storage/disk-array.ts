import type { Disk, NodeId } from '../engine/env.ts';
import { DISK_LOST, DISK_RESTORED, POWER_LOSS, SYNCED } from '../engine/event-kind.ts';
import type { DiskProvider } from '../engine/ports.ts';
import type { RandomStream } from '../engine/random.ts';
import type { Simulation } from '../engine/simulation.ts';
import { latencySampler, type LatencyModel, type LatencySampler } from '../network/latency.ts';
import { IncarnationDisk, NodeDisk, type DiskCopy, type UnsyncedSurvival } from './node-disk.ts';

/** The sync latency of a disk, and what happens to unsynced writes in a power loss. */
export interface DiskOptions {
  /** How long a sync takes. */
  readonly syncLatency: LatencyModel;
  /** What unsynced writes survive a power loss. Default `prefix`. */
  readonly unsynced?: UnsyncedSurvival;
  /** Chance in a million that the first lost append leaves a torn record. Default 0. */
  readonly tornPpm?: number;
}

/** What disk faults do to a node's disk while they last. */
export interface DiskTrouble {
  /** Syncs take this many times as long; of several troubles the worst counts. */
  slowdown: number;
  /** Chance in a million that a sync fails and its writes are lost. */
  failSyncPpm: number;
  /** Syncs do not end before the trouble does. */
  stalled: boolean;
  readonly effect: { count: number };
}

/** What else lies on a node's disk, beside its records: a file system. Faults of the disk reach it, too. */
export interface Volume {
  /** Null `stream`: nothing unsynced survives. Returns how much is lost. */
  losePower(survival: { readonly stream: RandomStream | null; readonly tornPpm: number }): number;
  wipe(): void;
  copy(): unknown;
  equals(copy: unknown): boolean;
  replaceBy(copy: unknown): void;
}

interface SyncUnderWay {
  /** Of a volume: it tells its process by itself. */
  readonly onEnd: ((fails: boolean) => void) | null;
  readonly token: number;
  readonly incarnation: number;
  /** The disk's power epoch: a sync from before a power loss never ends. */
  readonly epoch: number;
  readonly through: number;
  readonly fails: boolean;
}

/** Something that befalls a node as it changes its disk, in place of that change. */
interface Ambush {
  /** How many changes until then. */
  left: number;
  readonly strike: (change: string, made: readonly string[]) => void;
  /** The changes until then; many of one kind in a row count as one. */
  readonly made: string[];
}

/** What a queued SYNCED event means, in its `a`: the disk is done, or a process that was paused is to hear of it. */
const DISK_DONE = 0;
const TELL = 1;

class DiskUnit {
  readonly disk = new NodeDisk();
  readonly latencyStream: RandomStream;
  readonly faultStream: RandomStream;
  readonly troubles: DiskTrouble[] = [];
  readonly ambushes: Ambush[] = [];
  /** Backups, by when they were made. */
  readonly copies = new Map<number, { readonly records: DiskCopy; readonly volume: unknown }>();
  volume: Volume | null = null;
  epoch = 0;
  lastEndUs = 0;
  /** Oldest first: whichever event comes, it ends the oldest. */
  underWay: SyncUnderWay[] = [];
  /** Syncs that would have ended but for a stall. */
  stalledEnds = 0;

  constructor(stream: (purpose: string) => RandomStream) {
    this.latencyStream = stream('sync');
    this.faultStream = stream('fault');
  }

  /** No sync under way will ever end. */
  abandonSyncs(): void {
    this.epoch += 1;
    this.underWay = [];
    this.stalledEnds = 0;
    this.lastEndUs = 0;
  }
}

/** One disk for every node of a simulation. */
export class DiskArray implements DiskProvider {
  /** Syncs that ended, well or not. */
  syncs = 0;
  readonly #simulation: Simulation;
  readonly #options: DiskOptions;
  readonly #sampler: LatencySampler;
  readonly #units: (DiskUnit | undefined)[] = [];

  constructor(simulation: Simulation, options: DiskOptions) {
    this.#simulation = simulation;
    this.#options = options;
    this.#sampler = latencySampler(options.syncLatency);
    simulation.disks = this;
    simulation.on(SYNCED, (slot) => {
      const { queue } = simulation;
      const node = queue.node[slot]!;
      const sync = queue.payload[slot] as SyncUnderWay;
      if (queue.a[slot] === TELL) this.#tell(node, sync);
      else this.#onSyncEnd(node, sync.epoch);
    });
  }

  open(node: NodeId, incarnation: number): Disk {
    const unit = this.#unit(node);
    const host = this.#simulation.hosts[node]!;
    return new IncarnationDisk(
      unit.disk,
      () => host.incarnation === incarnation && host.status !== 'down',
      (token) => {
        this.#beginSync(node, unit, token, incarnation);
      },
      (change, file) => {
        if (unit.ambushes.length > 0) this.changes(node, `${change} ${file}`.trimEnd());
      },
    );
  }

  /** The disk itself, for invariants and tests. */
  diskOf(node: NodeId): NodeDisk {
    return this.#unit(node).disk;
  }

  /** All there is of a node's disk: for whoever keeps a state of the world to go back to. */
  partsOf(node: NodeId): object {
    return this.#unit(node);
  }

  /** The node's machine loses power: its process dies and unsynced writes are gone as configured. Returns how many are. */
  powerLoss(node: NodeId, reason?: string): number {
    const unit = this.#unit(node);
    const { unsynced = 'prefix', tornPpm = 0 } = this.#options;
    this.#simulation.hosts[node]!.crash('power-loss', reason);
    unit.abandonSyncs();
    const lost = unit.disk.losePower(unsynced, tornPpm, unit.faultStream);
    const stream = unsynced === 'none' ? null : unit.faultStream;
    const lostOfVolume = unit.volume?.losePower({ stream, tornPpm }) ?? 0;
    this.#simulation.record(POWER_LOSS, node, -1, lost + lostOfVolume, 0, undefined);
    return lost + lostOfVolume;
  }

  /** The node crashes and comes back with an empty disk. */
  loseDisk(node: NodeId): void {
    const unit = this.#unit(node);
    this.#simulation.hosts[node]!.crash('power-loss');
    unit.abandonSyncs();
    unit.disk.wipe();
    unit.volume?.wipe();
    this.#simulation.record(POWER_LOSS, node, -1, DISK_LOST, 0, undefined);
  }

  /** Makes a backup of every disk, to be found again by its time. */
  copyDisks(atUs: number): void {
    for (const unit of this.#units)
      unit?.copies.set(atUs, { records: unit.disk.copy(), volume: unit.volume?.copy() });
  }

  /**
   * The node crashes and comes back with the backup of that time on its disk. False, and nothing happens, when there is none or
   * when it would change nothing.
   */
  restoreDisk(node: NodeId, copiedAtUs: number): boolean {
    const unit = this.#unit(node);
    const copy = unit.copies.get(copiedAtUs);
    if (copy === undefined) return false;
    if (unit.disk.equals(copy.records) && unit.volume?.equals(copy.volume) !== false) return false;
    this.#simulation.hosts[node]!.crash('power-loss');
    unit.abandonSyncs();
    unit.disk.replaceBy(copy.records);
    unit.volume?.replaceBy(copy.volume);
    this.#simulation.record(POWER_LOSS, node, -1, DISK_RESTORED, 0, undefined);
    return true;
  }

  /**
   * In place of the `nth` change that the node's process makes from now on, `strike` happens; it hears what would have been changed, and
   * what was until then. Returns how to call it off.
   */
  ambush(node: NodeId, nth: number, strike: Ambush['strike']): () => void {
    const { ambushes } = this.#unit(node);
    const ambush = { left: nth, strike, made: [] };
    ambushes.push(ambush);
    return () => {
      const index = ambushes.indexOf(ambush);
      if (index >= 0) ambushes.splice(index, 1);
    };
  }

  /** To be called before a process changes its disk: it may not live to do it. */
  changes(node: NodeId, change: string): void {
    const { ambushes } = this.#unit(node);
    for (const ambush of [...ambushes]) {
      ambush.left -= 1;
      if (ambush.left > 0) {
        if (ambush.made.at(-1) !== change) ambush.made.push(change);
        continue;
      }
      ambushes.splice(ambushes.indexOf(ambush), 1);
      ambush.strike(change, ambush.made);
    }
  }

  /** Puts a volume on the node's disk, once and before the first event. */
  mount(node: NodeId, volume: Volume): void {
    this.#unit(node).volume = volume;
  }

  /** Syncs a part of the volume: `onEnd` hears of its end, and hears nothing when the power goes before. */
  syncVolume(node: NodeId, onEnd: (fails: boolean) => void): void {
    this.#beginSync(node, this.#unit(node), 0, 0, onEnd);
  }

  /** A sync that its process waits for without letting anything else happen. */
  syncVolumeNow(node: NodeId): { readonly fails: boolean; readonly latencyUs: number } {
    const unit = this.#unit(node);
    return { fails: this.#drawFailure(unit), latencyUs: this.#drawLatencyUs(unit) };
  }

  /** Whether the disk has a sync under way. */
  isSyncing(node: NodeId): boolean {
    return this.#unit(node).underWay.length > 0;
  }

  /** Whether a fault touches the disk now, or syncs that one stalled have not ended. */
  isTroubled(node: NodeId): boolean {
    const { troubles, stalledEnds } = this.#unit(node);
    return troubles.length > 0 || stalledEnds > 0;
  }

  addTrouble(node: NodeId, trouble: DiskTrouble): void {
    this.#unit(node).troubles.push(trouble);
  }

  /** Ends a trouble; syncs that it stalled end now. */
  removeTrouble(node: NodeId, trouble: DiskTrouble): void {
    const unit = this.#unit(node);
    const index = unit.troubles.indexOf(trouble);
    if (index >= 0) unit.troubles.splice(index, 1);
    if (unit.troubles.some((other) => other.stalled)) return;
    const { nowUs } = this.#simulation;
    for (const sync of unit.underWay.slice(0, unit.stalledEnds))
      this.#scheduleEnd(node, sync, nowUs);
    unit.stalledEnds = 0;
  }

  #unit(node: NodeId): DiskUnit {
    return this.#units[node] ?? this.#createUnit(node);
  }

  #createUnit(node: NodeId): DiskUnit {
    const name = this.#simulation.nameOf(node);
    const unit = new DiskUnit((purpose) => this.#simulation.streams.get(`disk/${name}/${purpose}`));
    this.#units[node] = unit;
    return unit;
  }

  #beginSync(
    node: NodeId,
    unit: DiskUnit,
    token: number,
    incarnation: number,
    onEnd: SyncUnderWay['onEnd'] = null,
  ): void {
    const fails = this.#drawFailure(unit);
    const latencyUs = this.#drawLatencyUs(unit);
    const { epoch, disk } = unit;
    // A sync of the volume covers no records.
    const through = onEnd === null ? disk.written() : 0;
    const sync = { token, incarnation, epoch, through, fails, onEnd };
    unit.underWay.push(sync);
    unit.lastEndUs = Math.max(unit.lastEndUs, this.#simulation.hosts[node]!.nowUs + latencyUs);
    this.#scheduleEnd(node, sync, unit.lastEndUs);
  }

  #drawFailure({ troubles, faultStream }: DiskUnit): boolean {
    if (troubles.length === 0) return false;
    let fails = false;
    for (const { failSyncPpm, effect } of troubles)
      if (failSyncPpm > 0 && faultStream.chance(failSyncPpm)) {
        fails = true;
        effect.count += 1;
      }
    return fails;
  }

  #drawLatencyUs({ troubles, latencyStream }: DiskUnit): number {
    if (troubles.length === 0) return this.#sampler(latencyStream);
    let slowest = 1;
    for (const { slowdown, effect } of troubles)
      if (slowdown > 1) {
        // The worst counts: multiplied, a few would keep a sync under way for minutes, long after they have ended.
        slowest = Math.max(slowest, slowdown);
        effect.count += 1;
      }
    return this.#sampler(latencyStream) * slowest;
  }

  #scheduleEnd(node: NodeId, sync: SyncUnderWay, atUs: number): void {
    this.#simulation.schedule(atUs, SYNCED, node, -1, DISK_DONE, 0, sync);
  }

  #onSyncEnd(node: NodeId, epoch: number): void {
    const unit = this.#unit(node);
    if (epoch !== unit.epoch) return;
    const stall = unit.troubles.find((trouble) => trouble.stalled);
    if (stall !== undefined) {
      stall.effect.count += 1;
      unit.stalledEnds += 1;
      return;
    }
    const sync = unit.underWay.shift()!;
    // The kernel finishes what a killed or paused process asked for.
    if (sync.onEnd !== null) {
      this.syncs += 1;
      sync.onEnd(sync.fails);
      return;
    }
    if (sync.fails) unit.disk.fail(sync.through);
    else unit.disk.settle(sync.through);
    this.syncs += 1;
    this.#tell(node, sync);
  }

  #tell(node: NodeId, sync: SyncUnderWay): void {
    const simulation = this.#simulation;
    const host = simulation.hosts[node]!;
    if (host.incarnation !== sync.incarnation || host.status === 'down') return;
    if (host.buffering) {
      host.hold(SYNCED, -1, TELL, 0, sync);
      return;
    }
    const error = sync.fails ? 'io-error' : null;
    simulation.record(SYNCED, node, -1, sync.token, sync.fails ? 1 : 0, error);
    simulation.observer?.onSynced?.(node, error);
    host.synced(sync.token, error);
  }
}
