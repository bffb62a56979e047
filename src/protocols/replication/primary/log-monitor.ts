import { aboutElection, aboutEntry } from '../../kit/violation-subject.ts';
import type { NodeId } from '../../../sim/index.ts';
import { fact } from '../../../checker/index.ts';
import { createViolation, ViolationReporter } from '../../kit/violations.ts';
import type {
  FigureSeries,
  InjectedFaults,
  InvariantViolation,
  MonitorContext,
  ViolationEvidence,
} from '../../kit/protocol.ts';
import type { StoreConfig } from '../config.ts';
import { quantile, type ReplicaMetrics, type StoreMonitor } from '../monitor.ts';
import { SESSION_GUARANTEES } from '../consistency.ts';
import { describeEntry, type Entry } from './entry.ts';
import type { StoreObserver } from './observer.ts';
import { Windows } from './windows.ts';

const isSessionGuarantee = (property: string): boolean =>
  (SESSION_GUARANTEES as readonly string[]).includes(property);

/**
 * Checks the logs of primary-based and chain replication after every event, and measures
 * replication lag.
 */
export class LogMonitor implements StoreMonitor, StoreObserver {
  readonly #reporter: ViolationReporter;
  readonly #nowUs: () => number;
  /** The log of each replica. */
  readonly #logs = new Map<NodeId, Entry[]>();
  /** Log position of each write. */
  readonly #positions = new Map<Entry, number>();
  readonly #acknowledged: { readonly entry: Entry; readonly length: number }[] = [];
  /** The primary of each epoch. */
  readonly #primaries = new Map<number, NodeId>();
  readonly #windows: Windows;
  #epoch = 0;
  #isHealed = false;
  /** Number of times that a different server became primary. */
  #failovers = 0;
  #firstFailoverUs = Infinity;
  /** For each key, when a write to it was first discarded, or was not on every replica at a takeover. */
  readonly #unsettledUs = new Map<unknown, number>();
  /** The writes that a replica had before a restart and not after it. */
  readonly #lostInRestart = new Set<Entry>();
  /** For each key, when a power loss first cost a replica a write to it. */
  readonly #rewoundUs = new Map<unknown, number>();
  readonly #injected: InjectedFaults | undefined;

  readonly config: StoreConfig;
  readonly servers: readonly NodeId[];

  constructor({ servers, config, nameOf, report, nowUs, injected }: MonitorContext<StoreConfig>) {
    this.#injected = injected;
    this.servers = servers;
    this.config = config;
    this.#reporter = new ViolationReporter(report, nameOf);
    this.#nowUs = nowUs;
    for (const id of servers) this.#logs.set(id, []);
    this.#windows = new Windows(servers);
  }

  has(replica: NodeId, entries: readonly Entry[]): void {
    const log = this.#logs.get(replica)!;
    for (const entry of entries) {
      log.push(entry);
      this.#checkPosition(replica, entry, log.length);
    }
  }

  lacks(replica: NodeId, entries: readonly Entry[]): void {
    this.#logs.get(replica)!.splice(-entries.length);
    for (const entry of entries) this.#recordUnsettled(entry);
  }

  recovered(replica: NodeId, entries: readonly Entry[]): void {
    for (const [index, entry] of this.#logs.get(replica)!.entries()) {
      if (entries[index] === entry) continue;
      this.#lostInRestart.add(entry);
      if (
        this.#injected?.hasHit(replica, 'loses-unsynced-data') === true &&
        !this.#rewoundUs.has(entry.key)
      )
        this.#rewoundUs.set(entry.key, this.#nowUs());
    }
    this.#logs.set(replica, [...entries]);
  }

  shows(replica: NodeId, length: number): void {
    this.#windows.shows(replica, length, this.#nowUs());
  }

  acknowledged(entry: Entry, length: number): void {
    this.#acknowledged.push({ entry, length });
    this.#windows.acknowledged(length, this.#nowUs());
  }

