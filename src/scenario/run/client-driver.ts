import { READS } from '../../checker/index.ts';
import type { HistoryBuilder } from '../../history/index.ts';
import type { ClientProgram, OperationRequest, Outcome, Recorder } from '../../protocols/index.ts';
import { COMPLETE, INVOKE, SequenceMap, type NodeHost, type Simulation } from '../../sim/index.ts';
import { getOrCreate } from '../../util/index.ts';
import type { HistoryValues, OperationSource, WorkloadState } from './workload.ts';
import { describeArgument, isPending } from '../../sim/index.ts';

/** The error of an operation whose client crashed. Its outcome is unknown. */
export const CLIENT_CRASHED = 'client crashed';

export interface Invocation {
  readonly token: number;
  /** The operation's index in the history. */
  readonly index: number;
  /** The process number of the session in which it was invoked. */
  readonly process: number;
}

/** Receives the invocations and completions of a driver's operations. */
export interface DriverListener {
  /**
   * @param recordedValue The operation's value as the history records it.
   */
  onInvoke(
    client: NodeHost,
    id: string | null,
    operation: OperationRequest,
    invocation: Invocation,
    recordedValue: unknown,
  ): void;
  readonly values: HistoryValues;
  onComplete(
    client: NodeHost,
    id: string | null,
    operation: OperationRequest,
    outcome: Outcome,
    invocation: Invocation,
  ): void;
}

/** The outcomes of a client's operations or requests so far. @internal */
export interface Attempts {
  readonly served: number;
  /** Definite refusals, which a working system can give too. */
  readonly refused: number;
  readonly failed: number;
  readonly isWaiting: boolean;
}

interface Job {
  readonly operation: OperationRequest;
  /** The id of the script step, or null for a workload operation. */
  readonly id: string | null;
  readonly then: ((outcome: Outcome) => void) | null;
  /** Null until the job is recorded in the history. */
  invocation: Invocation | null;
  /** The process number of the session that sent it. A queued job can outlast a restart. */
  sender?: number;
}

/** The outcome of an operation that was still queued at the end. It definitely had no effect. */
const NEVER_SENT: Outcome = { type: 'fail', error: 'its client was busy until the end' };

const CRASHED: Outcome = { type: 'info', error: CLIENT_CRASHED, endsSession: true };

/** The retry interval for a client that is down or paused. */
const RETRY_US = 10_000;

/**
 * Makes one client node perform operations, up to its concurrency limit, and records them in the
 * history. Each session has one process number, also when its operations overlap or time out.
 * @internal
 */
