// Not opossum or cockatiel: they use the real clock, and this class takes a simulated one.
import { callWindow, type CallCounts, type CallWindow, type WindowOptions } from './call-window.ts';

/** When a `CircuitBreaker` opens, and how it recovers. */
export interface CircuitBreakerOptions {
  readonly window: WindowOptions;
  /** With fewer calls in the window it stays closed. */
  readonly minCalls: number;
  /** It opens when at least this share of the calls failed, in percent; with `above`, when more did. */
  readonly failurePercent: number;
  readonly above: boolean;
  /** A call that took longer is slow. */
  readonly slowUs: number;
  /** It also opens when at least this share was slow. */
  readonly slowPercent: number;
  /** How long it stays open before it lets calls through to see how things are. */
  readonly openUs: number;
  /** How many calls that are. */
  readonly probes: number;
}

/** The state of a `CircuitBreaker`. */
export type BreakerState = 'closed' | 'open' | 'half-open';

/** Permission from a `CircuitBreaker` to make one call. Pass it to `end()` with the outcome. */
export interface Permit {
  /** How often the state had changed: what a call from before says is about another time. */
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
  /** Of the half-open state: calls that were let through. */
  #probing = 0;

  constructor(options: CircuitBreakerOptions, nowUs: () => number) {
    this.options = options;
    this.#nowUs = nowUs;
    this.#window = callWindow(options.window);
  }

  /** Null: the call must not be made. */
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

  /** `ignored`: it says nothing of the one who was called, as when the caller gave up. */
  end(permit: Permit, went: 'well' | 'wrong' | 'ignored'): void {
    if (!this.isOfNow(permit)) return;
    if (went === 'ignored') {
      // Somebody else may probe in its place.
      if (this.state === 'half-open') this.#probing -= 1;
      return;
    }
    const nowUs = this.#nowUs();
    this.#window.add(nowUs, went === 'wrong', nowUs - permit.startUs > this.options.slowUs);
    const counts = this.#window.counts(nowUs);
    if (this.state === 'closed') {
      if (this.isEnough(counts) && this.isBad(counts)) this.#become('open');
    } else if (counts.calls >= this.options.probes)
      this.#become(this.isBad(counts) ? 'open' : 'closed');
  }

  protected mayProbe(probing: number): boolean {
    return probing < this.options.probes;
  }

  /** What a call from before the last change of state says is about another time. */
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
    this.#window = callWindow(state === 'half-open' ? { kind: 'calls', calls: probes } : window);
  }
}
