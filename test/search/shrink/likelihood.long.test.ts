import { describe, expect, it } from 'vitest';
import { likelihoodInSteps, type Likelihood } from '../../../src/search/shrink/likelihood.ts';
import type { ProtocolDefinition, ReportViolation } from '../../../src/protocols/kit/protocol.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { toy } from '../../scenario/toy-protocol.ts';

/** Flips a coin at 10 ms and another at 20 ms. Two heads is a violation. */
const coins: ProtocolDefinition = {
  ...(toy as ProtocolDefinition),
  name: 'coins',
  createMonitor: (_servers, _config, _nameOf, report: ReportViolation) => report,
  createServer: ({ env, monitor }) => {
    let heads = 0;
    return {
      onStart: () => {
        env.setTimer('first', 10_000);
        env.setTimer('second', 20_000);
      },
      onTimer: (name) => {
        if (env.random('coin').chance(500_000)) heads += 1;
        if (name === 'second' && heads === 2)
          (monitor as ReportViolation)({
            invariant: 'not-both-heads',
            sentence: 'Both coins show heads.',
            because: [],
            nodes: [env.id],
          });
      },
    };
  },
  invariants: [{ name: 'not-both-heads', statement: 'Not both.', source: 'test' }],
};

const scenario = compileScenario(
  'name: coins\ntitle: two coins\nprotocol: coins\ntopology: { servers: 1, clients: 1 }\nduration: 30ms\nliveness: none\nscript: [{ client: c1, do: read, at: 1ms }]\n',
  'coins.yaml',
  { coins },
);

/** Finds a seed with two heads, and the event of the violation. */
function findFailingSeed(): { readonly seed: string; readonly event: number } {
  for (let seed = 1; seed < 100; seed += 1) {
    const { properties } = runScenario(scenario, { seed: String(seed) });
    const broken = properties.find(({ name }) => name === 'not-both-heads')!;
    if (broken.verdict === 'violated') return { seed: String(seed), event: broken.event! };
  }
  throw new Error('no seed shows two heads');
}

function bugLikelihood(...input: Parameters<typeof likelihoodInSteps>): Likelihood {
  const search = likelihoodInSteps(...input);
  for (;;) {
    const step = search.next();
    if (step.done === true) return step.value;
  }
}

const { seed, event } = findFailingSeed();
const measure = (runs: number): Likelihood =>
  bugLikelihood(scenario, {
    seed,
    schedule: [],
    property: 'not-both-heads',
    untilEvent: event,
    cuts: event,
    runs,
  });

describe('bug likelihood over time', () => {
  const { points, jump } = measure(150);
  const getFailureRate = (eventNumber: number): number => {
    const point = points.find((one) => one.event === eventNumber)!;
    return point.failed / point.runs;
  };

  it('for two coins is 1/4 at first, 1/2 after the first head, and 1 after the second', () => {
    expect(getFailureRate(0)).toBeGreaterThan(0.17);
    expect(getFailureRate(0)).toBeLessThan(0.33);
    expect(getFailureRate(event - 1)).toBeGreaterThan(0.42);
    expect(getFailureRate(event - 1)).toBeLessThan(0.58);
    expect(getFailureRate(event)).toBe(1);
  });

  it('rises most at the second flip', () => {
    expect([jump!.before.event, jump!.after.event]).toEqual([event - 1, event]);
  });

  it('is deterministic', () => {
    expect(measure(8)).toEqual(measure(8));
  });
});
