import { Balancer } from '../../resilience/balancer.ts';
import { BREAKER_PRESETS } from '../../resilience/breaker-presets.ts';
import { CircuitBreaker, type Permit } from '../../resilience/circuit-breaker.ts';
import { EJECTION_PRESETS } from '../../resilience/outlier-ejection.ts';
import { Retry } from '../../resilience/retry.ts';
import type { CallResult, NodeEnv, NodeId, Task } from '../../sim/engine/env.ts';
import { andThen } from '../kit/and-then.ts';
import type { CallConfig } from './config.ts';
import type { Meetings } from './meetings.ts';
import { answerIn, refused, type Answer, type Request } from './messages.ts';
import type { TiersMonitor } from './monitor.ts';

/** The tier that a {@link Caller} sends requests to. */
export interface Target {
  readonly name: string;
  readonly servers: readonly NodeId[];
  /**
   * For a sharded tier, returns the index of a key's server. Null if any server can handle any key.
   */
  readonly placeOf: ((key: string) => number) | null;
}

/** The delay before retrying a request for a key that has moved. */
const MOVING_US = 5_000;

/**
 * Calls one downstream tier, with retries, a circuit breaker, a bulkhead, load balancing and
 * hedging.
 */
export class Caller {
  readonly #env: NodeEnv;
  readonly #target: Target;
  readonly #config: CallConfig;
  readonly #meetings: Meetings;
  readonly #monitor: TiersMonitor | null;
  readonly #breaker: CircuitBreaker | null;
  readonly #balancer: Balancer;
  readonly #retry: Retry;
  #active = 0;

  constructor(
    env: NodeEnv,
    target: Target,
    config: CallConfig,
    meetings: Meetings,
    monitor: TiersMonitor | null,
  ) {
    const nowUs = (): number => env.monotonicUs();
    const { breaker, balancer, ejection, attempts, pauseUs, retryBudget } = config;
    this.#env = env;
    this.#target = target;
    this.#config = config;
    this.#meetings = meetings;
    this.#monitor = monitor;
    this.#breaker = breaker === 'none' ? null : new CircuitBreaker(BREAKER_PRESETS[breaker], nowUs);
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

  *ask(first: Request): Task<Answer> {
    this.#retry.called();
    let request = first;
    let mayHaveHappened = false;
    for (let failed = 1; ; failed += 1) {
      const answer = yield* this.#attempt(request);
      if (answer.status === 'ok') return answer;
      mayHaveHappened ||= answer.status === 'unknown';
      const pauseUs = this.#retry.pauseUs(failed);
      if (pauseUs === null) return mayHaveHappened ? { ...answer, status: 'unknown' } : answer;
      yield* this.#env.sleep(pauseUs);
      request = this.#again(request);
    }
  }

  /** Returns the request for a retry or a hedge, which counts as a separate cause of a read. */
  #again(request: Request): Request {
    this.#monitor?.retried();
    return request.type === 'Read' ? { ...request, cause: 'retry' } : request;
  }

