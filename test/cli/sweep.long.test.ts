import { afterAll, expect, it } from 'vitest';

import { parseGrid } from '../../src/cli/inputs/grid.ts';
import { summarize } from '../../src/report/sweep/tally-cell.ts';
import { compileScenario, listMetricDefinitions, PROTOCOLS } from '../../src/scenario/index.ts';
import { splitWords } from '../e2e/cli-process.ts';
import { Workshop } from '../e2e/cli.ts';
import { matchMessage } from '../message.ts';

const shop = new Workshop();
afterAll(() => shop.remove());
shop.write(
  'cut.yaml',
  `protocol: raft
duration: 2s
faults: [{ at: 1s, kind: isolate, target: leader, for: 1s }]`,
);

const cli = (line) => shop.cli(splitWords(line, shop.folder));
const json = async (line) => JSON.parse((await cli(`${line} --json`)).stdout);

it('makes a grid, whose values may be ranges', () => {
  expect(parseGrid(['a=[1ms,2ms], [3ms, 4ms]', 'b=10%,region of leader,{ c: 1, d: 2 }'])).toEqual({
    keys: ['a', 'b'],
    cells: ['[1ms,2ms]', '[3ms, 4ms]'].flatMap((a) =>
      ['10%', 'region of leader', '{ c: 1, d: 2 }'].map((b) => [a, b]),
    ),
  });
});

it.each([
  [['a=[1ms,2ms]'], ['a=[1ms,2ms]']],
  [['a=[1ms,2ms'], ['a=[1ms,2ms']],
  [['a=1,2', 'a=3,4'], ['a']],
  [[...'abcdefghij'].map((key) => `${key}=1,2`), ['1,024', '1,000']],
])('rejects %j', (options, details) => {
  expect(() => parseGrid(options)).toThrow(matchMessage(...details));
});

it('has the median and the worst of the values that single runs give', async () => {
  const over =
    '--over "config.electionTimeout=[150ms,300ms],300ms" --over config.preVote=true,false';
  const { steps } = await json(`sweep cut.yaml ${over} --metric outage-max --seeds 3`);
  expect(steps).toHaveLength(4);
  const { values, command, figures } = steps[1];
  expect(values).toEqual({ 'config.electionTimeout': '[150ms,300ms]', 'config.preVote': 'false' });
  const all = [];
  for (const seed of [1, 2, 3])
    all.push((await json(`${command} --seed ${seed}`)).runs[0].figures['outage-max']);
  const [best, median, worst] = all.toSorted((a, b) => a - b);
  expect(best).toBeLessThan(worst);
  expect(figures).toMatchObject([{ value: median, worst, seed: String(all.indexOf(worst) + 1) }]);
});

it.each([
  ['availability', { value: 60, worst: 10, seed: '2' }],
  ['requests', { value: 50, worst: 95, seed: '4' }],
])('knows which values of %s are worse', (name, expected) => {
  const samples = [50, 10, 60, 95].map((value, index) => ({
    name,
    unit: 'count',
    value,
    seed: String(index + 1),
  }));
  const { subject, servers } = compileScenario('protocol: raft', 't.yaml', PROTOCOLS);
  const { better } = listMetricDefinitions(subject, servers).find((one) => one.name === name);
  expect(summarize(samples, better)).toMatchObject(expected);
});

it('gives each row a verdict, and a command that shows the first failure', async () => {
  const line = 'sweep showcase --over config.reads=leaderLocal,readIndex --metric outage-max';
  const once = `${line} --over properties.linearizable=violated,holds --seeds 1`;
  expect((await json(once)).steps).toMatchObject([
    { verdict: 'passed', properties: { linearizable: { violated: 1 } } },
    { verdict: 'failed', reasons: ['linearizable'], seeds: ['1'] },
    { verdict: 'failed', properties: { linearizable: { holds: 1 } } },
    { verdict: 'passed', notPassed: 0 },
  ]);
  const { stdout } = await cli(once);
  expect(stdout).toMatch(/^leaderLocal +violated .* passed, with linearizable violated/m);
  expect(stdout).toMatch(/^leaderLocal +holds .* failed in 1 of 1.*linearizable$/m);
  expect((await cli(/npx splitbrain (.*)/.exec(stdout)[1])).code).toBe(1);
});

it('does not pass a row whose fault hit nothing', async () => {
  const { steps } = await json(
    'sweep cut.yaml --over faults.f1.at=1s,0s --metric outage-max --seeds 1',
  );
  expect(steps.map(({ verdict }) => verdict)).toEqual(['passed', 'inconclusive']);
});

it('names a metric that no run has', async () => {
  const { code, stderr } = await cli(
    'sweep cut.yaml --over duration=2s,3s --metric speed --seeds 1',
  );
  expect([code, stderr]).toEqual([64, matchMessage('--metric', 'speed')]);
});
