import type { HistoryBuilder } from '../../history/history-builder.ts';
import type {
  ClientProgram,
  OperationRequest,
  Outcome,
  Recorder,
} from '../../protocols/kit/protocol.ts';
import { COMPLETE, INVOKE } from '../../sim/engine/event-kind.ts';
import type { NodeHost } from '../../sim/engine/node-host.ts';
import { Numbered } from '../../sim/engine/numbered.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import type { HistoryValues } from '../spec/told-value.ts';
import type { OperationSource, WorkloadState } from './workload.ts';

/** What becomes of an operation whose client dies: it may have happened. */
export const CLIENT_CRASHED = 'client crashed';

/** What drivers tell the run. */
export interface DriverListener {
  /** `process`: the number under which the operation stands in the history; `told`: its value there. */
  onInvoke(
    client: NodeHost,
    id: string | null,
    operation: OperationRequest,
    process: number,
    told: unknown,
  ): void;
  readonly values: HistoryValues;
  onComplete(
    client: NodeHost,
    id: string | null,
    operation: OperationRequest,
    outcome: Outcome,
    process: number,
  ): void;
}

interface Job {
  readonly operation: OperationRequest;
  /** The script step's id, null for operations of the workload. */
  readonly id: string | null;
  readonly then: ((outcome: Outcome) => void) | null;
  /** How it stands in the history; null: nobody has asked for it yet. */
  asked: { readonly token: number; readonly process: number } | null;
}

/** What becomes of an operation that its client never came to: it surely did not happen. */
const NEVER_SENT: Outcome = { type: 'fail', error: 'its client was busy until the end' };

/** How long a client that is down or paused is left alone before it is asked again. */
const RETRY_US = 10_000;

/**
 * Makes one client node perform operations, one at a time unless its program can do more, and records what it was told. After an
 * unknown outcome the client goes on under a new process number: the old one never acts again.
 * @internal
 */
