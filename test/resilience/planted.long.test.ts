import { expect, it } from 'vitest';

import { BREAKER_PRESETS } from '../../src/resilience/breaker-presets.ts';
import { BloomFilter } from '../../src/resilience/bloom-filter.ts';
import { Cache } from '../../src/resilience/cache.ts';
import { CircuitBreaker } from '../../src/resilience/circuit-breaker.ts';
import { Degradation, type DegradationLevel } from '../../src/resilience/degradation.ts';
import { EJECTION_PRESETS, OutlierEjection } from '../../src/resilience/outlier-ejection.ts';
import { Placement } from '../../src/resilience/placement.ts';
import { RateLimiter } from '../../src/resilience/rate-limiter.ts';
import { Retry } from '../../src/resilience/retry.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';

const SECOND_US = 1_000_000;
const SEEDS = 100;

/**
 * A property that the correct class satisfies under every seed, and the buggy one violates under
 * some.
 */
interface Planted<Part> {
  readonly bug: string;
  readonly correct: Part;
  readonly broken: Part;
  readonly holds: (part: Part, stream: RandomStream) => boolean;
}

const plant = <Part>({ bug, correct, broken, holds }: Planted<Part>) => ({
  bug,
  failures: (isBroken: boolean): number => {
    let failures = 0;
    for (let seed = 0; seed < SEEDS; seed += 1)
      if (!holds(isBroken ? broken : correct, new RandomStream(String(seed), 'part')))
        failures += 1;
    return failures;
  },
});

/** Calls a server that fails for 20 of 60 seconds. The caller cancels some of the calls. */
function callsOver(Breaker: typeof CircuitBreaker, stream: RandomStream) {
  const clock = { nowUs: 0 };
  const breaker = new Breaker(BREAKER_PRESETS.hystrix, () => clock.nowUs);
  const probes: number[] = [];
  let inProgress = 0;
  const open: { readonly endUs: number; readonly end: () => void }[] = [];
  for (; clock.nowUs < 60 * SECOND_US; clock.nowUs += 10_000) {
    for (const call of open.filter(({ endUs }) => endUs <= clock.nowUs)) {
      open.splice(open.indexOf(call), 1);
      call.end();
    }
    const permit = breaker.begin();
    if (permit === null) continue;
    const isProbe = breaker.state === 'half-open';
    if (isProbe) probes.push((inProgress += 1));
    const isFailing = clock.nowUs > 10 * SECOND_US && clock.nowUs < 30 * SECOND_US;
    const outcome = stream.chance(100_000) ? 'ignored' : isFailing ? 'wrong' : 'well';
    const end = (): void => {
      if (isProbe) inProgress -= 1;
      breaker.end(permit, outcome);
    };
    open.push({ endUs: clock.nowUs + stream.below(isFailing ? 8 * SECOND_US : 50_000), end });
  }
  return { breaker, probes };
}

/** Returns whether a late failure from before the breaker opened leaves it half-open. */
function ignoresOldResults(Breaker: typeof CircuitBreaker): boolean {
  const clock = { nowUs: 0 };
  const breaker = new Breaker(BREAKER_PRESETS.hystrix, () => clock.nowUs);
  const early = breaker.begin()!;
  for (let call = 0; call < 20; call += 1) {
    const permit = breaker.begin();
    if (permit !== null) breaker.end(permit, 'wrong');
  }
  clock.nowUs += 5 * SECOND_US;
  breaker.begin();
  breaker.end(early, 'wrong');
  return breaker.state === 'half-open';
}

/**
 * Returns whether a limit of 100 per second with a burst of 10 admits at most 110 requests in the
 * second after an idle period.
 */
function limitsBurstAfterIdle(Limiter: typeof RateLimiter, stream: RandomStream): boolean {
  const clock = { nowUs: 0 };
  const options = { policy: 'token-bucket', limit: 100, windowUs: SECOND_US, burst: 10 } as const;
  const limiter = new Limiter(options, () => clock.nowUs);
  clock.nowUs = (1 + stream.below(100)) * SECOND_US;
  let passed = 0;
  for (let request = 0; request < 1_000; request += 1) {
    clock.nowUs += 1_000;
    if (limiter.admit()) passed += 1;
  }
  return passed <= 110;
}

