import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';

import { buildHeadline } from '../../src/page/model/headline.ts';
import { JOBS } from '../../src/page/playground/engine/jobs.ts';
import { parseLink } from '../../src/page/playground/link.ts';
import {
  compileScenario,
  EXPECTATIONS_MET,
  getOutcome,
  PROTOCOLS,
  runScenario,
} from '../../src/scenario/index.ts';
import { expectKeptChecks, getHead } from './sound-actions.ts';
import { act, open, openBundled } from './playground/random-actions.ts';

/** These depend on their declarations, for a check or for the rest of the run. */
const ALWAYS = ['3pc-partition', 'causal-answer-first', 'failover-loses-writes'];

test.for(ALWAYS)('an action keeps the checks, the length and the claim of %s', expectKeptChecks);

test.for(ALWAYS)('%s still fails when it runs longer, and so does the saved file', (name) => {
  const before = openBundled(name);
  const after = act(before, 0, (edit) => edit.extend(5_000_000));
  expect(buildHeadline(getHead(after)).badge).toBe('violated');
  expect(after.run.model.endUs).toBeGreaterThanOrEqual(before.run.model.endUs);
  const saved = compileScenario(JOBS.format(after.document), 'saved.yaml', PROTOCOLS);
  const { hash, properties } = runScenario(saved, { seed: saved.defaultSeed });
  expect([hash, getOutcome(properties)]).toEqual([getHead(after).hash, 'failed']);
});

const findAgreement = (scenario) =>
  getHead(scenario).properties.find(({ name }) => name === 'agreement');

test('a violation under faults that the protocol does not tolerate comes with that reason', () => {
  const edited = act(openBundled('3pc-partition'), 0, (edit) => edit);
  expect(findAgreement(edited)).toMatchObject({
    verdict: 'violated',
    because: expect.arrayContaining([expect.stringContaining('Skeen 1981')]),
  });
});

test('a run whose fault is removed passes, and says that it differs from the original', () => {
  const { editable } = openBundled('3pc-partition');
  const { outcome, properties } = getHead(open({ document: { ...editable, faults: [] } }));
  expect(outcome).toBe('passed');
  expect(properties.find(({ name }) => name === EXPECTATIONS_MET).notJudged).toBeDefined();
});

test('an abort passes, whether the scenario or the reader causes it', () => {
  const written = act(openBundled('tcc-empty-rollback'), 0, (edit) => edit.extend(5_000_000));
  expect(getHead(written).outcome).toBe('passed');
  for (const node of [0, 1]) {
    const caused = act(openBundled('playground-2pc'), 70_000, (edit) => edit.hold('kill', node));
    expect(getHead(caused).outcome).toBe('passed');
  }
});

test('a run in which no client gets a response is not exercised', () => {
  const document = { ...openBundled('playground-2pc').editable, liveness: 'none' };
  const silent = act(open({ document }), 0, (edit) => edit.hold('kill', 0));
  expect(buildHeadline(getHead(silent)).badge).toBe('not exercised');
});

test('the link of an earlier release, which has no `edited` key, shows its violation', async () => {
  const { editable } = openBundled('3pc-partition');
  const earlier = { ...editable, edited: undefined, properties: undefined, require: undefined };
  const { sources } = await parseLink(
    `#data=${deflateRawSync(JSON.stringify([earlier])).toString('base64url')}`,
    [],
  );
  expect(findAgreement(open(sources[0])).verdict).toBe('violated');
});
