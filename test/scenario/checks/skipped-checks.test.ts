// When a property neither holds nor fails, although the run has ended.
import { expect, it } from 'vitest';

import { getOutcome, runScenario } from '../../../src/scenario/index.ts';
import { EXPECTATIONS_MET } from '../../../src/scenario/model/property-names.ts';
import { compileDocument } from '../../../src/search/documents/document.ts';
import { createStoreSubject, listVerdicts, runStore, toScript } from './scripted-store.ts';

const SHORT = { ...toScript('c1 write x 1', 'c2 read x'), duration: '20ms' };

it.each([
  [{}, 'skipped', 'passed'],
  [{ properties: { first: 'holds' } }, 'violated', 'failed'],
])('a mechanism check that a changed rule violates, with %j, is %s', (keys, verdict, outcome) => {
  const subject = createStoreSubject(
    { respond: ({ monitor }) => void monitor.violate('first') },
    { ...SHORT, ...keys },
  );
  const store = { ...subject.protocols['store'], mechanismChecks: ['first'] };
  const result = runScenario(compileDocument({ ...subject, protocols: { store } }), { seed: '1' });
  expect([listVerdicts(result)['first'], getOutcome(result.properties)]).toEqual([
    verdict,
    outcome,
  ]);
  expect(result.notes.some(({ kind }) => kind === 'mechanism-differs')).toBe(verdict === 'skipped');
});

it.each([
  [{}, 'skipped'],
  [{ properties: { 'expectations-met': 'holds' } }, 'violated'],
])('an unmet requirement of an edited scenario with %j is %s', (keys, verdict) => {
  const subject = createStoreSubject(
    {},
    { ...SHORT, require: { states: { n1: 'never' } }, ...keys },
  );
  const result = runScenario({ ...compileDocument(subject), isEdited: true }, { seed: '1' });
  expect(listVerdicts(result)[EXPECTATIONS_MET]).toBe(verdict);
});

it.each([
  [{}, 'skipped'],
  [{ first: 'holds' }, 'vacuous'],
])('a check that the protocol skips, with %j, is %s', (properties, verdict) => {
  const listSkipped = () => [{ property: 'first', reason: 'off' }];
  const result = runStore({ checks: { listSkipped } }, { ...SHORT, properties });
  expect(listVerdicts(result)).toMatchObject({ first: verdict, second: 'holds' });
});

it.each([
  ['heal', { liveness: 'none' }, 'skipped'],
  ['heal', {}, 'holds'],
  ['idle', {}, 'skipped'],
  ['idle', { idle: '10ms' }, 'holds'],
])('an invariant that applies from the %s, with %j, is %s', (from, keys, verdict) => {
  const invariants = [{ name: 'first', statement: 'first', source: 'test', from }];
  expect(listVerdicts(runStore({ checks: { invariants } }, { ...SHORT, ...keys }))['first']).toBe(
    verdict,
  );
});

it('a client that refuses its reads at once misses the liveness bound', () => {
  const subject = createStoreSubject({}, SHORT);
  const createClient = ({ complete }) => ({
    perform: (_request, token) => complete(token, { type: 'fail', error: 'refused' }),
    onMessage: () => undefined,
  });
  const store = { ...subject.protocols['store'], createClient };
  const result = runScenario(compileDocument({ ...subject, protocols: { store } }), { seed: '1' });
  expect([listVerdicts(result)['liveness'], result.virtualUs]).toEqual(['violated', 220_000]);
});
