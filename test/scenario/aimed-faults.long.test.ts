import { expect, it } from 'vitest';

import { defineProtocol } from '../../src/protocols/index.ts';
import { compileScenario, PROTOCOLS, runScenario } from '../../src/scenario/index.ts';
import { compileDocument, readSubject, withDocument } from '../../src/search/documents/document.ts';
import { withExplicitFaults } from '../../src/search/documents/explicit.ts';

const SEEDS = Array.from({ length: 60 }, (_, seed) => String(seed));
const listAimed = ({ schedule }) => schedule.filter(({ id }) => id.startsWith('aimed'));

/** Each server marks `tick` every 10 ms, and `checkpoint` every 400 ms, when it also writes. */
const ticker = defineProtocol({
  name: 'ticker',
  workload: { operations: ['read'] },
  nodes: {
    marks: ['tick', 'checkpoint'],
    createClient: () => ({ perform() {} }),
    createServer: ({ env }) => ({
      onStart() {
        env.setTimer('tick', 10_000);
        env.setTimer('checkpoint', 100_000);
      },
      onTimer(name) {
        env.mark(name);
        if (name === 'checkpoint') env.disk.put('state', 1);
        env.setTimer(name, name === 'tick' ? 10_000 : 400_000);
      },
    }),
  },
});

const compileTicker = (faults) =>
  compileScenario(
    `{ name: t, title: t, protocol: ticker, topology: { servers: 2 }, duration: 3s, liveness: none, script: [], faults: ${faults} }`,
    't.yaml',
    { ticker },
  );

it.each(['raft', 'commit', 'redlock'])(
  'the aimed faults of %s replay as a schedule and as a file',
  (protocol) => {
    const subject = readSubject(
      `{ protocol: ${protocol}, duration: 2s, faults: { aimed: 100% } }`,
      'aimed.yaml',
    );
    const scenario = compileDocument(subject);
    for (const seed of SEEDS.slice(0, 4)) {
      const run = runScenario(scenario, { seed });
      const explicit = compileDocument(
        withDocument(subject, withExplicitFaults(subject.document, run.schedule)),
      );
      expect(listAimed(run)).not.toEqual([]);
      expect(runScenario(scenario, { seed, schedule: run.schedule }).hash).toBe(run.hash);
      expect(runScenario(explicit, { seed }).hash).toBe(run.hash);
    }
  },
);

it("aims at the marks and writes of a user's protocol by default, and most often at the rare ones", () => {
  const scenario = compileTicker('default');
  const runs = SEEDS.map((seed) => listAimed(runScenario(scenario, { seed })));
  const count = (step) =>
    runs.flat().filter(({ start: { when } }) => (when.mark ?? when.change) === step).length;
  expect(runs.some((faults) => faults.length === 0)).toBe(true);
  expect(count('put')).toBeGreaterThan(0);
  // `tick` is 40 times as frequent.
  expect(count('checkpoint')).toBeGreaterThan(count('tick') / 2);
});

it('keeps to the kinds and the period of the profile', () => {
  const scenario = compileTicker('{ weights: { pause-one: 1 }, aimed: 100%, from: 1s, until: 2s }');
  const faults = SEEDS.slice(0, 10).flatMap((seed) => runScenario(scenario, { seed }).faults);
  expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['pause']));
  expect(faults.filter(({ startUs }) => startUs < 1_000_000 || startUs >= 2_000_000)).toEqual([]);
});

it('starts a fault at a disk write', () => {
  const scenario = compileTicker(
    '[{ when: { disk: put, file: state, node: n2, nth: 2 }, kind: kill, target: n1 }]',
  );
  expect(runScenario(scenario, { seed: '1' }).faults[0].startUs).toBe(500_000);
});

it('rejects a file in a trigger on a sync', () => {
  const text = '{ protocol: raft, faults: [{ when: { disk: sync, file: state }, kind: halves }] }';
  expect(() => compileScenario(text, 't.yaml', PROTOCOLS)).toThrow('`file`');
});
