// Overview: Building blocks that protect a caller and its dependencies under load: circuit
// breakers, retries, rate limiters, load balancers, caches, sharding and degradation. Each is a
// plain class that takes its clock and its random stream as arguments, so it is deterministic in a
// simulation. The presets hold the defaults of well-known libraries, and `preset-notes.ts` records
// their sources. `protocol: tiers` and the gateway for services use these classes.

// Not opossum or cockatiel: they use the real clock, and this class takes a simulated one.
import {
  createCallWindow,
  type CallCounts,
  type CallWindow,
  type WindowOptions,
} from './call-window.ts';

/** The thresholds at which a `CircuitBreaker` opens, and the way it recovers. */
export interface CircuitBreakerOptions {
  readonly window: WindowOptions;
  /** The breaker stays closed while the window has fewer calls than this. */
  readonly minCalls: number;
  /**
   * The breaker opens when at least this percentage of calls failed, or more than that if `above`
   * is set.
   */
  readonly failurePercent: number;
  readonly above: boolean;
  /** A call that takes longer than this counts as slow. */
  readonly slowUs: number;
  /** The breaker also opens when at least this percentage of calls was slow. */
  readonly slowPercent: number;
  /** The time for which the breaker stays open before it becomes half-open. */
  readonly openUs: number;
  /** The number of probe calls in the half-open state. */
  readonly probes: number;
}

/** The state of a `CircuitBreaker`. */
export type BreakerState = 'closed' | 'open' | 'half-open';

/** Permission from a `CircuitBreaker` to make one call. Pass it to `end()` with the outcome. */
export interface Permit {
  /**
   * The breaker's count of state changes when the call began. Results from an earlier state are
   * ignored.
   */
  readonly changes: number;
  readonly startUs: number;
}

/**
 * Rejects calls to a failing dependency, so that callers fail fast. While closed, it admits all
 * calls and counts failures. While open, it rejects all calls. While half-open, it admits a few
 * probes, which decide the next state.
 *
 * @example
 * const breaker = new CircuitBreaker(BREAKER_PRESETS.resilience4j, () => env.monotonicUs());
 * const permit = breaker.begin();
 * if (permit !== null) {
 *   const reply = await env.callAsync(database, { type: 'read' }, 1_000_000);
 *   breaker.end(permit, reply.ok ? 'well' : 'wrong');
 * }
 */
export class CircuitBreaker {
  state: BreakerState = 'closed';
  protected readonly options: CircuitBreakerOptions;
  readonly #nowUs: () => number;
  #window: CallWindow;
  #changes = 0;
  #openedUs = 0;
  /** The number of probes admitted in the half-open state. */
  #probing = 0;

  constructor(options: CircuitBreakerOptions, nowUs: () => number) {
    this.options = options;
    this.#nowUs = nowUs;
    this.#window = createCallWindow(options.window);
  }

  /** Returns a permit for one call, or null if the call must be rejected. */
  begin(): Permit | null {
    const { openUs } = this.options;
    const startUs = this.#nowUs();
    if (this.state === 'open' && startUs - this.#openedUs >= openUs) this.#become('half-open');
    if (this.state === 'open') return null;
    if (this.state === 'half-open') {
      if (!this.mayProbe(this.#probing)) return null;
      this.#probing += 1;
    }
    return { changes: this.#changes, startUs };
  }

  /**
   * Records a call's outcome: `well` for a success, `wrong` for a failure, or `ignored` if it says
   * nothing about the dependency, for example because the caller canceled.
   */
  end(permit: Permit, outcome: 'well' | 'wrong' | 'ignored'): void {
    if (!this.isOfNow(permit)) return;
    if (outcome === 'ignored') {
      // Free the slot for another probe.
      if (this.state === 'half-open') this.#probing -= 1;
      return;
    }
    const nowUs = this.#nowUs();
    this.#window.add(nowUs, outcome === 'wrong', nowUs - permit.startUs > this.options.slowUs);
    const counts = this.#window.counts(nowUs);
    if (this.state === 'closed') {
      if (this.isEnough(counts) && this.isBad(counts)) this.#become('open');
    } else if (counts.calls >= this.options.probes)
      this.#become(this.isBad(counts) ? 'open' : 'closed');
  }

  protected mayProbe(probing: number): boolean {
    return probing < this.options.probes;
  }

  /** Returns whether the call began in the current state. Older results are ignored. */
  protected isOfNow({ changes }: Permit): boolean {
    return changes === this.#changes;
  }

  protected isEnough({ calls }: CallCounts): boolean {
    return calls >= this.options.minCalls;
  }

  protected isBad({ calls, failed, slow }: CallCounts): boolean {
    const { failurePercent, above, slowPercent } = this.options;
    const percent = (100 * failed) / calls;
    return (
      (above ? percent > failurePercent : percent >= failurePercent) ||
      (100 * slow) / calls >= slowPercent
    );
  }

  #become(state: BreakerState): void {
    this.state = state;
    this.#changes += 1;
    this.#probing = 0;
    if (state === 'open') this.#openedUs = this.#nowUs();
    const { window, probes } = this.options;
    this.#window = createCallWindow(
      state === 'half-open' ? { kind: 'calls', calls: probes } : window,
    );
  }
}