  /**
   * Skips the guards if none is configured, because every extra `yield*` adds a step to each
   * response.
   */
  #attempt(request: Request): Task<Answer> {
    const breaker = this.#breaker;
    return breaker === null && this.#config.atATime === 0
      ? this.#ask(request)
      : this.#guarded(request, breaker);
  }

  *#guarded(request: Request, breaker: CircuitBreaker | null): Task<Answer> {
    const { atATime } = this.#config;
    if (atATime > 0 && this.#active >= atATime) return refused('bulkhead');
    const permit = breaker?.begin() ?? null;
    if (breaker !== null && permit === null) return refused('breaker');
    this.#active += 1;
    const answer = yield* this.#ask(request);
    this.#active -= 1;
    if (permit !== null) this.#tell(breaker!, permit, answer.status === 'ok');
    return answer;
  }

  #ask(request: Request): Task<Answer> {
    if (request.type === 'Read') {
      if (this.#config.everyone) return this.#askAll(request);
      if (this.#config.hedgeAfterUs > 0) return this.#hedged(request);
    }
    return this.#askOne(request);
  }

  #askOne(request: Request): Task<Answer> {
    const { placeOf } = this.#target;
    return placeOf === null ? this.#askAny(request) : this.#askPlace(request, placeOf);
  }

  *#askAny(request: Request): Task<Answer> {
    const server = this.#balancer.begin();
    const result = yield* this.#call(server, request);
    const answer = answerIn(result);
    this.#balancer.end(server, answer.status === 'ok');
    return answer;
  }

  /** Calls the key's shard, and retries if the key has moved. */
  *#askPlace(first: Request, placeOf: (key: string) => number): Task<Answer> {
    let request = first;
    for (;;) {
      const result = yield* this.#call(placeOf(request.key), request);
      const answer = answerIn(result);
      if (answer.reason !== 'moved') return answer;
      yield* this.#env.sleep(MOVING_US);
      request = this.#again(request);
    }
  }

  #call(server: number, request: Request): Task<CallResult<Answer>> {
    return this.#env.call<Answer>(this.#target.servers[server]!, request, this.#config.timeoutUs);
  }

  *#askServer(server: number, request: Request): Task<Answer> {
    const result = yield* this.#call(server, request);
    return answerIn(result);
  }

  /**
   * Fans out to all servers. Each has part of the result, so the slowest determines the latency.
   */
  *#askAll(request: Request): Task<Answer> {
    const { servers } = this.#target;
    const meeting = this.#meetings.begin();
    /* eslint-disable snapshots/no-closure-state -- only suspended tasks change these */
    let left = servers.length;
    let whole: Answer | null = null;
    /* eslint-enable snapshots/no-closure-state */
    const answered = (part: Answer): void => {
      if (whole === null || part.status !== 'ok') whole = part;
      left -= 1;
      if (left === 0) this.#meetings.end(meeting, whole);
    };
    for (let server = 0; server < servers.length; server += 1) {
      const asked = server === 0 ? request : this.#again(request);
      this.#env.spawn(andThen(this.#partOf(server, asked), answered));
    }
    return yield* this.#meetings.answerOf(meeting);
  }

  *#partOf(server: number, request: Request): Task<Answer> {
    const { servers } = this.#target;
    const next = (server + 1) % servers.length;
    return this.#config.hedgeAfterUs === 0
      ? yield* this.#askServer(server, request)
      : yield* this.#first(
          () => this.#askServer(server, request),
          () => this.#askServer(next, this.#again(request)),
        );
  }

  #hedged(request: Request): Task<Answer> {
    return this.#first(
      () => this.#askOne(request),
      () => this.#askOne(this.#again(request)),
    );
  }

  /**
   * Sends a hedged request: `later` starts if `now` is slow, and the first success wins (Dean and
   * Barroso 2013).
   */
  *#first(now: () => Task<Answer>, later: () => Task<Answer>): Task<Answer> {
    const meeting = this.#meetings.begin();
    /* eslint-disable snapshots/no-closure-state -- only suspended tasks change these */
    let asked = 1;
    let isOver = false;
    /* eslint-enable snapshots/no-closure-state */
    const answered = (answer: Answer): void => {
      asked -= 1;
      if (isOver || (answer.status !== 'ok' && asked > 0)) return;
      isOver = true;
      this.#meetings.end(meeting, answer);
    };
    const isWanted = (): boolean => {
      if (!isOver) asked += 1;
      return !isOver;
    };
    this.#env.spawn(andThen(now(), answered));
    this.#env.spawn(this.#hedge(isWanted, later, answered));
    return yield* this.#meetings.answerOf(meeting);
  }

  *#hedge(
    isWanted: () => boolean,
    ask: () => Task<Answer>,
    answered: (answer: Answer) => void,
  ): Task {
    yield* this.#env.sleep(this.#config.hedgeAfterUs);
    if (isWanted()) answered(yield* ask());
  }

  #tell(breaker: CircuitBreaker, permit: Permit, wentWell: boolean): void {
    const before = breaker.state;
    breaker.end(permit, wentWell ? 'well' : 'wrong');
    if (breaker.state === before) return;
    this.#env.mark(`breaker-${breaker.state}`, { to: this.#target.name });
    if (breaker.state === 'open') this.#monitor?.breakerOpened();
  }
}
