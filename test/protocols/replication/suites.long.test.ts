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
import { sample } from '../../support/sample.ts';

/** Returns the violated properties of the first run that has any. */
function findViolations(suite: string, line: string, seeds = 500): string[] {
  const file = `scenarios/core/${suite}.yaml`;
  const subject = readSubject(readFileSync(file, 'utf8') + line, file);
  for (let number = 1; number <= seeds; number += 1) {
    const seed = String(number);
    const scenario = compileDocument(withDocument(subject, applySwarm(subject, seed, false)));
    const violated = runScenario(scenario, { seed, judgeBug: false }).properties.filter(
      ({ verdict }) => verdict === 'violated',
    );
    if (violated.length > 0) return violated.map(({ name }) => name);
  }
  return [];
}

it.each([
  ['sequential', 'write-token-per-key', 'sequential'],
  ['sequential', 'waits-for-own-replica', 'liveness'],
  ['causal', 'last-arrival-wins', 'causal-convergence'],
])('the suite %s finds %s with %s alone', (suite, bug, property) => {
  expect(findViolations(suite, `bug: ${bug}`)).toEqual([property]);
});

it.each(
  sample([
    ['sequential', 'ignores-the-token', 'sequential'],
    ['sequential', 'follows-the-shorter-log', 'acknowledged-kept'],
    ['causal', 'region-ignores-token', 'weak-causal'],
    ['causal', 'wall-clock-versions', 'causal-convergence'],
    ['causal', 'keeps-applied-changes', 'state-bounded'],
  ]),
)('the suite %s finds %s with %s', (suite, bug, property) => {
  expect(findViolations(suite, `bug: ${bug}`)).toContain(property);
});

it('lagging links show missing dependencies within a short campaign', () => {
  expect(findViolations('causal', 'bug: omits-dependencies', 30)).toContain('weak-causal');
});

it.each(['wall', 'asked'])('regions with clock: %s promise no causal order', (clock) => {
  const config = replication.parseConfig({ writes: 'regions', causal: true, clock }, 3);
  expect(replication.promises!(config)).toEqual([]);
});
