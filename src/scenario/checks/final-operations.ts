import { canonicalJson } from '../../history/index.ts';
import type { FinalWriteContext, OperationRequest, Outcome } from '../../protocols/index.ts';
import { estimateRoundTripUs } from '../compile/recovery-bound.ts';
import type { ClientDriver } from '../run/client-driver.ts';
import { listUsedKeys, type OperationSource } from '../run/workload.ts';
import type { World } from '../run/world.ts';

/** A sequence of waits. Each one calls `resume` when it is over, which may be never. */
export type Steps<Result = void> = Generator<(resume: () => void) => void, Result, void>;

/** The deadline of the liveness phase. */
interface Deadline {
  restartBound(): void;
  sampleBacklog(): void;
}

/** Attempts that each get the whole bound, if a rival can fail a write at random. */
const MIN_ATTEMPTS = 20;
/** The pause after a failed write grows by this much, so that its rollback can finish. */
const BACKOFF_US = 10_000;
/** With more keys than this, the final writes cover a random range of them. */
const MAX_WRITTEN_KEYS = 8;
/** One of two readers still has to wait for the other. */
const MIN_GROUP_SIZE = 2;

/** Performs the reads and writes that must succeed after the heal. */
export class FinalOperations {
  readonly keys: readonly string[];
  /** The clients that have not been served yet. */
  readonly waiting = new Set<ClientDriver>();
  /** The error of the latest failed operation, by client. */
  readonly lastErrors = new Map<string, string>();
  /** The write that the waiting clients are repeating, or null if they are reading. */
  attempt: { readonly request: OperationRequest; readonly count: number } | null = null;
  readonly writtenKeys = new Set<string>();
  /** Whether the latest round of reads saw one value for each key. */
  doReadsAgree = true;
  readonly #world: World;
  readonly #deadline: Deadline;
  readonly #values = new Map<string, unknown>();
  #source: OperationSource | null = null;
  #hadManyReaders = false;
  #openReads = 0;
  #lastOutcomeUs = -Infinity;
  /** The reads that wait for their turn, oldest first. Null while all clients read at once. */
  #heldReads: (() => void)[] | null = null;
  #isTurnScheduled = false;
  #isDraining = false;
  /** The times at which the reads in groups succeeded. */
  readonly #servedUs: number[] = [];
  #fastestReadUs = Infinity;

  constructor(world: World, deadline: Deadline) {
    this.#world = world;
    this.#deadline = deadline;
    this.keys = listUsedKeys(world.scenario);
  }

