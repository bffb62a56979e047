import { fact, markSummary } from '../../util/index.ts';
import {
  Balancer,
  BREAKER_PRESETS,
  CircuitBreaker,
  EJECTION_PRESETS,
  Retry,
  type CallCounts,
  type CircuitBreakerOptions,
  type Permit,
} from '../../resilience/index.ts';
import type { CallResult, NodeEnv, NodeId, Task } from '../../sim/index.ts';
import { andThen } from '../kit/and-then.ts';
import type { CallConfig } from './call-config.ts';
import { TierHealthMarks } from './health-marks.ts';
import type { Rendezvous } from './rendezvous.ts';
import {
  getResponse,
  createRejection,
  type TierResponse,
  type Read,
  type Request,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { FencedCaller } from './write-fence.ts';

/** A circuit breaker that emits the marks `breaker-open` and `breaker-closed`. */
class MarkedBreaker extends CircuitBreaker {
  readonly #env: NodeEnv;
  /** The name of the called tier. */
  readonly #to: string;
  readonly #monitor: TiersMonitor | null;
  /** The counts behind the last decision. A change of state clears the breaker's own window. */
  #calls = 0;
  #failed = 0;

  constructor(
    env: NodeEnv,
    to: string,
    options: CircuitBreakerOptions,
    monitor: TiersMonitor | null,
  ) {
    super(options, () => env.monotonicUs());
    this.#env = env;
    this.#to = to;
    this.#monitor = monitor;
  }

  override end(permit: Permit, outcome: 'well' | 'wrong' | 'ignored'): void {
    const before = this.state;
    super.end(permit, outcome);
    if (this.state === before) return;
    const isOpen = this.state === 'open';
    const count = isOpen ? this.#failed : this.#calls - this.#failed;
    const isTrial = before === 'half-open';
    const single = isTrial ? fact`the trial call` : fact`a call`;
    const several = isTrial
      ? fact`${count} of ${this.#calls} trial calls`
      : fact`${count} of ${this.#calls} calls`;
    const calls = this.#calls === 1 ? single : several;
    const summary = isOpen
      ? fact`circuit breaker for ${this.#to} opened: ${fact`${calls} failed`}`
      : fact`circuit breaker for ${this.#to} closed: ${fact`${calls} succeeded`}`;
    this.#env.mark(`breaker-${this.state}`, markSummary({ to: this.#to }, summary));
    if (isOpen) this.#monitor?.breakerOpened();
  }

  protected override isBad(counts: CallCounts): boolean {
    this.#calls = counts.calls;
    this.#failed = counts.failed;
    return super.isBad(counts);
  }
}

/** The tier that a {@link Caller} sends requests to. */
export interface Target {
  readonly name: string;
  readonly servers: readonly NodeId[];
  /**
   * For a sharded tier, returns the index of a key's server. Null if any server can handle any key.
   */
  readonly findShard: ((key: string) => number) | null;
}

/** The delay before retrying a request for a key that has moved. */
const MOVED_RETRY_US = 5_000;

/**
 * Calls one downstream tier, with retries, a circuit breaker, a bulkhead, load balancing and
 * hedging.
 */
export class Caller {
  readonly #env: NodeEnv;
  readonly #target: Target;
  readonly #config: CallConfig;
  readonly #rendezvous: Rendezvous;
  readonly #monitor: TiersMonitor | null;
  readonly #breaker: CircuitBreaker | null;
  readonly #health: TierHealthMarks;
  readonly #balancer: Balancer;
  readonly #retry: Retry;
  readonly #fencedCaller: FencedCaller;
  #active = 0;

  constructor(
    env: NodeEnv,
    target: Target,
    config: CallConfig,
    rendezvous: Rendezvous,
    monitor: TiersMonitor | null,
  ) {
    const nowUs = (): number => env.monotonicUs();
    const { breaker, balancer, ejection, attempts, pauseUs, retryBudget } = config;
    this.#env = env;
    this.#fencedCaller = new FencedCaller(env);
    this.#target = target;
    this.#config = config;
    this.#rendezvous = rendezvous;
    this.#monitor = monitor;
    this.#breaker =
      breaker === 'none'
        ? null
        : new MarkedBreaker(env, target.name, BREAKER_PRESETS[breaker], monitor);
    this.#health = new TierHealthMarks(env, target.name);
    this.#balancer = new Balancer(
      target.servers.length,
      { policy: balancer, ejection: ejection === 'none' ? null : EJECTION_PRESETS[ejection] },
      env.random(`balancer ${target.name}`),
      nowUs,
    );
    this.#retry = new Retry(
      {
        attempts,
        pauseUs,
        doubles: true,
        jitter: true,
        budgetPercent: retryBudget === 0 ? Infinity : retryBudget,
      },
      env.random(`retry ${target.name}`),
    );
  }

  describe(): unknown {
    return { active: this.#active, breaker: this.#breaker?.state ?? 'none' };
  }

  *call(first: Request): Task<TierResponse> {
    this.#retry.called();
    let request = first;
    let mayHaveHappened = false;
    for (let failed = 1; ; failed += 1) {
      const response = yield* this.#attempt(request);
      this.#health.record(response);
      if (response.status === 'ok') return response;
      mayHaveHappened ||= response.status === 'unknown';
      const pauseUs = this.#retry.pauseUs(failed);
      if (pauseUs === null) return mayHaveHappened ? { ...response, status: 'unknown' } : response;
      yield* this.#env.sleep(pauseUs);
      request = this.#repeat(request);
    }
  }

  /** Returns the request for a retry or a hedge, which counts as a separate cause of a read. */
  #repeat(request: Request): Request {
    this.#monitor?.retried();
    return request.type === 'Read' ? { ...request, cause: 'retry' } : request;
  }

  /**
   * Skips the guards if none is configured, because every extra `yield*` adds a step to each
   * response.
   */
  #attempt(request: Request): Task<TierResponse> {
    const breaker = this.#breaker;
    return breaker === null && this.#config.maxConcurrency === 0
      ? this.#dispatch(request)
      : this.#guarded(request, breaker);
  }

  *#guarded(request: Request, breaker: CircuitBreaker | null): Task<TierResponse> {
    const { maxConcurrency } = this.#config;
    if (maxConcurrency > 0 && this.#active >= maxConcurrency) return createRejection('bulkhead');
    const permit = breaker?.begin() ?? null;
    if (breaker !== null && permit === null) return createRejection('breaker');
    this.#active += 1;
    const response = yield* this.#dispatch(request);
    this.#active -= 1;
    if (permit !== null) breaker!.end(permit, response.status === 'ok' ? 'well' : 'wrong');
    return response;
  }

  #dispatch(request: Request): Task<TierResponse> {
    if (request.type === 'Read') {
      if (this.#config.everyone) return this.#callAll(request);
      if (this.#config.hedgeAfterUs > 0) return this.#hedged(request);
    }
    return this.#callOne(request);
  }

  #callOne(request: Request): Task<TierResponse> {
    const { findShard } = this.#target;
    return findShard === null ? this.#callAny(request) : this.#callShard(request, findShard);
  }

  *#callAny(request: Request): Task<TierResponse> {
    if (this.#balancer.rejectsRequests()) return createRejection('server');
    const server = this.#balancer.begin();
    const result = yield* this.#call(server, request);
    const response = getResponse(result);
    this.#balancer.end(server, response.status === 'ok', result.ok);
    return response;
  }

  /** Calls the key's shard, and retries if the key has moved. */
  *#callShard(first: Request, findShard: (key: string) => number): Task<TierResponse> {
    let request = first;
    for (;;) {
      const result = yield* this.#call(findShard(request.key), request);
      const response = getResponse(result);
      if (response.reason !== 'moved') return response;
      yield* this.#env.sleep(MOVED_RETRY_US);
      request = this.#repeat(request);
    }
  }

  #call(server: number, request: Request): Task<CallResult<TierResponse>> {
    return this.#fencedCaller.call(this.#target.servers[server]!, request, this.#config.timeoutUs);
  }

  *#callServer(server: number, request: Request): Task<TierResponse> {
    const result = yield* this.#call(server, request);
    return getResponse(result);
  }

  /**
   * Fans out to all servers. Each has part of the result, so the slowest determines the latency.
   */
  *#callAll(request: Read): Task<TierResponse> {
    const { servers } = this.#target;
    const owner = this.findOwner(request.key);
    const rendezvousId = this.#rendezvous.begin();
    /* eslint-disable snapshots/no-closure-state -- only suspended tasks change these */
    let left = servers.length;
    let whole: TierResponse | null = null;
    /* eslint-enable snapshots/no-closure-state */
    const onResponse = (part: TierResponse, server: number): void => {
      if (whole === null || part.status !== 'ok' || (server === owner && whole.status === 'ok'))
        whole = part;
      left -= 1;
      if (left === 0) this.#rendezvous.end(rendezvousId, whole);
    };
    for (let server = 0; server < servers.length; server += 1) {
      const own: Read =
        (owner ?? server) === server ? request : { ...request, isForOtherShard: true };
      const outstanding = server === 0 ? own : this.#repeat(own);
      this.#env.spawn(
        andThen(this.#callPart(server, outstanding), (part) => {
          onResponse(part, server);
        }),
      );
    }
    return yield* this.#rendezvous.waitFor(rendezvousId);
  }

  /** Among shards, only the key's own has its value. Returns null if every server has it. */
  protected findOwner(key: string): number | null {
    return this.#target.findShard?.(key) ?? null;
  }

  /** A hedge needs a server with the same data. A shard has no copy, so it is asked again. */
  protected findHedgeServer(server: number, { servers, findShard }: Target): number {
    return findShard === null ? (server + 1) % servers.length : server;
  }

  *#callPart(server: number, request: Request): Task<TierResponse> {
    const next = this.findHedgeServer(server, this.#target);
    return this.#config.hedgeAfterUs === 0
      ? yield* this.#callServer(server, request)
      : yield* this.#race(
          () => this.#callServer(server, request),
          () => this.#callServer(next, this.#repeat(request)),
        );
  }

  #hedged(request: Request): Task<TierResponse> {
    return this.#race(
      () => this.#callOne(request),
      () => this.#callOne(this.#repeat(request)),
    );
  }

  /**
   * Sends a hedged request: `later` starts if `now` is slow, and the first success wins (Dean and
   * Barroso 2013).
   */
  *#race(now: () => Task<TierResponse>, later: () => Task<TierResponse>): Task<TierResponse> {
    const rendezvousId = this.#rendezvous.begin();
    /* eslint-disable snapshots/no-closure-state -- only suspended tasks change these */
    let outstanding = 1;
    let isOver = false;
    /* eslint-enable snapshots/no-closure-state */
    const onResponse = (response: TierResponse): void => {
      outstanding -= 1;
      if (isOver || (response.status !== 'ok' && outstanding > 0)) return;
      isOver = true;
      this.#rendezvous.end(rendezvousId, response);
    };
    const isWanted = (): boolean => {
      if (!isOver) outstanding += 1;
      return !isOver;
    };
    this.#env.spawn(andThen(now(), onResponse));
    this.#env.spawn(this.#hedge(isWanted, later, onResponse));
    return yield* this.#rendezvous.waitFor(rendezvousId);
  }

  *#hedge(
    isWanted: () => boolean,
    send: () => Task<TierResponse>,
    onResponse: (response: TierResponse) => void,
  ): Task {
    yield* this.#env.sleep(this.#config.hedgeAfterUs);
    if (isWanted()) onResponse(yield* send());
  }
}
