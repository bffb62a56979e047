import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { replication } from '../../../src/protocols/replication/index.ts';
import { runScenario } from '../../../src/scenario/index.ts';
import {
  compileDocument,
  readSubject,
  withDocument,
} from '../../../src/search/documents/document.ts';
import { applySwarm } from '../../../src/search/strategies/swarm.ts';
import { findBySeed } from '../../support/find-seed.ts';
import { listSeeds } from '../../support/seeds.ts';

/** The seeds that show the bugs. */
const PINNED: Readonly<Record<string, number>> = {
  'follows-the-shorter-log': 7,
  'wall-clock-versions': 14,
  'does-not-write-back': 49,
  'forgets-deletions-at-once': 725,
  'old-tombstone-wins': 152,
  'tombstone-always-wins': 26,
  'last-arrival-wins': 6,
  'write-token-per-key': 20,
  'keeps-applied-changes': 4,
  'omits-dependencies': 7,
};

function readSuite(suite: string, more = '') {
  const file = `scenarios/core/${suite}.yaml`;
  return readSubject(readFileSync(file, 'utf8') + more, file);
}

function runSeed(subject: ReturnType<typeof readSuite>, number: number | string) {
  const seed = String(number);
  const scenario = compileDocument(withDocument(subject, applySwarm(subject, seed, false)));
  return runScenario(scenario, { seed, judgeBug: false }).properties;
}

/** Returns the violated properties of a run that has any. */
function findViolations(suite: string, bug: string, count = 500): string[] | undefined {
  const subject = readSuite(suite, `bug: ${bug}`);
  return findBySeed({ pinned: PINNED[bug], count }, (seed) => {
    const violated = runSeed(subject, seed).filter(({ verdict }) => verdict === 'violated');
    return violated.length > 0 ? violated.map(({ name }) => name) : undefined;
  });
}

it.each([
  ['sequential', 'write-token-per-key', 'sequential'],
  ['sequential', 'waits-for-own-replica', 'liveness'],
])('the suite %s finds %s with %s alone', (suite, bug, property) => {
  expect(findViolations(suite, bug)).toEqual([property]);
});

it.each([
  ['sequential', 'ignores-the-token', 'sequential'],
  ['sequential', 'follows-the-shorter-log', 'acknowledged-kept'],
  ['causal', 'region-ignores-token', 'weak-causal'],
  ['causal', 'wall-clock-versions', 'causal-convergence'],
  ['causal', 'last-arrival-wins', 'copies-agree'],
  ['leaderless', 'does-not-write-back', 'linearizable'],
  ['leaderless', 'forgets-deletions-at-once', 'linearizable'],
  ['leaderless', 'reads-what-may-be-passed-over', 'linearizable'],
  ['causal', 'keeps-applied-changes', 'state-bounded'],
])('the suite %s finds %s with %s', (suite, bug, property) => {
  expect(findViolations(suite, bug)).toContain(property);
});

it.each([
  ['sequential', 'write-awaits-heartbeat'],
  ['sequential', 'ack-awaits-heartbeat'],
  ['sequential', 'catch-up-awaits-heartbeat'],
  ['causal', 'change-awaits-heartbeat'],
  ['leaderless', 'writes-only-to-quorum'],
  ['leaderless', 'skips-read-repair'],
  ['leaderless', 'keeps-no-hints'],
])('the suite %s finds the needless wait of %s', (suite, bug) => {
  expect(findViolations(suite, bug, 100)).toEqual(['no-needless-wait']);
});

it.each([
  ['', []],
  ['bug: stays-with-silent-primary', ['liveness']],
])('clients leave an isolated primary whose clock has stopped (%s)', (bug, expected) => {
  const text = `name: silent
protocol: replication
topology: { servers: 3, clients: 2 }
config: { reads: session, acknowledge: majority, primaryShows: acknowledged, copiesShow: acknowledged }
duration: 1s
workload: { mix: { write: 1 } }
liveness: { heal: quorum-core }
faults: [{ at: 900ms, kind: clock-freeze, target: leader }]
${bug}`;
  const scenario = compileDocument(readSubject(text, 'silent.yaml'));
  const violated = [1, 2, 3, 4, 5, 6].flatMap((seed) =>
    runScenario(scenario, { seed: String(seed), judgeBug: false })
      .properties.filter(({ verdict }) => verdict === 'violated')
      .map(({ name }) => name),
  );
  expect([...new Set(violated)]).toEqual(expected);
});

it('lagging links show missing dependencies within a short campaign', () => {
  expect(findViolations('causal', 'omits-dependencies', 30)).toContain('weak-causal');
});

it.each([
  ['leaderless', 'old-tombstone-wins'],
  ['causal', 'tombstone-always-wins'],
])('the suite %s finds %s', (suite, bug) => {
  expect(findViolations(suite, bug, 100)).toBeDefined();
});

it.each(['sequential', 'causal', 'leaderless'])('the checkers decide the runs of %s', (suite) => {
  const subject = readSuite(suite);
  for (const seed of listSeeds(15)) {
    const undecided = runSeed(subject, seed).filter(
      ({ verdict }) => verdict === 'inconclusive' || verdict === 'violated',
    );
    expect(undecided, `seed ${seed}`).toEqual([]);
  }
});

it.each(['wall', 'asked'])('regions with clock: %s promise no causal order', (clock) => {
  const config = replication.parseConfig({ writes: 'regions', causal: true, clock }, 3);
  expect(replication.consistency!(config)).toEqual([]);
});

it('a quorum must fit into the topology', () => {
  expect(() => replication.parseConfig({ writes: 'quorum', copies: 4 }, 2)).toThrow(/copies: 4/);
  expect(replication.parseConfig({ writes: 'quorum', copies: 4 }, 3).writeCopies).toBe(3);
});