export class ClientDriver {
  readonly host: NodeHost;
  readonly #simulation: Simulation;
  readonly #history: HistoryBuilder;
  readonly #listener: DriverListener;
  readonly #shared: WorkloadState;
  readonly #processStep: number;
  readonly #atATime: number;
  #nextProcess: number;
  /** Process numbers that may act again. */
  readonly #resting: number[] = [];
  #source: OperationSource | null = null;
  #queue: Job[] = [];
  /** What the client program is doing, by token. */
  readonly #underWay = new Numbered<Job>();
  /** What its turns are called in the trace. */
  readonly #label: string;
  readonly #takeTurn = (): void => {
    this.#next();
  };
  #token = 0;

  /**
   * `process`: this client's first process number; later ones are `processStep` apart. `atATime`: how many operations its program
   * can do at a time.
   */
  constructor(
    host: NodeHost,
    history: HistoryBuilder,
    shared: WorkloadState,
    process: number,
    processStep: number,
    listener: DriverListener,
    atATime = 1,
  ) {
    this.host = host;
    this.#label = `client ${host.name}`;
    this.#simulation = host.simulation;
    this.#history = history;
    this.#shared = shared;
    this.#nextProcess = process;
    this.#processStep = processStep;
    this.#atATime = atATime;
    this.#listener = listener;
  }

  /** Nothing under way and nothing waiting. */
  get idle(): boolean {
    return this.#underWay.size === 0 && this.#queue.length === 0;
  }

  /** Begins to draw operations from `source`. */
  startWorkload(source: OperationSource): void {
    this.#source = source;
    this.#later(source.thinkUs());
  }

  /** Draws no more operations; those asked for are still performed. */
  stopWorkload(): void {
    this.#source = null;
  }

  /** Forgets what waits; what is under way goes on. */
  clearQueue(): void {
    const waiting = this.#queue;
    this.#queue = [];
    for (const job of waiting) if (job.asked !== null) this.#end(job, NEVER_SENT);
  }

  /** Performs this operation as soon as the client is free. */
  submit(operation: OperationRequest, id: string | null, then: Job['then'] = null): void {
    this.#queue.push({ operation, id, then, asked: null });
    this.#next();
  }

  /** Somebody wants this now: it has begun, also while the client is busy with something else. */
  arrive(operation: OperationRequest): void {
    const job: Job = { operation, id: null, then: null, asked: null };
    this.#ask(job);
    this.#queue.push(job);
    this.#next();
  }

  /** The client program has an answer for the operation of `token`. */
  complete(token: number, outcome: Outcome): void {
    const job = this.#underWay.take(token);
    if (job === undefined) return;
    this.#end(job, outcome);
    job.then?.(outcome);
    if (this.#queue.length > 0) this.#later(0);
    else if (this.#source !== null) this.#later(this.#source.thinkUs());
  }

  #end({ operation, id, asked }: Job, outcome: Outcome): void {
    const { token, process } = asked!;
    const { simulation } = this.host;
    simulation.record(
      COMPLETE,
      this.host.id,
      -1,
      token,
      simulation.digester.ofPair(outcome.type, outcome.value ?? null),
      simulation.trace.level === 'full' ? { operation, outcome } : undefined,
    );
    const index = this.#history.complete(
      process,
      outcome.type,
      outcome.value,
      simulation.nowUs,
      outcome.error ?? undefined,
    );
    if (outcome.place !== undefined) this.#history.putAt(index, outcome.place);
    if (outcome.type !== 'info') this.#resting.push(process);
    this.#remember(operation, outcome);
    this.#listener.onComplete(this.host, id, operation, outcome, process);
  }

  /** Notes what a client asks of its own accord, and what it learns. */
  readonly record: Recorder = (f, key = null, value = null) => {
    const [current] = this.#underWay.entries();
    if (current !== undefined)
      throw new Error(
        `${this.host.name} asks ${f} before its ${current[1].operation.f} has ended: a client does one operation at a time. Wait for its end, or let more clients ask at once`,
      );
    // A model may know other keys than texts; the history keeps any.
    const operation = { f, key: key as string | null, value };
    const token = this.#begin({ operation, id: null, then: null, asked: null });
    const unsuccessful =
      (type: 'fail' | 'info') =>
      (error?: string): void => {
        this.complete(token, error === undefined ? { type } : { type, error });
      };
    return {
      ok: (learned) => {
        this.complete(token, { type: 'ok', value: learned });
      },
      fail: unsuccessful('fail'),
      info: unsuccessful('info'),
    };
  };

  /** The client's process died: what it had asked for is unknown. */
  onCrash(): void {
    for (const [token] of this.#underWay.entries())
      this.complete(token, { type: 'info', error: CLIENT_CRASHED });
  }

  #later(delayUs: number): void {
    this.#simulation.control(this.#simulation.nowUs + delayUs, this.#label, this.#takeTurn);
  }

  #next(): void {
    if (this.#underWay.size >= this.#atATime) return;
    if (this.host.status !== 'up') {
      if (this.#queue.length > 0 || this.#source !== null) this.#later(RETRY_US);
      return;
    }
    const job = this.#queue.shift() ?? this.#draw();
    if (job === null) return;
    const token = this.#begin(job);
    this.host.act(() => {
      (this.host.program as ClientProgram).perform(job.operation, token);
    });
  }

  /** From here on the operation may have happened. */
  #begin(job: Job): number {
    const { token } = job.asked ?? this.#ask(job);
    this.#underWay.set(token, job);
    return token;
  }

  #ask(job: Job): { readonly token: number } {
    this.#token += 1;
    const asked = { token: this.#token, process: this.#resting.pop() ?? this.#newProcess() };
    job.asked = asked;
    const { operation } = job;
    const { simulation } = this.host;
    simulation.record(
      INVOKE,
      this.host.id,
      -1,
      asked.token,
      simulation.digester.of(operation),
      operation,
    );
    const told = this.#listener.values.select(operation);
    this.#history.invoke(
      asked.process,
      operation.f,
      operation.key ?? undefined,
      told,
      simulation.nowUs,
    );
    this.#listener.onInvoke(this.host, job.id, operation, asked.process, told);
    return asked;
  }

  #newProcess(): number {
    const process = this.#nextProcess;
    this.#nextProcess += this.#processStep;
    return process;
  }

  #draw(): Job | null {
    const operation = this.#source?.next() ?? null;
    if (operation === null) {
      this.#source = null;
      return null;
    }
    return { operation, id: null, then: null, asked: null };
  }

  #remember(operation: OperationRequest, outcome: Outcome): void {
    const { lastSeen } = this.#shared;
    if (lastSeen === null || outcome.type !== 'ok' || operation.key === null) return;
    const { f, key, value } = operation;
    if (f === 'read') lastSeen.set(key, outcome.value ?? null);
    else if (f === 'write') lastSeen.set(key, value);
    else if (f === 'cas') lastSeen.set(key, (value as readonly unknown[])[1]);
  }
}
