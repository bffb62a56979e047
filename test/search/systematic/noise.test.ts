import { expect, it } from 'vitest';

import { drawNoise } from '../../../src/search/systematic/noise.ts';
import { RandomStream } from '../../../src/sim/index.ts';

const ALL = ['lost message', 'late message', 'copied message'];

function draw({ servers = ALL, ofClients = [], fromUs = 0, untilUs = Infinity, ...keys }) {
  const scenario = { durationUs: 1600, network: {}, links: [], clients: ['c1'], ...keys };
  const allowed = { servers: new Set(servers), clients: new Set(ofClients) };
  return Array.from({ length: 50 }, (_, seed) =>
    drawNoise(scenario, { allowed, fromUs, untilUs }, new RandomStream(String(seed), 'test')),
  ).flat();
}
const listDistinct = (values: unknown[]) => [...new Set(values)].sort();

it.each([
  [{}, ['drop ss', 'duplicate ss', 'reorder ss']],
  [{ servers: ['late message'] }, ['reorder ss']],
  [{ servers: ['copied message'] }, ['duplicate ss']],
  [{ network: { fifo: true } }, ['drop ss']],
  [{ links: [{ profile: {} }, { profile: { fifo: true } }] }, ['drop ss']],
  [{ servers: [], ofClients: ['lost message'] }, ['drop cs', 'drop sc']],
  [{ servers: [], ofClients: ALL, clients: [] }, []],
  [{ fromUs: 100, untilUs: 100 }, []],
])('noise with %j has the effects %j', (options, expected) => {
  const effects = draw(options).flatMap(({ action }) => {
    const own = ['drop', 'duplicate', 'reorder'].filter((name) => action[`${name}Ppm`] > 0);
    expect(own).not.toEqual([]);
    return own.map((name) => `${name} ${action.from.kind[0]}${action.to.kind[0]}`);
  });
  expect(listDistinct(effects)).toEqual(expected);
});

it('noise keeps to the times of the faults, and delays by a share of the run', () => {
  const faults = draw({ fromUs: 100, untilUs: 1000 });
  expect(listDistinct(faults.map(({ start, end }) => `${start.atUs}+${end.forUs}`))).toEqual([
    '100+300',
    '100+700',
    '100+900',
  ]);
  expect(listDistinct(faults.flatMap(({ action }) => action.delay?.maxUs ?? []))).toEqual([
    100, 400, 800,
  ]);
});
