import { RateLimiter } from '../../resilience/index.ts';
import {
  SlotQueue,
  type Message,
  type NodeEnv,
  type NodeId,
  type NodeProgram,
  type Task,
} from '../../sim/index.ts';
import type { Caller } from './caller.ts';
import type { TierConfig } from './config.ts';
import { ThreadPoolMarks } from './health-marks.ts';
import type { Rendezvous } from './rendezvous.ts';
import {
  createRejection,
  type TierResponse,
  type Cause,
  type Join,
  type Request,
  type Write,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { RecentRequests } from './recent-requests.ts';
import { ConcurrencyLimiter } from './scaling/concurrency-limiter.ts';
import { ServiceLevels } from './service-levels.ts';
import { WriteFence } from './write-fence.ts';

/** The backend of a service: the tiers that it calls, or a cache in front of them. */
export interface Source {
  /** Reads a key. `cause` is the cause of the incoming request. */
  read(key: string, cause: Cause): Task<TierResponse>;
  write(request: Write): Task<TierResponse>;
  /** Called when the service starts. */
  start?(): void;
}

interface Job {
  readonly from: NodeId;
  readonly replyTo: number;
  readonly request: Request;
  readonly arrivedUs: number;
}

/**
 * A service that handles requests by calling other tiers. A request occupies a thread until its
 * response is sent, even while it waits.
 */
export class Service implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #config: TierConfig;
  readonly #source: Source;
  readonly #callers: ReadonlyMap<string, Caller>;
  readonly #rendezvous: Rendezvous;
  readonly #threads: SlotQueue<Job>;
  readonly #requests = new RecentRequests();
  readonly #fence: WriteFence;
  readonly #levels: ServiceLevels | null;
  readonly #poolMarks: ThreadPoolMarks;
  readonly #limiter: RateLimiter | null;
  readonly #concurrency: ConcurrencyLimiter | null;
  readonly #monitor: TiersMonitor | null;

  constructor(
    env: NodeEnv,
    config: TierConfig,
    source: Source,
    callers: ReadonlyMap<string, Caller>,
    rendezvous: Rendezvous,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#fence = new WriteFence(env);
    this.#rendezvous = rendezvous;
    this.#source = source;
    this.#callers = callers;
    this.#config = config;
    const { threads, queue } = config;
    this.#threads = new SlotQueue({ slots: threads === 0 ? Infinity : threads, queue });
    const { levels, limit, adaptiveLimit } = config;
    this.#limiter =
      limit === null
        ? null
        : new RateLimiter({ ...limit, limit: limit.requests }, () => env.monotonicUs());
    this.#concurrency =
      adaptiveLimit === null
        ? null
        : new ConcurrencyLimiter(env, adaptiveLimit, monitor?.scaling ?? null);
    this.#levels = levels === null ? null : new ServiceLevels(env, levels, config.optional);
    this.#poolMarks = new ThreadPoolMarks(env, threads);
    this.#monitor = monitor;
  }

  get role(): string {
    return 'service';
  }

  describe(): unknown {
    const { busy, waiting } = this.#threads;
    const callerStates = [...this.#callers].map(
      ([name, caller]) => [name, caller.describe()] as const,
    );
    const level = this.#levels === null ? {} : { level: this.#levels.level };
    return { busy, waiting, ...level, ...Object.fromEntries(callerStates) };
  }

  onStart(): void {
    this.#source.start?.();
    const manual = this.#config.levels?.manual ?? null;
    if (manual !== null) this.#env.spawn(this.#levels!.operate(manual));
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Join') {
      this.#rendezvous.joined(message as Join, from, replyTo);
      return;
    }
    if (!this.admit(from, message, replyTo) || !this.isNew(from, replyTo)) return;
    const job = { from, replyTo, request: message as Request, arrivedUs: this.#env.monotonicUs() };
    this.#monitor?.arrived(this.#env.id, from, replyTo);
    this.#levels?.recordArrival();
    if (this.#concurrency?.admits(this.#inProgress) === false || this.#limiter?.admit() === false) {
      this.#respond(job, createRejection('limit'));
      return;
    }
    const { key } = job.request;
    if (this.#shouldShed(key)) {
      if (this.#config.levels?.essential?.includes(key) === true)
        this.#monitor?.shed(this.#env.id, key);
      this.#levels?.recordShed();
      this.#respond(job, createRejection('optional'));
      return;
    }
    const admission = this.#threads.arrive(job);
    if (admission === 'begins') this.#env.spawn(this.#thread(job));
    else if (admission === 'refused') {
      this.#poolMarks.recordRejection();
      this.#levels?.recordOverload('thread-pool');
      this.#respond(job, createRejection('threads'));
    }
    this.#reportLoad();
  }

  get #inProgress(): number {
    return this.#threads.busy + this.#threads.waiting;
  }

  #reportLoad(): void {
    this.#monitor?.inProgress(this.#env.id, this.#inProgress);
  }

  /** Returns false for a write that may already have been executed or rejected. */
  protected admit(from: NodeId, message: Message, replyTo: number): boolean {
    return this.#fence.admit(from, message, replyTo);
  }

  /** The network may duplicate a request. */
  protected isNew(from: NodeId, replyTo: number): boolean {
    return this.#requests.isNew(from, replyTo);
  }

  /** Returns whether to shed a request, which frees capacity for the essential ones. */
  #shouldShed(key: string): boolean {
    const { optional, optionalUpTo, levels } = this.#config;
    const isOptional = optional?.includes(key) === true;
    switch (this.#levels?.level ?? 'normal') {
      case 'critical':
      case 'error':
        return !this.isEssential(levels!.essential, key);
      case 'warning':
      case 'notice':
        return isOptional;
      case 'normal':
        return isOptional && this.#inProgress >= optionalUpTo;
    }
  }

  protected isEssential(essential: readonly string[] | null, key: string): boolean {
    return essential?.includes(key) === true;
  }

  onQueueFull(from: NodeId, message: Message, replyTo: number): void {
    if (!this.admit(from, message, replyTo)) return;
    this.#env.reply(from, replyTo, createRejection('server'));
  }

  /** Runs one thread, which handles requests until the queue is empty. */
  *#thread(first: Job): Task {
    for (let job: Job | undefined = first; job !== undefined; job = this.#nextJob()) {
      const { request } = job;
      const response: TierResponse =
        request.type === 'Read'
          ? yield* this.#source.read(request.key, request.cause)
          : yield* this.#source.write(request);
      this.#levels?.recordResponse(response.status === 'ok');
      this.#concurrency?.recordResponse(job.arrivedUs, response, this.#inProgress);
      this.#respond(job, response);
    }
  }

  #nextJob(): Job | undefined {
    const job = this.#threads.next();
    this.#reportLoad();
    return job;
  }

  #respond({ from, replyTo }: Job, response: TierResponse): void {
    this.#monitor?.ended(this.#env.id, from, replyTo);
    this.#env.reply(from, replyTo, response);
  }
}
