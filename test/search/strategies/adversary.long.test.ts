import { describe, expect, it } from 'vitest';

import { runScenario } from '../../../src/scenario/index.ts';
import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../src/search/documents/document.ts';
import { listAdversaryRuns } from '../../../src/search/corpus/nearby-runs.ts';
import { withExplicitFaults } from '../../../src/search/documents/explicit.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { drawSuiteRun, readSuite } from '../../support/suite-runs.ts';

const listSeeds = (groups) =>
  Array.from({ length: groups }, (_, group) => [8 * group + 7, 8 * group + 8]).flat();
const listAimed = ({ schedule }) => schedule.filter(({ id }) => id.startsWith('aimed'));
const run = (text, seed) => runScenario(compileDocument(readSubject(text, 'a.yaml')), { seed });

it('plays the last two of every eight seeds of a built-in suite', () => {
  const suite = readSuite('raft');
  const played = Array.from({ length: 24 }, (_, index) => index + 1).filter(
    (seed) => applySwarm(suite, String(seed), false).workload.spareClients !== undefined,
  );
  expect(played).toEqual(listSeeds(3));
});

it.each(['2pc', 'redlock', 'leaderless'])(
  'its runs of %s replay as a schedule and as a file',
  (name) => {
    for (const seed of listSeeds(1)) {
      const drawn = drawSuiteRun(readSuite(name), seed);
      const scenario = compileDocument(drawn);
      const options = { seed: drawn.seed };
      const result = runScenario(scenario, options);
      const explicit = withDocument(drawn, withExplicitFaults(drawn.document, result.schedule));
      expect(listAimed(result)).not.toEqual([]);
      expect(runScenario(scenario, { ...options, schedule: result.schedule }).hash).toBe(
        result.hash,
      );
      expect(runScenario(compileDocument(explicit), options).hash).toBe(result.hash);
    }
  },
);

it('keeps to the kinds, the period and the longest fault of the profile', () => {
  const text = `
    protocol: raft
    duration: 4s
    workload: { spareClients: 1 }
    faults: { weights: { pause-one: 1 }, aimed: 100%, from: 1s, until: 3s, for: [1ms, 40ms] }`;
  const faults = ['1', '2', '3', '4'].flatMap((seed) => run(text, seed).faults);
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['pause']));
  expect(faults.filter(({ startUs }) => startUs < 1_000_000 || startUs >= 3_000_000)).toEqual([]);
  expect(faults.filter(({ startUs, endUs }) => endUs - startUs > 40_000)).toEqual([]);
});

it('attacks the servers and settings of a saved failure, in every run', () => {
  const suite = readSuite('raft');
  const failed = { ...drawSuiteRun(suite, 1).document, topology: { servers: 4, clients: 2 } };
  const runs = listAdversaryRuns(suite, failed).take(8).toArray();
  expect(runs).toHaveLength(8);
  for (const { document } of runs)
    expect(document).toMatchObject({
      config: failed.config,
      topology: { servers: 4 },
      nemesis: { aimed: '100%' },
      workload: { spareClients: 4 },
    });
});

it('hurries the housekeeping of the leaderless store', () => {
  const suite = readSuite('leaderless');
  const timers = listSeeds(10).flatMap((seed) =>
    (applySwarm(suite, String(seed), false).faults ?? []).map(({ timer }) => timer),
  );
  expect(new Set(timers)).toEqual(new Set(['compare', 'collect']));
});

describe('spare keys', () => {
  it('are drawn unless the keys are pinned', () => {
    const draw = (more) => applySwarm(readSuite('raft', more), '7', false).workload.spareKeys;
    expect([draw(''), draw('pinned: [workload.keys]')]).toEqual([4, undefined]);
  });

  it('get one lasting value, or a deletion during a fault, and are read at the end', () => {
    const { history } = run(
      `{ protocol: raft, topology: { servers: 3, clients: 4 }, duration: 3s,
         faults: [{ at: 1s, for: 1s, kind: isolate, target: follower }],
         workload: { mix: { read: 1, write: 1, delete: 1 }, spareClients: 3, spareKeys: 2 } }`,
      '1',
    );
    const list = (key) =>
      history
        .operations()
        .filter((operation) => operation.key === key)
        .map(({ f }) => f)
        .join(' ');
    expect(list('y')).toMatch(/^(?:write (?:read )*){3}delete read/);
    expect(list('z')).toMatch(/^write read read read/);
  });
});

describe('a spare client', () => {
  const listTimesUs = (faults, from = '0s') =>
    ['1', '2', '3', '4'].flatMap((seed) =>
      run(
        `{ protocol: commit, topology: { clients: 2 }, duration: 2s, liveness: none, faults: ${faults},
           workload: { spareClients: 1, think: [10s, 10s], from: ${from} } }`,
        seed,
      )
        .history.operations()
        .map(({ invokeTimeUs }) => invokeTimeUs),
    );
  const PAUSE = '[{ at: 1s, kind: pause, target: n2, for: 10s }]';

  it('is idle without a fault', () => {
    expect(listTimesUs('none')).toEqual([]);
  });

  it('starts an operation right after a fault', () => {
    expect(Math.min(...listTimesUs(PAUSE))).toBe(1_000_001);
  });

  it('waits for the start of the workload', () => {
    expect(listTimesUs(PAUSE, '1500ms')).toEqual([]);
  });
});

it('rejects spare clients with a fixed number of operations', () => {
  expect(() =>
    run('{ protocol: raft, workload: { spareClients: 1, operations: 3 } }', '1'),
  ).toThrow('`spareClients`');
});
