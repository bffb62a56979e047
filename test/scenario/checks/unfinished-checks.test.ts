// A verdict stands only if the rest of the run could not have changed it.
import { expect, it } from 'vitest';

import { markUnfinished } from '../../../src/scenario/checks/unfinished-checks.ts';
import { FAULTS_TOOK_EFFECT } from '../../../src/scenario/model/property-names.ts';

const HOLDS = { verdict: 'holds' };
const UNDECIDED = { verdict: 'inconclusive' };
const STOPPED = { isStopped: true, other: 'violated' };
const TRUNCATED = { truncated: true };
const EXPIRED = { isSettled: false, other: 'violated' };
const EXPECTED = { declared: { other: 'violated', idle: 'holds' } };

function mark(name: string, result: object | null, options: Record<string, unknown>) {
  const { other = 'holds', isStopped = false, truncated = false, isSettled = true } = options;
  const { declared = {}, checksProgress = true, steps = {} } = options;
  const invariants = [{ name: 'idle', from: 'idle' }, { name: 'p' }];
  const scenario = { declared, checksProgress, subject: { invariants, ...steps } };
  const world = { scenario, isStoppedByViolation: isStopped, obstacle: null };
  const findings = [
    [name, result],
    ['other', { verdict: other }],
    ['absent', null],
  ];
  const [[, marked]] = markUnfinished(world, findings, { isSettled }, truncated);
  return marked?.cutShort ? 'cut short' : marked?.verdict;
}

it.each([
  ['p', HOLDS, {}, 'holds'],
  ['p', HOLDS, STOPPED, 'cut short'],
  ['p', HOLDS, TRUNCATED, 'cut short'],
  ['p', HOLDS, EXPIRED, 'holds'],
  ['p', { verdict: 'violated' }, STOPPED, 'violated'],
  ['p', { ...HOLDS, excused: true }, STOPPED, 'holds'],
  ['p', { ...HOLDS, notJudged: 'off', procedure: 'not asked' }, STOPPED, 'holds'],
  ['p', { ...HOLDS, notJudged: 'no read', procedure: 'none' }, STOPPED, 'cut short'],
  ['p', UNDECIDED, STOPPED, 'inconclusive'],
  ['p', UNDECIDED, TRUNCATED, 'inconclusive'],
  ['p', UNDECIDED, { ...TRUNCATED, other: 'violated' }, 'cut short'],
  ['linearizable', UNDECIDED, STOPPED, 'cut short'],
  ['linearizable', UNDECIDED, { ...EXPIRED, ...EXPECTED }, 'inconclusive'],
  ['p', null, STOPPED, undefined],
  ['p', null, { ...STOPPED, declared: { p: 'holds' } }, 'cut short'],
  ['p', null, { ...EXPIRED, declared: { p: 'holds' } }, undefined],
  [FAULTS_TOOK_EFFECT, HOLDS, STOPPED, 'holds'],
  [FAULTS_TOOK_EFFECT, { verdict: 'vacuous' }, STOPPED, 'cut short'],
  ['idle', HOLDS, { other: 'violated' }, 'holds'],
  ['idle', HOLDS, EXPIRED, 'cut short'],
  ['idle', HOLDS, { ...EXPIRED, ...EXPECTED }, 'inconclusive'],
  ['idle', HOLDS, { ...TRUNCATED, ...EXPECTED }, 'cut short'],
  ['liveness', HOLDS, STOPPED, 'holds'],
  ['liveness', HOLDS, EXPIRED, 'holds'],
  ['liveness', HOLDS, { ...EXPIRED, steps: { createFinalWrite: true } }, 'cut short'],
  ['liveness', HOLDS, { ...EXPIRED, steps: { exerciseFeatures: true } }, 'cut short'],
  ['liveness', HOLDS, { ...EXPIRED, steps: { readsAfterPending: true } }, 'cut short'],
  [
    'liveness',
    HOLDS,
    { ...EXPIRED, checksProgress: false, steps: { createFinalWrite: true } },
    'holds',
  ],
])('%s with the result %j in the run %j: %s', (name, result, options, verdict) => {
  expect(mark(name, result, options)).toBe(verdict);
});
