// The entrances validate the options that they share in the same way.
import { expect, it } from 'vitest';

import { campaignWith, simTestWith, simulate, simulation } from '../../src/api/index.ts';
import { ScenarioError } from '../../src/util/index.ts';

const nodes = { n: () => ({}) };
const runner = { register: () => undefined, rerun: () => '' };
const adapter = { contract: 'store', entry: import.meta.filename, timeout: '1s' };

const PROGRAMS = [
  (options) => simulation({ name: 'x', nodes, ...options }),
  (options) => simulate({ nodes, ...options }),
  (options) => simTestWith(runner)('x', { nodes, ...options }, (sim) => sim.run()),
];
const TESTS = [
  PROGRAMS[2]!,
  (options) => simTestWith(runner)('x', { adapter, ...options }),
  (options) => campaignWith(runner)('x', 'raft', options),
];

function findProblems(enter, options) {
  try {
    enter(options);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.problems.map(({ path, message }) => ({ key: path.split('.')[0], message }));
  }
  return [];
}

it.each([
  [{ nodes: { n: {} } }, PROGRAMS],
  [{ nodes: { n: [() => ({}), '3'] } }, PROGRAMS],
  [{ always: { rule: true } }, PROGRAMS],
  [{ eventually: [() => true] }, PROGRAMS],
  [{ model: 'none' }, PROGRAMS],
  [{ model: false }, PROGRAMS],
  [{ consistency: ['strong'] }, PROGRAMS],
  [{ seeds: 0 }, TESTS],
  [{ seeds: [] }, TESTS],
  [{ seeds: '1-20' }, TESTS],
  [{ seeds: 2.5 }, TESTS],
  [{ freshSeeds: true }, TESTS],
  [{ timeoutMs: '60s' }, TESTS],
  [{ shrink: 'false' }, TESTS],
])('%j is rejected everywhere', (options, entrances) => {
  const [first, ...others] = entrances.map((enter) => findProblems(enter, options));
  expect(first).toMatchObject([{ key: Object.keys(options)[0] }]);
  expect(others).toEqual(others.map(() => first));
});

async function runTest(declare: (runner) => void): Promise<void> {
  let test;
  declare({ ...runner, register: (_name, body) => (test = body) });
  await test();
}

it('seeds may be a list of numbers', async () => {
  const seeds = new Set<string>();
  await runTest((own) =>
    simTestWith(own)('x', { nodes, seeds: [34, '7'], freshSeeds: 0 }, (sim) => {
      seeds.add(sim.seed);
      return sim.run('1s');
    }),
  );
  expect([...seeds]).toEqual(['34', '7']);
});

it.each<[string, (sim) => unknown]>([
  ['sim.nodes()', (sim) => sim.nodes('n')],
  ["'n1'", (sim) => sim.at('1s').kill(0, '1s')],
  ['a name and a function', (sim) => sim.always(() => true)],
  ['a name and a function', (sim) => sim.sometimes('seen', true)],
  ['only a time', (sim) => sim.at('1s', () => undefined)],
  ['its unit', (sim) => sim.at(1_000)],
])('a mistake in the body fails at its line, and names %s', async (fix, body) => {
  await expect(runTest((own) => simTestWith(own)('x', { nodes }, body))).rejects.toMatchObject({
    message: expect.stringContaining(fix),
    stack: expect.stringMatching(/test-options\.test\.ts:\d+/),
  });
});
