import { expect, it } from 'vitest';

import { checkAuditReports } from '../../tools/release/audit.mjs';
import { checkBug } from '../../tools/release/bug-steps.mjs';
import { checkRace } from '../../tools/release/race-steps.mjs';
import { listSeededFiles } from '../../tools/release/test-files.mjs';
import { NEEDS_GIT } from '../support/git.ts';

const PASSED = { verdict: 'passed', runs: 10, inconclusive: 0, failures: [], reasons: [] };

it('lists a known false alarm as a miss, and fails for any other', () => {
  const check = (name, property) =>
    checkRace({ name, variant: 'fixed', verdict: 'violated', buckets: [{ property }] });
  expect(check('librechat-credits', 'requests-atomic').status).toBe('missed');
  expect(() => check('librechat-credits', 'no-exceptions')).toThrow('no-exceptions');
  expect(() => check('dust-action', 'requests-atomic')).toThrow('requests-atomic');
});

it('fails for an advisory of a bundled package, and never passes without a report', () => {
  const report = { vulnerabilities: { eslint: {} } };
  expect(checkAuditReports([report], ['yaml']).status).toBeUndefined();
  expect(() => checkAuditReports([report], ['eslint'])).toThrow('eslint');
  expect(checkAuditReports([{ statusCode: 405 }], ['yaml']).status).toBe('skipped');
  expect(() => checkAuditReports([{ statusCode: 503 }], ['yaml'])).toThrow('network');
});

it('fails for a missed bug, and for an untraced failure or an error of its fixed release', () => {
  const check = (fixed, failingRun = '1') =>
    checkBug({ run: '1' }, { failingRun, fixed: fixed && { ...PASSED, ...fixed } });
  expect(checkBug(null, { failingRun: null, fixed: null }).status).toBe('missed');
  expect(check({ failures: [{ explanation: 'another bug' }] }).notes).toEqual([]);
  expect(() => check(null, null)).toThrow('found');
  expect(() => check({ failures: [{ explanation: null, sentence: 'hangs' }] })).toThrow('hangs');
  expect(() => check({ divergences: 1 })).toThrow('divergences');
});

it('counts a race as found only if its own property fails', () => {
  const check = (name, property) =>
    checkRace({
      name,
      variant: 'buggy',
      verdict: 'violated',
      buckets: [{ property, seed: '1.e99' }],
    });
  expect(check('logto-cache', 'requests-linearizable').notes[0]).toContain('1.e99');
  expect(() => check('logto-cache', 'requests-atomic')).toThrow('requests-linearizable');
  expect(() => check('unlisted', 'requests-atomic')).toThrow('finds.json');
});

it.each([
  { verdict: 'inconclusive', inconclusive: 10 },
  { verdict: 'inconclusive' },
  { verdict: 'violated', inconclusive: 9, failures: [{ explanation: 'another bug' }] },
  { runs: 0 },
])('passes no step whose campaign has %j', (campaign) => {
  const fixed = { ...PASSED, ...campaign };
  expect(checkBug({ run: '1' }, { failingRun: '1', fixed }).status).toBe('inconclusive');
  expect(() =>
    checkRace({ ...fixed, name: 'dust-action', variant: 'fixed', buckets: [] }),
  ).toThrow();
});

it(
  'gives new seeds to the files that generate their cases, also through a helper',
  NEEDS_GIT,
  () => {
    const files = listSeededFiles();
    expect(files).toContain('test/checker/small-oracles.test.ts');
    expect(files).toContain('test/checker/transactions/isolation.test.ts');
    expect(files).not.toContain('test/release/check.test.ts');
  },
);
