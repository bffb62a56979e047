// Which aspects one run of nodes or services counts as tested.
import { expect, it } from 'vitest';

import { REQUESTS_RECOVER, runScenario, UNTESTED_HISTORY } from '../../../src/scenario/index.ts';
import { measureCoverage } from '../../../src/search/campaign/coverage-tally.ts';
import { compileDocument } from '../../../src/search/index.ts';
import { definePayment } from '../small-runs/payment.ts';

const listAspects = (result, properties) =>
  Object.fromEntries(
    Object.entries(measureCoverage('s', result, properties).aspects!).map(
      ([name, { tested, untested, example }]) => {
        expect([untested, example?.seed]).toEqual(tested === 1 ? [0, undefined] : [1, '7']);
        return [name.slice(2), tested];
      },
    ),
  );

const PAYMENT = runScenario(compileDocument(definePayment(false)), { seed: '7' });
const STOPPED = { world: Object.create(PAYMENT.world, { isStoppedByViolation: { value: true } }) };
const REQUIRED = { scenario: { ...PAYMENT.scenario, requiredChecks: ['other', 'check'] } };
const withSuccesses = (ok: number) => ({
  operations: new Map([
    ['read', { ok: 0 }],
    ['write', { ok }],
  ]),
});
const NO_READS = { notes: [{ kind: 'other' }, { kind: UNTESTED_HISTORY }] };

it.each([
  ['liveness', 'holds', {}, { liveness: 1 }],
  ['liveness', 'vacuous', {}, { liveness: 0 }],
  ['liveness', 'violated', {}, {}],
  ['liveness', 'holds', STOPPED, { liveness: 1 }],
  ['liveness', 'vacuous', STOPPED, {}],
  ['check', 'vacuous', {}, {}],
  ['check', 'holds', REQUIRED, { check: 1 }],
  ['check', 'violated', REQUIRED, { check: 1 }],
  ['check', 'vacuous', REQUIRED, { check: 0 }],
  ['check', 'skipped', REQUIRED, { check: 0 }],
  [REQUESTS_RECOVER, 'skipped', {}, {}],
  ['sequential', 'holds', {}, { sequential: 1, 'sequential/results': 1 }],
  ['sequential', 'holds', NO_READS, { sequential: 1 }],
  ['sequential', 'skipped', {}, { sequential: 1 }],
  ['sequential', 'vacuous', withSuccesses(0), { sequential: 0 }],
  ['sequential', 'vacuous', withSuccesses(1), { sequential: 0, 'sequential/results': 0 }],
])('%s with the verdict %s: %#', (name, verdict, fields, aspects) => {
  const skipped = verdict === 'skipped' && { verdict: 'holds', notJudged: 'off' };
  const property = { name, verdict, sentence: '', because: [], ...skipped };
  expect(listAspects({ ...PAYMENT, ...fields }, [property])).toEqual(aspects);
});