export class ClientDriver {
  readonly host: NodeHost;
  /** The tokens of the operations that a rerun leaves out. */
  omittedTokens: readonly number[] = [];
  readonly #simulation: Simulation;
  readonly #history: HistoryBuilder;
  readonly #listener: DriverListener;
  readonly #shared: WorkloadState;
  readonly #processStep: number;
  readonly #maxConcurrency: number;
  #nextProcess: number;
  /** The process number of the current session, or null until it is needed. */
  #session: number | null = null;
  /** The process numbers of the sessions that outcomes have named. */
  readonly #namedSessions = new Map<string, number>();
  /** The index of the latest operation while it is open, or null. */
  #openIndex: number | null = null;
  #source: OperationSource | null = null;
  #queue: Job[] = [];
  /** The pending operations, by token. */
  readonly #pending = new SequenceMap<Job>();
  /** The label of this driver's events in the trace. */
  readonly #label: string;
  readonly #onTimer = (): void => {
    this.#next();
  };
  #token = 0;
  readonly #outcomes = { served: 0, refused: 0, failed: 0 };
  /** The calls of `#next` that wait for the client. They share one timer, however many arrive. */
  #deferredCount = 0;

  /**
   * @param process The client's first process number. Later ones are `processStep` apart.
   * @param maxConcurrency The number of operations that the client program can run at once.
   */
  constructor(
    host: NodeHost,
    history: HistoryBuilder,
    shared: WorkloadState,
    process: number,
    processStep: number,
    listener: DriverListener,
    maxConcurrency = 1,
  ) {
    this.host = host;
    this.#label = `client ${host.name}`;
    this.#simulation = host.simulation;
    this.#history = history;
    this.#shared = shared;
    this.#nextProcess = process;
    this.#processStep = processStep;
    this.#maxConcurrency = maxConcurrency;
    this.#listener = listener;
  }

  /** True if no operation is pending or queued. */
  get idle(): boolean {
    return this.#pending.size === 0 && this.#queue.length === 0;
  }

  get attempts(): Attempts {
    return { ...this.#outcomes, isWaiting: this.#pending.size > 0 };
  }

  /** Starts generating operations from `source`. */
  startWorkload(source: OperationSource): void {
    this.#source = source;
    this.#scheduleNext(source.thinkUs());
  }

  /** Stops generating operations. Queued ones are still performed. */
  stopWorkload(): void {
    this.#source = null;
  }

  /** Drops the queued operations. Pending ones continue. */
  clearQueue(): void {
    const waiting = this.#queue;
    this.#queue = [];
    for (const job of waiting) if (job.invocation !== null) this.#end(job, NEVER_SENT);
  }

  /** Queues an operation. It is recorded as invoked when the client starts it. */
  submit(operation: OperationRequest, id: string | null, then: Job['then'] = null): void {
    this.#queue.push({ operation, id, then, invocation: null });
    this.#next();
  }

  /** Queues an open-loop operation. It is recorded as invoked now, even if the client is busy. */
  arrive(operation: OperationRequest): void {
    const job: Job = { operation, id: null, then: null, invocation: null };
    this.#recordInvocation(job);
    this.#queue.push(job);
    this.#next();
  }

  /** Records the outcome of the pending operation with this token. */
  complete(token: number, outcome: Outcome): void {
    const job = this.#pending.take(token);
    if (job === undefined) return;
    this.#end(job, outcome);
    job.then?.(outcome);
    this.#continue();
  }

  #continue(): void {
    if (this.#queue.length > 0) this.#scheduleNext(0);
    else if (this.#source !== null) this.#scheduleNext(this.#source.thinkUs());
  }

  #end({ operation, id, invocation, sender }: Job, outcome: Outcome): void {
    const { token, index } = invocation!;
    const { simulation } = this.host;
    simulation.record(
      COMPLETE,
      this.host.id,
      -1,
      token,
      simulation.digester.ofPair(outcome.type, outcome.value ?? null),
      simulation.trace.level === 'full' ? { operation, outcome } : undefined,
    );
    const process =
      outcome.session === undefined
        ? (sender ?? invocation!.process)
        : getOrCreate(this.#namedSessions, outcome.session, () => this.#newProcess());
    if (process !== invocation!.process) this.#history.reassign(index, process);
    if (this.#openIndex === index) this.#openIndex = null;
    this.#history.attach(index);
    this.#history.complete(
      process,
      outcome.type,
      outcome.value,
      simulation.elapsedUs,
      outcome.error,
    );
    if (outcome.place !== undefined) this.#history.putAt(index, outcome.place);
    if (outcome.endsSession === true && sender === this.#session) this.endSession();
    if (outcome.type === 'ok') this.#outcomes.served += 1;
    else if (outcome.type === 'fail' && !READS.includes(operation.f)) this.#outcomes.refused += 1;
    else this.#outcomes.failed += 1;
    this.#updateLastSeen(operation, outcome);
    this.#listener.onComplete(this.host, id, operation, outcome, invocation!);
  }

  /**
   * Records an operation that a self-driven client invokes, and returns the functions that complete
   * it.
   */
  readonly record: Recorder = (f, key = null, value = null) => {
    if (typeof f !== 'string' || isPending(key) || isPending(value))
      throw new TypeError(
        `record(): expected a name, a key and a value, such as ('write', 'x', 1), got (${[f, key, value].map(describeArgument).join(', ')})`,
      );
    // A model may use keys that are not strings, and the history accepts any key.
    const operation = { f, key: key as string | null, value };
    const token = this.#begin({ operation, id: null, then: null, invocation: null });
    const unsuccessful =
      (type: 'fail' | 'info') =>
      (error?: string): void => {
        this.complete(token, error === undefined ? { type } : { type, error });
      };
    return {
      ok: (result) => {
        if (isPending(result))
          throw new TypeError(
            `record('${f}').ok(): expected the result, got ${describeArgument(result)}`,
          );
        this.complete(token, { type: 'ok', value: result });
      },
      fail: unsuccessful('fail'),
      info: unsuccessful('info'),
    };
  };

  /** Completes the pending operations of a crashed client with an unknown outcome. */
  onCrash(): void {
    for (const [token] of this.#pending.entries()) this.complete(token, CRASHED);
  }

  /** Makes the client's later operations independent of its earlier ones. */
  endSession(): void {
    this.#session = null;
    this.#namedSessions.clear();
  }

  /** Records an operation that the client's crash may have performed, at any time from now on. */
  recordCrashEffect(operation: OperationRequest, process: number): void {
    const job: Job = { operation, id: null, then: null, invocation: null };
    this.#recordInvocation(job, process);
    this.#end(job, CRASHED);
  }

  #scheduleNext(delayUs: number): void {
    this.#simulation.control(this.#simulation.nowUs + delayUs, this.#label, this.#onTimer);
  }

  #defer(count: number): void {
    if (this.#queue.length === 0 && this.#source === null) return;
    if (this.#deferredCount === 0)
      this.#simulation.control(this.#simulation.nowUs + RETRY_US, this.#label, this.#onRetry);
    this.#deferredCount += count;
  }

  readonly #onRetry = (): void => {
    const count = this.#deferredCount;
    this.#deferredCount = 0;
    if (this.host.status !== 'up') this.#defer(count);
    else for (let call = 0; call < count; call += 1) this.#next();
  };

  #next(): void {
    if (this.#pending.size >= this.#maxConcurrency) return;
    if (this.host.status !== 'up') {
      this.#defer(1);
      return;
    }
    const job = this.#queue.shift() ?? this.#generate();
    if (job === null) return;
    if (
      job.invocation === null &&
      job.then === null &&
      this.omittedTokens.includes(this.#token + 1)
    ) {
      this.#token += 1;
      this.#continue();
      return;
    }
    const token = this.#begin(job);
    this.host.act(() => {
      (this.host.program as ClientProgram).perform(job.operation, token);
    });
  }

  /** Marks the job as pending. From now on, it may take effect. */
  #begin(job: Job): number {
    const { token } = job.invocation ?? this.#recordInvocation(job);
    job.sender = this.#session ??= this.#newProcess();
    this.#pending.set(token, job);
    return token;
  }

  #recordInvocation(job: Job, process = (this.#session ??= this.#newProcess())): Invocation {
    this.#token += 1;
    const invocation = { token: this.#token, index: this.#history.length, process };
    job.invocation = invocation;
    const { operation } = job;
    const { simulation } = this.host;
    simulation.record(
      INVOKE,
      this.host.id,
      -1,
      invocation.token,
      simulation.digester.of(operation),
      operation,
    );
    const recordedValue = this.#listener.values.select(operation);
    if (this.#openIndex !== null) this.#history.detach(this.#openIndex);
    this.#openIndex = this.#history.invoke(
      invocation.process,
      operation.f,
      operation.key ?? undefined,
      recordedValue,
      simulation.elapsedUs,
    );
    this.#listener.onInvoke(this.host, job.id, operation, invocation, recordedValue);
    return invocation;
  }

  #newProcess(): number {
    const process = this.#nextProcess;
    this.#nextProcess += this.#processStep;
    return process;
  }

  #generate(): Job | null {
    const operation = this.#source?.next() ?? null;
    if (operation === null) {
      this.#source = null;
      return null;
    }
    return { operation, id: null, then: null, invocation: null };
  }

  #updateLastSeen(operation: OperationRequest, outcome: Outcome): void {
    const { lastSeen } = this.#shared;
    if (lastSeen === null || outcome.type !== 'ok' || operation.key === null) return;
    const { f, key, value } = operation;
    if (f === 'read') lastSeen.set(key, outcome.value ?? null);
    else if (f === 'write') lastSeen.set(key, value);
    else if (f === 'cas') lastSeen.set(key, (value as readonly unknown[])[1]);
  }
}
