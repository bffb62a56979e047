import { fact, renderViolation } from '../../checker/index.ts';
import { LIVENESS } from '../model/property-names.ts';
import type { Attempts, ClientDriver } from '../run/client-driver.ts';
import type { World } from '../run/world.ts';
import { formatDuration } from '../spec/units.ts';
import type { CheckResult } from './check-result.ts';
import { findServiceChecks } from './service-checks.ts';

/** The number of times that the clients are looked at within the bound. It is even. */
const POLLS = 50;
const PROCEDURE = 'bound after heal';

interface Sample {
  readonly operations: Attempts;
  /** Null unless the node is a client of services. */
  readonly requests: (Attempts & { readonly hasFinished: boolean }) | null;
}

/**
 * `stuck`: it was never served, and still failed or waited in the second half of the bound.
 * `open`: it was never served, but it gave up or was only refused, which may be correct.
 */
type State = 'served' | 'idle' | 'stuck' | 'open';

/**
 * Checks a stated liveness bound where no final reads can be generated. It watches the operations
 * that the clients record after the heal, or else their HTTP requests.
 */
export class ClientProgress {
  readonly #world: World;
  readonly #boundUs: number;
  readonly #healUs: number;
  /** The start of the current bound. */
  #startUs: number;
  readonly #then: () => void;
  readonly #clients: readonly ClientDriver[];
  readonly #atHeal: readonly Sample[];
  #halfway: readonly Sample[] | null = null;
  #states: readonly State[] = [];
  /** The time from the heal to the decision, or null while there is none. */
  #decidedAfterUs: number | null = null;

  /** @param then Called once there is nothing more to wait for, unless a client is stuck. */
  constructor(world: World, boundUs: number, then: () => void) {
    this.#world = world;
    this.#boundUs = boundUs;
    this.#healUs = this.#startUs = world.simulation.nowUs;
    this.#then = then;
    this.#clients = world.recorders.filter((client) => {
      const { operations, requests } = this.#sample(client);
      return (
        requests !== null ||
        hasTried(operations, { served: 0, refused: 0, failed: 0, isWaiting: false })
      );
    });
    this.#atHeal = this.#clients.map((client) => this.#sample(client));
    this.#poll(0);
  }

  #sample({ attempts, host }: ClientDriver): Sample {
    const services = findServiceChecks(this.#world.scenario);
    return { operations: attempts, requests: services?.countAttempts?.(host) ?? null };
  }

  #poll(step: number): void {
    if (this.#decidedAfterUs !== null) return;
    const samples = this.#clients.map((client) => this.#sample(client));
    if (step === POLLS / 2) this.#halfway = samples;
    this.#states = samples.map((sample, index) => this.#classify(sample, index, step === POLLS));
    const isDone = (state: State, index: number): boolean =>
      state === 'served' || (step > 0 && samples[index]!.requests?.hasFinished === true);
    const { simulation } = this.#world;
    if (step < POLLS && !this.#states.every(isDone)) {
      const startUs = this.#startUs;
      const nextUs = startUs + Math.floor(((step + 1) * this.#boundUs) / POLLS);
      simulation.control(nextUs, 'clients not served', () => {
        if (startUs === this.#startUs) this.#poll(step + 1);
      });
      return;
    }
    this.#decidedAfterUs = simulation.nowUs - this.#healUs;
    if (this.#states.includes('stuck')) return;
    this.#world.stopWorkload();
    this.#then();
  }

  /** Gives the stuck clients another bound. */
  watchAgain(): void {
    if (!this.#states.includes('stuck')) return;
    this.#startUs = this.#world.simulation.nowUs;
    this.#decidedAfterUs = null;
    this.#poll(0);
  }

  /** Call this when the bound expires. */
  expire(): void {
    this.#poll(POLLS);
  }

  #classify(now: Sample, index: number, hasExpired: boolean): State {
    if (this.#states[index] === 'served') return 'served';
    const atHeal = this.#atHeal[index]!;
    const sources = (['operations', 'requests'] as const).filter(
      (source) => now[source] !== null && hasTried(now[source], atHeal[source]!),
    );
    // A response to one request does not show that the recorded operation behind it succeeded.
    const [decisive] = sources;
    if (decisive === undefined) return 'idle';
    if (now[decisive]!.served > atHeal[decisive]!.served) return 'served';
    if (!hasExpired || now.requests?.hasFinished === true) return 'open';
    const halfway = this.#halfway?.[index] ?? atHeal;
    return sources.some((source) => isFailing(now[source]!, halfway[source]!)) ? 'stuck' : 'open';
  }

  get isDecided(): boolean {
    return this.#decidedAfterUs !== null;
  }

  /** Returns null if no client did anything, and the bound applies to other work instead. */
  check(): CheckResult | null {
    const list = (state: State): string[] =>
      this.#clients
        .filter((_, index) => this.#states[index] === state)
        .map(({ host }) => host.name);
    const [stuck, open, served, idle] = [list('stuck'), list('open'), list('served'), list('idle')];
    const bound = formatDuration(this.#boundUs);
    if (stuck.length > 0) {
      const message = fact`no request of ${stuck} succeeded within ${bound} after all faults were healed`;
      return {
        verdict: 'violated',
        ...renderViolation({ kind: LIVENESS, ...message }),
        nodes: stuck,
        procedure: PROCEDURE,
      };
    }
    if (open.length === 0 && served.length > 0) {
      const others = idle.length === 0 ? '' : `; ${idle.join(', ')} sent nothing more`;
      const sentence = `every active client was served within ${formatDuration(this.#decidedAfterUs!)} of the heal (bound ${bound})${others}`;
      return { verdict: 'holds', sentence, procedure: PROCEDURE };
    }
    if (open.length === 0 && this.#world.scenario.subject.hasEventualChecks(this.#world.monitor))
      return null;
    const cause =
      open.length === 0
        ? 'no client sent an HTTP request or recorded an operation after the faults ended'
        : `${open.join(', ')} stopped trying, or got only refusals, after the faults ended`;
    return {
      verdict: 'vacuous',
      sentence: `the liveness bound of ${bound} was not checked: ${cause}.`,
      because: [
        'Let the clients continue after `duration` with requests that can succeed, or remove `liveness`.',
      ],
    };
  }
}

const countEnded = ({ served, refused, failed }: Attempts): number => served + refused + failed;

const hasTried = (now: Attempts, earlier: Attempts): boolean =>
  now.isWaiting || countEnded(now) > countEnded(earlier);

const isFailing = (now: Attempts, earlier: Attempts): boolean =>
  now.failed > earlier.failed ||
  (now.isWaiting && earlier.isWaiting && countEnded(now) === countEnded(earlier));