  leads(primary: NodeId, epoch: number): void {
    const other = this.#primaries.get(epoch);
    if (other !== undefined && other !== primary)
      this.#reporter.violated(
        'one-primary',
        [other, primary],
        aboutElection(
          epoch,
          fact`${this.#reporter.name(primary)} and ${this.#reporter.name(other)} both accept writes in epoch ${epoch}.`,
        ),
      );
    this.#primaries.set(epoch, primary);
    // A deposed primary has returned in an old epoch, which is not a failover.
    if (epoch < this.#epoch) return;
    const before = this.#primaries.get(this.#epoch);
    if (before !== undefined && before !== primary) {
      this.#failovers += 1;
      this.#firstFailoverUs = Math.min(this.#firstFailoverUs, this.#nowUs());
    }
    const logs = [...this.#logs.values()];
    for (const [entry, length] of this.#positions)
      if (logs.some((log) => log[length - 1] !== entry)) this.#recordUnsettled(entry);
    this.#epoch = epoch;
    const lost = this.#findLostWrites(primary);
    if (lost.length === 0) return;
    const [first] = lost;
    this.#reporter.violated(
      'acknowledged-kept',
      [primary],
      aboutEntry(
        first!.length,
        fact`${this.#reporter.name(primary)} became primary without ${lost.length === 1 ? fact`an acknowledged write` : fact`${lost.length} acknowledged writes`}: ${describeEntry(first!.entry)}${lost.length === 1 ? '' : fact` and later ones`}.`,
      ),
      [fact`It was write ${first!.length} of the log in epoch ${first!.entry.epoch}.`],
    );
  }

  ended(): void {}

  #recordUnsettled({ key }: Entry): void {
    if (!this.#unsettledUs.has(key)) this.#unsettledUs.set(key, this.#nowUs());
  }

  /**
   * An anomaly is excused if a takeover before its end put a write to one of its keys at risk, or
   * left a deposed primary serving.
   */
  findExemption(property: string, { operations = [] }: ViolationEvidence): string | null {
    const { config, servers } = this;
    // Chain replication keeps all guarantees under failures.
    if (config.writes === 'chain') return null;
    const endUs = Math.max(...operations.map((one) => one.completeTimeUs || one.invokeTimeUs));
    if (
      property === 'monotonic-reads' &&
      config.reads === 'pinned' &&
      operations.some(({ key }) => (this.#rewoundUs.get(key) ?? Infinity) <= endUs)
    )
      return 'a power loss cost a replica writes that it exposes before they are synced to disk (reads: pinned)';
    if (this.#primaries.size < 2) return null;
    if (property === 'acknowledged-kept') {
      const lost = this.#findLostWrites(this.#primaries.get(this.#epoch)!);
      return (
        findDataLossRisk(config, servers.length) ??
        this.#blameCrashes(lost.every(({ entry }) => this.#lostInRestart.has(entry)))
      );
    }
    if (config.reads === 'session' && isSessionGuarantee(property)) return null;
    const hasTwoPrimaries =
      (!config.fenced || config.oldPrimaryServesUs > 0) && this.#firstFailoverUs <= endUs;
    const isUnsettled = operations.some(
      ({ key }) => (this.#unsettledUs.get(key) ?? Infinity) <= endUs,
    );
    if (!hasTwoPrimaries && !isUnsettled) return null;
    const isLost = [...this.#lostInRestart].some((entry) =>
      operations.some(({ key }) => key === entry.key),
    );
    return (
      findDataLossRisk(config, servers.length) ??
      this.#blameCrashes(isLost) ??
      findDirtyReadRisk(config)
    );
  }

  /**
   * Names the crashes that cost acknowledged writes. They must have hit so many servers that a
   * majority without those writes can exist.
   */
  #blameCrashes(isLostInRestart: boolean): string | null {
    const { acknowledge, copyHas, flush, failover } = this.config;
    const { servers } = this;
    const needed = failover === 'automatic' ? acknowledge - ((servers.length - 1) >> 1) : 1;
    const isInMemory = acknowledge > 1 && copyHas === 'received';
    const trait = isInMemory || flush === 'buffered' ? 'restarts' : 'loses-unsynced-data';
    const hit = servers.filter((id) => this.#injected?.hasHit(id, trait));
    if (hit.length < needed) return null;
    const crashed = `${hit.map((id) => this.#reporter.name(id)).join(', ')} crashed`;
    if (flush !== 'always' && isLostInRestart)
      return `${crashed}, and writes are acknowledged before they are synced to disk (flush: ${flush})`;
    return isInMemory
      ? `${crashed}, and replicas acknowledge writes that they have only in memory (copyHas: received)`
      : null;
  }

  onHealed(): void {
    this.#isHealed = true;
  }

  unfinished(): readonly InvariantViolation[] {
    if (!this.#isHealed) return [];
    const [[one, log] = [0, []], ...others] = this.#logs;
    const different = others.find(([, other]) => !sameLog(log, other));
    if (different === undefined) return [];
    const [other, otherLog] = different;
    return [
      createViolation(
        'copies-agree',
        [one, other],
        fact`The logs differ: ${this.#reporter.name(one)} has ${log.length} writes and ${this.#reporter.name(other)} has ${otherLog.length}.`,
      ),
    ];
  }

  countBacklog(): number {
    const lengths = [...this.#logs.values()].map((log) => log.length);
    const longest = Math.max(...lengths);
    return lengths.reduce((sum, length) => sum + longest - length, 0);
  }

  measure(): ReplicaMetrics {
    const primary = this.#primaries.get(this.#epoch);
    const { closedUs } = this.#windows;
    return {
      'window-median': quantile(closedUs, 50),
      'window-99th': quantile(closedUs, 99),
      'window-max': quantile(closedUs, 100),
      'lost-writes': primary === undefined ? 0 : this.#findLostWrites(primary).length,
      failovers: this.#failovers,
    };
  }

  behind(): FigureSeries['nodes'] {
    return this.#windows.behind();
  }

  #checkPosition(replica: NodeId, entry: Entry, length: number): void {
    const position = this.#positions.get(entry);
    if (position === undefined) this.#positions.set(entry, length);
    else if (position !== length)
      this.#reporter.violated(
        'same-order',
        [replica],
        aboutEntry(
          length,
          fact`${describeEntry(entry)} is write ${position} of the log, but ${this.#reporter.name(replica)} applied it as write ${length}.`,
        ),
      );
  }

  #findLostWrites(replica: NodeId): readonly { readonly entry: Entry; readonly length: number }[] {
    const log = this.#logs.get(replica)!;
    return this.#acknowledged.filter(({ entry, length }) => log[length - 1] !== entry);
  }
}

function sameLog(one: readonly Entry[], other: readonly Entry[]): boolean {
  return one.length === other.length && one.at(-1) === other.at(-1);
}

/** Returns the reason why this configuration may lose acknowledged writes in any takeover, or null. */
function findDataLossRisk(config: StoreConfig, servers: number): string | null {
  const majority = (servers >> 1) + 1;
  const { acknowledge, failover, successor, fenced, afterThat } = config;
  if (failover === 'automatic') {
    if (acknowledge + majority <= servers)
      return `a write is acknowledged once ${acknowledge === 1 ? 'the primary alone has' : `${acknowledge} of ${servers} replicas have`} it (acknowledge), so a new primary may lack it`;
    if (successor === 'any')
      return 'any replica may take over (successor: any), even one that lacks writes';
    if (!fenced)
      return 'a partitioned primary keeps serving after another has taken over (fenced: false)';
    if (config.oldPrimaryServesUs > 0)
      return 'a returning primary keeps serving from its own disk (oldPrimaryServes)';
  }
  if (config.acknowledgeWithinUs > 0 && afterThat === 'asynchronous')
    return 'the primary falls back to asynchronous replication after acknowledgeWithin';
  return null;
}

function findDirtyReadRisk({
  acknowledge,
  primaryShows,
  newPrimaryShows,
  copiesShow,
  reads,
}: StoreConfig): string | null {
  if (acknowledge === 1) return null;
  if (primaryShows === 'applied')
    return 'the primary exposes writes before they are acknowledged (primaryShows: applied)';
  if (newPrimaryShows === 'applied')
    return 'a new primary exposes writes before they are acknowledged (newPrimaryShows: applied)';
  if (reads !== 'primary' && copiesShow === 'applied')
    return 'replicas expose writes before they are acknowledged (copiesShow: applied)';
  return null;
}
