import {
  Arrivals,
  Balancer,
  BloomFilter,
  Cache,
  HashRing,
  Popularity,
  type BalancerPolicy,
} from '../../resilience/index.ts';
import { writeDuration } from '../../scenario/index.ts';
import { RandomStream, type Message, type NodeEnv, type NodeProgram } from '../../sim/index.ts';
import type { TheoryCheck } from './theory-check.ts';
import { simulate } from '../../services/index.ts';

const SERVERS = 200;
const REQUESTS = 60_000;
/** The first requests are ignored, because all servers start idle. */
const WARM_UP = 20_000;
const SERVICE = { exponential: { mean: '1ms' } };
/** This loads 200 servers to 70%, at 1,000 requests per second each. */
const PER_SECOND = 140_000;
const DURATION_US = 500_000;

interface TimedRequest extends Message {
  readonly sentUs: number;
}

/** Balances requests over all other nodes and records each response time. */
class BalancerNode implements NodeProgram {
  readonly #tookUs: number[];
  readonly #env: NodeEnv;
  readonly #balancer: Balancer;
  readonly #arrivals: Arrivals;

  constructor(env: NodeEnv, policy: BalancerPolicy, tookUs: number[]) {
    this.#env = env;
    this.#tookUs = tookUs;
    const nowUs = (): number => env.wallUs();
    this.#balancer = new Balancer(SERVERS, { policy, ejection: null }, env.random('pick'), nowUs);
    const steps = [{ fromUs: 0, perSecond: PER_SECOND }];
    const plan = { kind: 'rate', steps, spacing: 'random', burst: 1 } as const;
    this.#arrivals = new Arrivals(plan, env.random('arrivals'));
  }

  onStart(): void {
    this.#env.setTimer('next', Math.max(0, this.#arrivals.nextUs() - this.#env.monotonicUs()));
  }

  onTimer(): void {
    const server = this.#balancer.begin();
    this.#env.send<TimedRequest>(server + 1, { type: 'Ask', sentUs: this.#env.monotonicUs() });
    this.onStart();
  }

  onMessage(from: number, message: Message): void {
    this.#balancer.end(from - 1, true);
    this.#tookUs.push(this.#env.monotonicUs() - (message as TimedRequest).sentUs);
  }
}

/** Echoes each request after its service time. */
class EchoNode implements NodeProgram {
  readonly #env: NodeEnv;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  onMessage(from: number, message: Message): void {
    this.#env.send(from, message);
  }
}

const measureMeanMs =
  (policy: BalancerPolicy) =>
  (seed: string): number => {
    const tookUs: number[] = [];
    const workers = Array.from({ length: SERVERS }, (_, index) => `worker${index}`);
    const build = (env: NodeEnv): NodeProgram => new EchoNode(env);
    simulate({
      seed,
      nodes: {
        front: (env) => new BalancerNode(env, policy, tookUs),
        ...Object.fromEntries(workers.map((name) => [name, build])),
      },
      capacity: { service: SERVICE, nodes: { front: 'none' } },
      network: { latency: '0s' },
      duration: writeDuration(DURATION_US),
    });
    const counted = tookUs.slice(WARM_UP);
    return counted.reduce((sum, us) => sum + us, 0) / counted.length / 1_000;
  };

/** Measures the hit rate of a 1,000-entry LRU cache for 10,000 keys with a Zipf distribution. */
function measureLruHitRate(seed: string): number {
  const cache = new Cache<true>({ maxEntries: 1_000, leaseUs: 1 }, () => 0);
  const popularity = new Popularity(10_000, 0.99);
  const stream = new RandomStream(seed, 'keys');
  const lookUp = (times: number): void => {
    for (let count = 0; count < times; count += 1) {
      const key = `k${popularity.draw(stream)}`;
      if (cache.get(key) === undefined) cache.set(key, true, 1);
    }
  };
  lookUp(WARM_UP);
  const before = cache.hits;
  lookUp(REQUESTS);
  return (cache.hits - before) / REQUESTS;
}

/** Measures the miss rate of one key with a TTL of 1 s, at ten Poisson requests per second. */
function measureTtlMissRate(seed: string): number {
  const clock = { nowUs: 0 };
  const cache = new Cache<true>({ maxEntries: 1, leaseUs: 1 }, () => clock.nowUs);
  const steps = [{ fromUs: 0, perSecond: 10 }];
  const plan = { kind: 'rate', steps, spacing: 'random', burst: 1 } as const;
  const arrivals = new Arrivals(plan, new RandomStream(seed, 'arrivals'));
  for (let count = 0; count < REQUESTS; count += 1) {
    clock.nowUs = arrivals.nextUs();
    if (cache.get('x') === undefined) cache.set('x', true, 1_000_000);
  }
  return cache.misses / REQUESTS;
}

const KEYS = 5_000;

function measureFalsePositives(seed: string): number {
  const filter = new BloomFilter({ keys: KEYS, bitsPerKey: 10 });
  for (let key = 0; key < KEYS; key += 1) filter.add(`${seed}/${key}`);
  let falsePositives = 0;
  for (let key = 0; key < REQUESTS; key += 1)
    if (filter.mayHave(`${seed}/no/${key}`)) falsePositives += 1;
  return falsePositives / REQUESTS;
}

function measureMovedKeys(seed: string): number {
  const names = Array.from({ length: 11 }, (_, index) => `${seed}/s${index}`);
  const ring = new HashRing(names);
  let moved = 0;
  for (let key = 0; key < KEYS; key += 1) if (ring.serverOf(`k${key}`) === 10) moved += 1;
  return moved / KEYS;
}

export const LOAD_CHECKS: readonly TheoryCheck[] = [
  {
    what: '200 servers at 70% utilization, random load balancing: mean response time',
    unit: 'ms',
    theory: 10 / 3,
    formula: '1 / (μ - λ)',
    measure: measureMeanMs('random'),
  },
  {
    what: '200 servers at 70% utilization, power of two choices: mean response time',
    unit: 'ms',
    theory: 1.6145,
    formula: 'Σ ρ^(2^i - 2) / μ, Mitzenmacher 2001',
    measure: measureMeanMs('two-choices'),
  },
  {
    what: 'LRU cache of 1,000 entries, 10,000 Zipf-distributed keys: hit rate',
    unit: 'share',
    theory: 0.664,
    formula: 'Che et al. 2002',
    measure: measureLruHitRate,
  },
  {
    what: 'One key with a TTL of 1 s, 10 requests/s: miss rate',
    unit: 'share',
    theory: 1 / 11,
    formula: '1 / (1 + λT)',
    measure: measureTtlMissRate,
  },
  {
    what: 'Bloom filter with 10 bits per key: false positive rate',
    unit: 'share',
    theory: 0.0082,
    formula: '(1 - e^(-k/b))^k, k = 7',
    measure: measureFalsePositives,
  },
  {
    what: 'Adding an eleventh server to a hash ring: fraction of keys that move',
    unit: 'share',
    theory: 1 / 11,
    formula: '1 / servers, Karger et al. 1997',
    measure: measureMovedKeys,
  },
];
