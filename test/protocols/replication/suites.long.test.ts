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

/** The seeds that show the bugs. */
const PINNED: Readonly<Record<string, number>> = {
  'follows-the-shorter-log': 16,
  'wall-clock-versions': 67,
  'keeps-applied-changes': 4,
  'omits-dependencies': 7,
};

/** Returns the violated properties of a run that has any. */
function findViolations(suite: string, bug: string, count = 500): string[] | undefined {
  const file = `scenarios/core/${suite}.yaml`;
  const subject = readSubject(`${readFileSync(file, 'utf8')}bug: ${bug}`, file);
  return findBySeed({ pinned: PINNED[bug], count }, (number) => {
    const seed = String(number);
    const scenario = compileDocument(withDocument(subject, applySwarm(subject, seed, false)));
    const violated = runScenario(scenario, { seed, judgeBug: false }).properties.filter(
      ({ verdict }) => verdict === 'violated',
    );
    return violated.length > 0 ? violated.map(({ name }) => name) : undefined;
  });
}

it.each([
  ['sequential', 'write-token-per-key', 'sequential'],
  ['sequential', 'waits-for-own-replica', 'liveness'],
  ['causal', 'last-arrival-wins', 'causal-convergence'],
])('the suite %s finds %s with %s alone', (suite, bug, property) => {
  expect(findViolations(suite, bug)).toEqual([property]);
});

it.each([
  ['sequential', 'ignores-the-token', 'sequential'],
  ['sequential', 'follows-the-shorter-log', 'acknowledged-kept'],
  ['causal', 'region-ignores-token', 'weak-causal'],
  ['causal', 'wall-clock-versions', 'causal-convergence'],
  ['causal', 'keeps-applied-changes', 'state-bounded'],
])('the suite %s finds %s with %s', (suite, bug, property) => {
  expect(findViolations(suite, bug)).toContain(property);
});

it('lagging links show missing dependencies within a short campaign', () => {
  expect(findViolations('causal', 'omits-dependencies', 30)).toContain('weak-causal');
});

it.each(['wall', 'asked'])('regions with clock: %s promise no causal order', (clock) => {
  const config = replication.parseConfig({ writes: 'regions', causal: true, clock }, 3);
  expect(replication.promises!(config)).toEqual([]);
});
