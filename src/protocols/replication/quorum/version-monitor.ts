import type { NodeId } from '../../../sim/index.ts';
import { fact, type FactOrText } from '../../../checker/index.ts';
import { addToGroup, getOrCreate } from '../../../util/index.ts';
import { createViolation, ViolationReporter, withBrokenAssumption } from '../../kit/violations.ts';
import { formatMs, HINDERS_MESSAGES, type Exemption } from '../../kit/exemption.ts';
import type {
  FigureSeries,
  InvariantViolation,
  MonitorContext,
  ViolationEvidence,
} from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import { quantile, type ReplicaMetrics, type StoreMonitor } from '../monitor.ts';
import type { Feature, VersionObserver } from './observer.ts';
import { describeStored, PowerLosses } from './power-losses.ts';
import { preferenceList } from './ring.ts';
import { isNewer, findNewest, type Stored, type Version } from './stored.ts';
import { VersionWaits } from './waits.ts';

export const NO_ANTI_ENTROPY =
  'anti-entropy is disabled (antiEntropy: 0s), so a replica that missed a write may never catch up';

interface Write {
  readonly stored: Stored;
  readonly beganUs: number;
  /** Time of the acknowledgement, or Infinity if the write was not acknowledged. */
  doneUs: number;
}

/** Checks and measures the replicas of a leaderless or multi-region store. */
export class VersionMonitor implements StoreMonitor, VersionObserver {
  readonly features: Set<Feature> = new Set();
  readonly waits: VersionWaits;
  readonly #reporter: ViolationReporter;
  readonly #config: StoreConfig;
  readonly #servers: readonly NodeId[];
  readonly #nowUs: () => number;
  readonly #replicas = new Map<NodeId, Map<string, Stored>>();
  /** For each key, the version that each region returns. */
  readonly #exposed = new Map<string, Map<NodeId, Stored>>();
  readonly #writes = new Map<Stored, Write>();
  /** For each key, the acknowledged writes that have not reached all replicas. */
  readonly #open = new Map<string, Write[]>();
  readonly #windowsUs: number[] = [];
  /** For each replica, the number of acknowledged writes that it lacks, over time. */
  readonly #behind = new Map<NodeId, [timeUs: number, writes: number][]>();
  /** Expected total of each counter. `#sums` has each region's actual value. */
  readonly #added = new Map<string, number>();
  readonly #heardOf = new Set<Stored>();
  readonly #sums = new Map<NodeId, Map<string, number>>();
  /** For each key, the newest tombstone that a replica has dropped. */
  readonly #forgotten = new Map<string, Stored>();
  /** Null if replicas sync before they respond. */
  readonly #powerLosses: PowerLosses | null;
  readonly #context: MonitorContext<StoreConfig>;
  /** Whether the run has waited for the replicas since the last write. */
  #hasSettled = false;

  constructor(context: MonitorContext<StoreConfig>) {
    const { servers, config, nameOf, report, nowUs } = context;
    this.#context = context;
    this.waits = new VersionWaits(context);
    this.#powerLosses =
      config.flush === 'always'
        ? null
        : new PowerLosses(context, (key) =>
            this.#findReplicas(key).map((id) => this.#replicas.get(id)!.get(key)),
          );
    this.#servers = servers;
    this.#config = config;
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    for (const id of servers) {
      this.#replicas.set(id, new Map());
      this.#behind.set(id, [[0, 0]]);
      this.#sums.set(id, new Map());
    }
  }