/** Compares the cache with a simple reference model. */
function matchesReference(OneCache: typeof Cache, stream: RandomStream): boolean {
  const clock = { nowUs: 0 };
  const cache = new OneCache<number>({ maxEntries: 5, leaseUs: SECOND_US }, () => clock.nowUs);
  const truth = new Map<string, { readonly value: number; readonly untilUs: number }>();
  const used: string[] = [];
  const touch = (key: string): void => {
    if (used.includes(key)) used.splice(used.indexOf(key), 1);
    used.push(key);
  };
  for (let step = 0; step < 300; step += 1) {
    clock.nowUs += stream.below(10);
    const key = `k${stream.below(7)}`;
    if (stream.chance(500_000)) {
      cache.set(key, step, 40);
      truth.set(key, { value: step, untilUs: clock.nowUs + 40 });
      touch(key);
      if (used.length > 5) truth.delete(used.shift()!);
    } else {
      const known = truth.get(key);
      const isThere = known !== undefined && known.untilUs > clock.nowUs;
      if (cache.get(key) !== (isThere ? known.value : undefined)) return false;
      if (isThere) touch(key);
    }
  }
  return true;
}

/** Returns whether a delete prevents an earlier reader from caching the old value. */
function leaseEndsWithTheKey(OneCache: typeof Cache): boolean {
  const cache = new OneCache<string>({ maxEntries: 5, leaseUs: SECOND_US }, () => 0);
  const lease = cache.lease('x')!;
  cache.delete('x');
  return !cache.fill('x', 'old', SECOND_US, lease);
}

/**
 * Runs 100 requests per second, of which about `failing` percent fail, and returns the sequence of
 * levels.
 */
function levelsOf(
  OneDegradation: typeof Degradation,
  stream: RandomStream,
  failing: number,
  requests = 6_000,
): DegradationLevel[] {
  const clock = { nowUs: 0 };
  const options = { windowUs: SECOND_US, minCalls: 20, holdUs: 10 * SECOND_US };
  const degradation = new OneDegradation(options, () => clock.nowUs);
  const levels = [degradation.level];
  for (let call = 0; call < requests; call += 1) {
    clock.nowUs += SECOND_US / 100;
    degradation.called(!stream.chance(failing * 10_000));
    if (degradation.level !== levels.at(-1)) levels.push(degradation.level);
  }
  return levels;
}

function limitsEjections(Ejection: typeof OutlierEjection, stream: RandomStream): boolean {
  const ejection = new Ejection(20, EJECTION_PRESETS.envoy, () => 0);
  for (let call = 0; call < 2_000; call += 1)
    ejection.called(stream.below(20), stream.chance(100_000));
  return (
    Array.from({ length: 20 }, (_, server) => ejection.isOut(server)).filter(Boolean).length <= 2
  );
}

function retriesOf(OneRetry: typeof Retry, stream: RandomStream): number[] {
  const options = {
    attempts: 3,
    pauseUs: 100_000,
    doubles: true,
    jitter: true,
    budgetPercent: 10,
  };
  const retry = new OneRetry(options, stream);
  return Array.from({ length: 1_000 }, () => {
    retry.called();
    return retry.pauseUs(1);
  }).filter((pauseUs) => pauseUs !== null);
}

/** Returns the fraction of keys that move when an eleventh server is added. */
function keysThatMove(policy: 'ring' | 'modulo', stream: RandomStream): number {
  const servers = Array.from({ length: 11 }, (_, at) => `s${at}-${stream.below(1_000)}`);
  const [before, after] = [servers.slice(0, 10), servers].map((all) => new Placement(all, policy));
  const keys = Array.from({ length: 1_000 }, (_, at) => `k${at}`);
  return keys.filter((key) => before!.serverOf(key) !== after!.serverOf(key)).length / 1_000;
}