  /** Makes each reader read each key, retrying until the read succeeds. */
  *read(readers: readonly ClientDriver[], keys: readonly string[] = this.keys): Steps {
    if (readers.length === 0) return;
    const seen: unknown[] = [];
    this.doReadsAgree = true;
    yield (resume) => {
      const readNext = (driver: ClientDriver, index: number): void => {
        if (index === keys.length) {
          this.waiting.delete(driver);
          if (this.waiting.size === 0) resume();
          return;
        }
        this.#readInTurn(driver, keys[index]!, ({ type, value = null, error }, startUs) => {
          if (type === 'ok') {
            const text = canonicalJson(value);
            if ((seen[index] ??= text) !== text) this.doReadsAgree = false;
            readNext(driver, index + 1);
            return;
          }
          this.#deadline.sampleBacklog();
          if (error !== undefined) this.lastErrors.set(driver.host.name, error);
          // This retry is the check's own, so it does not extend the system's chain of messages.
          this.#world.simulation.chainLength = 0;
          // A client that refuses at once would otherwise keep the clock from reaching the bound.
          if (this.#world.simulation.nowUs > startUs) readNext(driver, index);
          else
            this.#world.simulation.control(startUs + BACKOFF_US, 'final read', () => {
              readNext(driver, index);
            });
        });
      };
      for (const driver of readers) this.waiting.add(driver);
      for (const driver of readers) readNext(driver, 0);
    };
  }

  /**
   * Whether a client waits for one of many reads, or behind the queue that they have left. Load
   * cannot explain idle servers and clients that have had no outcome since `sinceUs`.
   */
  mayOverload(sinceUs: number): boolean {
    if (!this.#hadManyReaders || this.waiting.size === 0) return false;
    return this.isServerBusy || (this.#openReads > 0 && this.#lastOutcomeUs > sinceUs);
  }

  /** Whether the first group of readers still waits for the servers' queues to empty. */
  get isDraining(): boolean {
    return this.#isDraining;
  }

  /** Whether a healed server has a queue, which may hold attempts that their clients have given up. */
  get isServerBusy(): boolean {
    const { servers, disks, stations, core, scenario } = this.#world;
    return servers
      .filter((node) => core?.core.includes(scenario.servers[node]!) !== false)
      .some((node) => disks.isSyncing(node) || (stations.get(node)?.waiting ?? 0) > 0);
  }

  /**
   * From now on, the clients read in groups of one for each server. A group starts together, so a lost
   * wakeup or a duel of servers still costs its time. The first waits until the queues are empty.
   */
  limitReaders(): void {
    if (this.#heldReads !== null) return;
    this.#heldReads = [];
    this.#isDraining = this.#hadManyReaders;
  }

  /**
   * Returns the time that the reads in groups since `fromUs` would have taken without any waiting. It
   * depends on the number of clients, so it does not count against the bound.
   */
  measureOwnTimeUs(fromUs: number): number {
    const count = this.#servedUs.filter((us) => us > fromUs).length;
    return count === 0 ? 0 : count * this.#fastestReadUs;
  }

  #noteServed(startUs: number): void {
    const { nowUs } = this.#world.simulation;
    this.#servedUs.push(nowUs);
    this.#fastestReadUs = Math.min(this.#fastestReadUs, nowUs - startUs);
  }

  #readInTurn(
    driver: ClientDriver,
    key: string,
    then: (outcome: Outcome, startUs: number) => void,
  ): void {
    const start = (): void => {
      const startUs = this.#world.simulation.nowUs;
      this.#openReads += 1;
      this.#hadManyReaders ||= this.#openReads > MIN_GROUP_SIZE;
      this.#submitRead(driver, key, (outcome) => {
        this.#openReads -= 1;
        this.#lastOutcomeUs = this.#world.simulation.nowUs;
        if (outcome.type === 'ok' && this.#heldReads !== null) this.#noteServed(startUs);
        then(outcome, startUs);
        this.#scheduleTurn();
      });
    };
    if (this.#heldReads === null) start();
    else this.#heldReads.push(start);
    this.#scheduleTurn();
  }

  /** A turn is an event of its own, because a client must not be called during another one's. */
  #scheduleTurn(): void {
    const held = this.#heldReads;
    if (held === null || held.length === 0 || this.#openReads > 0 || this.#isTurnScheduled) return;
    const { simulation, servers } = this.#world;
    const size = Math.max(MIN_GROUP_SIZE, servers.length);
    this.#isTurnScheduled = true;
    simulation.control(simulation.nowUs + (this.#isDraining ? BACKOFF_US : 0), 'final read', () => {
      if (this.#isDraining && !this.isServerBusy) {
        this.#isDraining = false;
        this.#deadline.restartBound();
      }
      if (!this.#isDraining) for (const start of held.splice(0, size)) start();
      this.#isTurnScheduled = false;
      this.#scheduleTurn();
    });
  }

  #submitRead(driver: ClientDriver, key: string, then: (outcome: Outcome) => void): void {
    driver.submit({ f: 'read', key, value: null }, null, (outcome) => {
      if (outcome.type === 'ok') this.#values.set(key, outcome.value ?? null);
      then(outcome);
    });
  }

  /** Each client writes alone, and each key is written. Then two clients write one key at once. */
  *writeAll(): Steps {
    const { drivers, servers, scenario, simulation } = this.#world;
    const { keys } = this;
    const first = simulation.streams.get('workload/final/keys').below(keys.length);
    const count = Math.max(
      drivers.length,
      Math.min(keys.length, MAX_WRITTEN_KEYS),
      // The subject may send each write to another server.
      scenario.subject.findChoices === undefined ? 0 : servers.length,
    );
    for (let turn = 0; turn < count; turn += 1) {
      this.#deadline.restartBound();
      yield* this.#write(
        [drivers[turn % drivers.length]!],
        keys[(first + turn) % keys.length]!,
        turn,
      );
    }
    this.#deadline.restartBound();
    if (drivers.length > 1) yield* this.#write(drivers.slice(0, 2), keys[first]!, 0);
  }

  /** Makes one client write each key. */
  *overwrite(): Steps {
    for (const key of this.keys) yield* this.#write(this.#world.drivers.slice(0, 1), key, 0);
  }

  /** The writers start each attempt at the same instant, until one of them succeeds. */
  *#write(writers: readonly ClientDriver[], key: string, turn: number): Steps {
    const { simulation, readers } = this.#world;
    const mayFailByChance = writers.length > 1;
    this.lastErrors.clear();
    for (let count = 1; ; count += 1) {
      const requests = writers.flatMap(
        (driver) => this.#createWrite(driver, key, { turn, retry: count - 1 }) ?? [],
      );
      if (requests.length < writers.length) break;
      const request = requests[0]!;
      this.attempt = { request, count };
      for (const driver of writers) this.waiting.add(driver);
      // A client must not be called while it reports the outcome of its last operation.
      yield (resume) => {
        simulation.control(simulation.nowUs + (count - 1) * BACKOFF_US, 'final write', resume);
      };
      const outcomes: Outcome[] = [];
      yield (resume) => {
        for (const [index, driver] of writers.entries())
          driver.submit(requests[index]!, null, (outcome) => {
            if (outcome.error !== undefined) this.lastErrors.set(driver.host.name, outcome.error);
            if (outcome.type === 'ok') this.waiting.delete(driver);
            if (outcome.type === 'ok' || (mayFailByChance && count < MIN_ATTEMPTS))
              this.#deadline.restartBound();
            if (outcomes.push(outcome) === writers.length) resume();
          });
      };
      if (outcomes.some(({ type }) => type === 'ok')) {
        this.writtenKeys.add(key);
        break;
      }
      // Only a refused write with an argument can need the state, and a needless read may disturb it.
      const isRefused = outcomes.some(({ type }) => type === 'fail');
      if (readers.length > 0 && request.value !== null && isRefused)
        yield (resume) => {
          this.#submitRead(writers[0]!, request.key ?? key, resume);
        };
    }
    this.waiting.clear();
    this.attempt = null;
  }

  /** The turn selects the kind of write, so that a retry cannot escape to one that works. */
  #createWrite(
    { host }: ClientDriver,
    key: string,
    position: FinalWriteContext['position'],
  ): OperationRequest | null {
    const { subject, config, network, disk } = this.#world.scenario;
    const values = this.#values;
    const generate = (operations: readonly string[]): OperationRequest | null => {
      const supported = operations.filter(
        (f) =>
          subject.operations.includes(f) &&
          (subject.validateOperation?.(config, f) ?? null) === null,
      );
      const used = supported.filter((f) => this.#world.operations.has(f));
      const f = used.length === 0 ? supported[0] : used[position.turn % used.length];
      if (f === undefined) return null;
      const request = (this.#source ??= this.#world.createFinalSource()).generate(f, key);
      if (f !== 'cas' || !Array.isArray(request.value)) return request;
      return { ...request, value: [values.get(key) ?? null, request.value[1]] };
    };
    const roundTripUs = estimateRoundTripUs(network, disk.syncLatency);
    return (
      subject.createFinalWrite?.({
        config,
        roundTripUs,
        position,
        client: host.name,
        key,
        values,
        generate,
      }) ?? null
    );
  }
}