  began(stored: Stored): void {
    // The final writes would cover up a lost one.
    if (this.#hasSettled) this.ended();
    this.#hasSettled = false;
    this.#writes.set(stored, { stored, beganUs: this.#nowUs(), doneUs: Infinity });
  }

  acknowledged(stored: Stored): void {
    const write = this.#writes.get(stored)!;
    write.doneUs = this.#nowUs();
    if (this.#isEverywhere(stored)) this.#windowsUs.push(0);
    else {
      this.#open.set(stored.key, [...(this.#open.get(stored.key) ?? []), write]);
      for (const id of this.#findReplicas(stored.key))
        if (isNewer(stored, this.#replicas.get(id)!.get(stored.key))) this.#addLag(id, 1);
    }
  }

  promised(replica: NodeId, key: string, version: Version): void {
    this.#powerLosses?.promised(replica, key, version);
  }

  has(replica: NodeId, stored: Stored): void {
    this.#store(replica, stored);
    this.#powerLosses?.has(replica, stored);
  }

  #store(replica: NodeId, stored: Stored): void {
    const held = this.#replicas.get(replica)!;
    const before = held.get(stored.key);
    if (!isNewer(stored, before)) return;
    held.set(stored.key, stored);
    const open = this.#open.get(stored.key);
    if (open === undefined || open.length === 0) return;
    const gained = open.filter(
      (write) => isNewer(write.stored, before) && !isNewer(write.stored, stored),
    );
    if (gained.length > 0 && this.#findReplicas(stored.key).includes(replica))
      this.#addLag(replica, -gained.length);
    const left = open.filter((write) => !this.#isEverywhere(write.stored));
    for (const write of open)
      if (!left.includes(write)) this.#windowsUs.push(this.#nowUs() - write.doneUs);
    this.#open.set(stored.key, left);
  }

  exposes(replica: NodeId, stored: Stored): void {
    getOrCreate(this.#exposed, stored.key, () => new Map<NodeId, Stored>()).set(replica, stored);
  }

  recovered(replica: NodeId, all: readonly Stored[]): void {
    const kept = new Map(all.map((stored) => [stored.key, stored]));
    const before = this.#replicas.get(replica)!;
    this.#replicas.set(replica, kept);
    this.#powerLosses?.recovered(replica, before, kept);
  }

  added(stored: Stored, amount: number): void {
    if (this.#heardOf.has(stored)) return;
    this.#heardOf.add(stored);
    this.#added.set(stored.key, (this.#added.get(stored.key) ?? 0) + amount);
  }

  used(feature: Feature): void {
    this.features.add(feature);
  }

  couldUse(feature: Feature): boolean {
    const { copies, readCopies, clock, repair, hintsKeptUs } = this.#config;
    const writes = [...this.#writes.keys()];
    if (copies === 1 || writes.length === 0) return false;
    if (feature === 'hint') return hintsKeptUs > 0;
    // Ballots replace the reads that compare replicas.
    if (clock === 'promised') return false;
    if (feature === 'repair') return repair !== 'never';
    const hasBoth = new Set(writes.map(({ isDeleted }) => isDeleted)).size === 2;
    return readCopies > 1 && hasBoth;
  }

  counts(replica: NodeId, key: string, sum: number): void {
    this.#sums.get(replica)!.set(key, sum);
  }

  collected(replica: NodeId, key: string): void {
    const copies = this.#replicas.get(replica)!;
    const deletion = copies.get(key);
    if (deletion !== undefined && isNewer(deletion, this.#forgotten.get(key)))
      this.#forgotten.set(key, deletion);
    copies.delete(key);
  }

  unfinished(): readonly InvariantViolation[] {
    const pending = this.#findDisagreement();
    this.#hasSettled = pending.length === 0 || this.#config.antiEntropyUs === 0;
    return pending;
  }

  #findDisagreement(): readonly InvariantViolation[] {
    for (const [key, added] of this.#added)
      for (const [replica, sums] of this.#sums) {
        const sum = sums.get(key) ?? 0;
        if (sum !== added)
          return [
            createViolation(
              'copies-agree',
              [replica],
              fact`${this.#reporter.name(replica)} has ${sum} for the counter ${key}, but the increments total ${added}.`,
            ),
          ];
      }
    let excused: InvariantViolation | undefined;
    for (const key of new Set([...this.#writes.keys()].map((stored) => stored.key))) {
      const homes = this.#findReplicas(key);
      const received = new Map(homes.map((id) => [id, this.#replicas.get(id)!.get(key)]));
      const behind = [
        ...this.#listBehind(key, received),
        ...this.#listBehind(key, this.#exposed.get(key)),
      ];
      const violation = behind.find(({ exemption }) => exemption === undefined);
      if (violation !== undefined) return [violation];
      excused ??= behind[0];
    }
    return excused === undefined ? [] : [excused];
  }

  /** Only anti-entropy repairs a write that a fault kept from a replica. */
  #explainMissedWrite(replica: NodeId, stored: Stored): Exemption | null {
    const { writes, antiEntropyUs, sloppy, attemptTimeoutUs, retryHintsUs } = this.#config;
    if (writes !== 'quorum' || antiEntropyUs > 0) return null;
    const { injected } = this.#context;
    // A ballot that proposes a value again is not a write of its own.
    const beganUs = this.#writes.get(stored)?.beganUs ?? 0;
    // A replica ignores messages while it recovers, and a sloppy quorum then skips it for a while.
    const sinceUs = beganUs - attemptTimeoutUs - (sloppy ? retryHintsUs : 0);
    const traits = [...HINDERS_MESSAGES, 'delays-fsync', 'fails-fsync'] as const;
    const direct = injected?.list({ traits, nodes: [replica], sinceUs }) ?? [];
    // A server that crashes takes its messages and hints with it.
    const faults = direct.length > 0 ? direct : injected?.list({ traits: ['restarts'], sinceUs });
    if (faults === undefined || faults.length === 0) return null;
    return {
      reason: `${this.#reporter.name(replica)} missed ${describeStored(stored)} from ${formatMs(beganUs)}, and ${NO_ANTI_ENTROPY}`,
      setting: 'antiEntropy',
      faults,
    };
  }

  #listBehind(
    key: string,
    copies: ReadonlyMap<NodeId, Stored | undefined> = new Map(),
  ): InvariantViolation[] {
    const newest = findNewest([...copies.values()].map((stored) => stored ?? null));
    return [...copies].flatMap(([replica, stored]) => {
      if (newest === undefined || !isNewer(newest, stored)) return [];
      const [name, own, other] = [
        this.#reporter.name(replica),
        formatStored(stored),
        formatStored(newest),
      ];
      const message =
        JSON.stringify(own) === JSON.stringify(other)
          ? fact`${name} has ${own} for ${key}, but other replicas have a newer version of it.`
          : fact`${name} has ${own} for ${key}, but other replicas have ${other}.`;
      const violation = createViolation('copies-agree', [replica], message);
      return withBrokenAssumption(this.#explainMissedWrite(replica, newest), violation);
    });
  }

  /**
   * Checks that no acknowledged write was replaced by an older value, as happens if a tombstone is
   * dropped too early.
   */
  ended(): void {
    for (const [key, writes] of this.#byKey()) {
      const newest = findNewest(writes.map(({ stored }) => stored))!;
      const left = findNewest(this.#servers.map((id) => this.#replicas.get(id)!.get(key) ?? null));
      if (!isNewer(newest, left) || (isGone(left) && this.#mayBeGone(newest))) continue;
      this.#reporter.violated(
        'acknowledged-kept',
        [],
        fact`An acknowledged write to ${key} (${formatStored(newest)}) was lost: the final state is an older version (${formatStored(left)}).`,
        [],
        this.#powerLosses?.explainLoss(newest),
      );
    }
  }

  findExemption(
    property: string,
    { violation, operations = [] }: ViolationEvidence,
    isUnreliable: boolean,
  ): Exemption | null {
    const { writes, antiEntropyUs } = this.#config;
    if (property !== 'copies-agree') return this.#powerLosses?.explainAnomaly(operations) ?? null;
    if (writes !== 'quorum' || antiEntropyUs > 0 || !isUnreliable || !violation) return null;
    return {
      reason: `${violation.sentence.replace(/\.$/, '')}: the network is unreliable, and ${NO_ANTI_ENTROPY}`,
      setting: 'antiEntropy',
    };
  }

  measure(): ReplicaMetrics {
    return {
      'window-median': quantile(this.#windowsUs, 50),
      'window-99th': quantile(this.#windowsUs, 99),
      'window-max': quantile(this.#windowsUs, 100),
      'lost-writes': [...this.#byKey().values()].reduce(
        (sum, writes) => sum + countLostWrites(writes),
        0,
      ),
      failovers: 0,
    };
  }

  behind(): FigureSeries['nodes'] {
    return [...this.#behind].map(([node, points]) => ({ node, points }));
  }

  /**
   * An unacknowledged deletion may have been the last write, and its tombstone may be gone by now.
   */
  #mayBeGone(newest: Stored): boolean {
    const forgotten = this.#forgotten.get(newest.key);
    return newest.isDeleted || (forgotten !== undefined && isNewer(forgotten, newest));
  }

  #addLag(replica: NodeId, more: number): void {
    const points = this.#behind.get(replica)!;
    points.push([this.#nowUs(), Math.max(0, points.at(-1)![1] + more)]);
  }

  /** Returns the acknowledged writes, grouped by key. */
  #byKey(): ReadonlyMap<string, readonly Write[]> {
    const byKey = new Map<string, Write[]>();
    for (const write of this.#writes.values()) {
      if (write.doneUs === Infinity) continue;
      addToGroup(byKey, write.stored.key, write);
    }
    return byKey;
  }

  #findReplicas(key: string): readonly NodeId[] {
    const { writes, copies } = this.#config;
    return writes === 'regions'
      ? this.#servers
      : preferenceList(key, this.#servers).slice(0, copies);
  }

  #isEverywhere(stored: Stored): boolean {
    return this.#findReplicas(stored.key).every(
      (id) => !isNewer(stored, this.#replicas.get(id)!.get(stored.key)),
    );
  }
}

/**
 * Counts the writes that were lost on arrival, because a write with a newer version was
 * acknowledged before they began.
 */
function countLostWrites(writes: readonly Write[]): number {
  const done = writes.toSorted((a, b) => a.doneUs - b.doneUs);
  let i = 0;
  let newest: Stored | undefined;
  let lost = 0;
  for (const { stored, beganUs } of writes.toSorted((a, b) => a.beganUs - b.beganUs)) {
    for (; done[i] !== undefined && done[i]!.doneUs < beganUs; i += 1)
      if (isNewer(done[i]!.stored, newest)) newest = done[i]!.stored;
    if (newest !== undefined && !isNewer(stored, newest)) lost += 1;
  }
  return lost;
}

function isGone(stored: Stored | undefined): boolean {
  return stored?.isDeleted ?? true;
}

function formatStored(stored: Stored | undefined): FactOrText {
  return isGone(stored) ? fact`deleted` : JSON.stringify(stored!.value);
}