const bugs = [
  plant({
    bug: 'a breaker leaks the slot of a canceled probe and never closes',
    correct: CircuitBreaker,
    broken: class extends CircuitBreaker {
      override end(...[permit, outcome]: Parameters<CircuitBreaker['end']>): void {
        if (outcome !== 'ignored') super.end(permit, outcome);
      }
    },
    holds: (part, stream) => callsOver(part, stream).breaker.state === 'closed',
  }),
  plant({
    bug: 'a half-open breaker admits all calls',
    correct: CircuitBreaker,
    broken: class extends CircuitBreaker {
      protected override mayProbe(): boolean {
        return true;
      }
    },
    holds: (part, stream) => callsOver(part, stream).probes.every((probes) => probes <= 1),
  }),
  plant({
    bug: 'a breaker counts calls from before its last state change',
    correct: CircuitBreaker,
    broken: class extends CircuitBreaker {
      protected override isOfNow(): boolean {
        return true;
      }
    },
    holds: (part) => ignoresOldResults(part),
  }),
  plant({
    bug: 'a breaker ignores its minimum number of calls',
    correct: CircuitBreaker,
    broken: class extends CircuitBreaker {
      protected override isEnough(): boolean {
        return true;
      }
    },
    holds: (Part) => {
      const breaker = new Part(BREAKER_PRESETS.hystrix, () => 0);
      breaker.end(breaker.begin()!, 'wrong');
      return breaker.state === 'closed';
    },
  }),
  plant({
    bug: 'a token bucket has no capacity limit',
    correct: RateLimiter,
    broken: class extends RateLimiter {
      protected override dueUs(dueUs: number): number {
        return dueUs;
      }
    },
    holds: limitsBurstAfterIdle,
  }),
  plant({
    bug: 'a cache serves expired entries',
    correct: Cache,
    broken: class<Value> extends Cache<Value> {
      protected override isOver(): boolean {
        return false;
      }
    },
    holds: matchesReference,
  }),
  plant({
    bug: 'a cache evicts in insertion order instead of by recent use',
    correct: Cache,
    broken: class<Value> extends Cache<Value> {
      protected override touch(): void {
        // The entry keeps its position.
      }
    },
    holds: matchesReference,
  }),
  plant({
    bug: 'a lease survives the deletion of its key',
    correct: Cache,
    broken: class<Value> extends Cache<Value> {
      protected override endLease(): void {
        // The lease stays valid.
      }
    },
    holds: (part) => leaseEndsWithTheKey(part),
  }),
  plant({
    bug: 'nothing degrades between 90 and 95% success',
    correct: Degradation,
    broken: class extends Degradation {
      protected override levelOf(reading: Parameters<Degradation['levelOf']>[0]): DegradationLevel {
        return reading.successPercent >= 90 && reading.successPercent < 95
          ? 'normal'
          : super.levelOf(reading);
      }
    },
    holds: (part, stream) => levelsOf(part, stream, 7).at(-1) !== 'normal',
  }),
  plant({
    bug: 'one failure among a few requests counts as an outage',
    correct: Degradation,
    broken: class extends Degradation {
      protected override isTooFew(): boolean {
        return false;
      }
    },
    holds: (part, stream) => levelsOf(part, stream, 50, 10).at(-1) === 'normal',
  }),
  plant({
    bug: 'the level flaps without a hold time',
    correct: Degradation,
    broken: class extends Degradation {
      protected override isLower(): boolean {
        return true;
      }
    },
    holds: (part, stream) => levelsOf(part, stream, 10).length <= 4,
  }),
  plant({
    bug: 'all degraded servers are ejected at once',
    correct: OutlierEjection,
    broken: class extends OutlierEjection {
      protected override mayBeOut(): boolean {
        return true;
      }
    },
    holds: limitsEjections,
  }),
  plant({
    bug: 'retries have no budget',
    correct: Retry,
    broken: class extends Retry {
      protected override isInBudget(): boolean {
        return true;
      }
    },
    holds: (part, stream) => retriesOf(part, stream).length <= 110,
  }),
  plant({
    bug: 'retries have no jitter',
    correct: Retry,
    broken: class extends Retry {
      protected override drawn(longestUs: number): number {
        return longestUs;
      }
    },
    holds: (part, stream) => new Set(retriesOf(part, stream)).size > 50,
  }),
  plant<'ring' | 'modulo'>({
    bug: 'one more server moves nearly all keys',
    correct: 'ring',
    broken: 'modulo',
    holds: (policy, stream) => keysThatMove(policy, stream) < 1.5 / 11,
  }),
  plant({
    bug: 'a Bloom filter misses new keys',
    correct: BloomFilter,
    broken: class extends BloomFilter {
      override add(): void {
        // The key is not recorded.
      }
    },
    holds: (Part, stream) => {
      const filter = new Part({ keys: 100, bitsPerKey: 10 });
      const keys = Array.from({ length: 100 }, () => `k${stream.below(10_000)}`);
      for (const key of keys) filter.add(key);
      return keys.every((key) => filter.mayHave(key));
    },
  }),
];

it.each(bugs)('the property test detects that $bug', ({ failures }) => {
  expect(failures(false)).toBe(0);
  expect(failures(true)).toBeGreaterThan(0);
});
