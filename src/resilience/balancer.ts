import type { RandomStream } from '../sim/index.ts';
import { OutlierEjection, type EjectionOptions } from './outlier-ejection.ts';

/** `two-choices` picks the less loaded of two random servers, like Envoy's LEAST_REQUEST. */
export const BALANCER_POLICIES = [
  'round-robin',
  'random',
  'least-requests',
  'two-choices',
] as const;
/** The algorithm that a `Balancer` uses to choose a server. */
export type BalancerPolicy = (typeof BALANCER_POLICIES)[number];

/** The selection policy and the outlier ejection of a `Balancer`. */
export interface BalancerOptions {
  readonly policy: BalancerPolicy;
  /** The outlier ejection settings. With null, a failing server keeps receiving requests. */
  readonly ejection: EjectionOptions | null;
}

/**
 * Distributes requests over equivalent servers. It knows only the requests and responses of its own
 * caller.
 */
export class Balancer {
  /** The number of requests in progress on each server. */
  readonly active: number[];
  readonly #policy: BalancerPolicy;
  readonly #ejection: OutlierEjection | null;
  readonly #stream: RandomStream;
  readonly #all: readonly number[];
  #requestCount = 0;

  constructor(
    servers: number,
    { policy, ejection }: BalancerOptions,
    stream: RandomStream,
    nowUs: () => number,
  ) {
    this.active = new Array<number>(servers).fill(0);
    this.#all = this.active.map((_, server) => server);
    this.#policy = policy;
    this.#stream = stream;
    this.#ejection = ejection === null ? null : new OutlierEjection(servers, ejection, nowUs);
  }

  /** Whether requests must fail because every server is ejected, as in nginx. */
  rejectsRequests(): boolean {
    return this.#ejection?.rejectsRequests() ?? false;
  }

  /** Chooses the server for a request and counts it as in progress until `end()` is called. */
  begin(): number {
    const server = this.#choose(this.#pool());
    this.active[server]! += 1;
    this.#ejection?.chosen(server);
    return server;
  }

  /** @param hasResponded Whether a failure was an error response, which nginx does not count. */
  end(server: number, wentWell: boolean, hasResponded = false): void {
    this.active[server]! -= 1;
    this.#ejection?.called(server, wentWell, hasResponded);
  }

  /** Returns the servers that are not ejected, or all servers if all are ejected. */
  #pool(): readonly number[] {
    const ejection = this.#ejection;
    if (ejection === null) return this.#all;
    const healthy = this.#all.filter((server) => !ejection.isOut(server));
    return healthy.length === 0 ? this.#all : healthy;
  }

  #choose(pool: readonly number[]): number {
    if (pool.length === 1) return pool[0]!;
    switch (this.#policy) {
      case 'round-robin':
        this.#requestCount += 1;
        return pool[(this.#requestCount - 1) % pool.length]!;
      case 'random':
        return this.#stream.pick(pool);
      case 'least-requests':
        return pool.reduce((best, one) => this.#lessLoaded(best, one));
      case 'two-choices': {
        const first = this.#stream.below(pool.length);
        // Choose a second server that differs from the first.
        const second = (first + 1 + this.#stream.below(pool.length - 1)) % pool.length;
        return this.#lessLoaded(pool[first]!, pool[second]!);
      }
    }
  }

  #lessLoaded(one: number, other: number): number {
    return this.active[other]! < this.active[one]! ? other : one;
  }
}
