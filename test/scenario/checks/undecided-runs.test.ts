// A run that reached a limit, or that tested nothing, does not pass.
import { describe, expect, it } from 'vitest';

import { createProperty } from '../../../src/scenario/checks/check-result.ts';
import { checkLevels } from '../../../src/scenario/checks/level-checks.ts';
import { applyLimits } from '../../../src/scenario/checks/simulator-limits.ts';
import { getOutcome } from '../../../src/scenario/index.ts';
import { findUndecided } from '../../../src/search/campaign/tally.ts';
import { SimulatorLimits } from '../../../src/sim/engine/limits.ts';
import { scriptHistory } from '../../checker/consistency/lattice/scripted-history.ts';
import { runToy } from '../run-toy.ts';
import { listVerdicts, runStore, toScript, type Respond } from './scripted-store.ts';

const FAIL = { type: 'fail', error: 'refused' };
const failOn =
  (isRefused: Respond): Respond =>
  (request) =>
    isRefused(request) ? FAIL : undefined;

it.each([
  [['holds'], 'passed'],
  [['holds', 'inconclusive'], 'inconclusive'],
  [['holds', 'vacuous'], 'inconclusive'],
  [['holds', 'cut short'], 'inconclusive'],
  [['violated', 'inconclusive'], 'failed'],
  [['expected', 'cut short'], 'passed'],
  [['expected', 'inconclusive'], 'inconclusive'],
  [['missing', 'inconclusive'], 'failed'],
])('the outcome of %j is %s', (verdicts, outcome) => {
  const SPECIAL = {
    'cut short': { verdict: 'inconclusive', cutShort: true },
    expected: { verdict: 'violated', declared: 'violated' },
    missing: { verdict: 'holds', declared: 'violated' },
  };
  const properties = verdicts.map((verdict) =>
    createProperty('p', SPECIAL[verdict] ?? { verdict }),
  );
  expect(getOutcome(properties)).toBe(outcome);
});

it.each([
  ['violated', 'violated', undefined],
  ['violated', 'holds', 'second'],
  ['holds', 'violated', 'second'],
])(
  'in a campaign, after a property that %s as expected, an open one that is declared %s leaves %s undecided',
  (first, declared, name) => {
    const properties = [
      createProperty('first', { verdict: first }, first),
      createProperty('second', { verdict: 'inconclusive' }, declared),
    ];
    expect(findUndecided(properties)?.name).toBe(name);
  },
);

it.each([{}, { liveness: 'none' }, { properties: { first: 'violated' } }])(
  'a run that reaches its event limit decides nothing: %j',
  (keys) => {
    const result = runStore({}, { ...keys, maxEvents: 30 });
    expect(getOutcome(result.properties)).toBe('inconclusive');
    expect(Object.values(listVerdicts(result))).not.toContain('holds');
  },
);

it.each([
  [0, 'violated'],
  [12, 'inconclusive'],
])('a level with %i more ambiguous reads, on the budget of a run, is %s', (count, verdict) => {
  const ambiguous = Array.from({ length: count }, (_, key) => [
    ...['c3', 'c4'].map((client) => `${client} write k${key} 1`),
    `c5 read k${key} 1`,
  ]);
  // Whichever write of x the client read, it must also see a write of y.
  const writes = ['c1 write y 5', 'c1 write x 1', 'c2 write y 6', 'c2 write x 1'];
  const history = scriptHistory(...ambiguous.flat(), ...writes, 'c0 read x 1', 'c0 read y null');
  const query = { model: 'kv', levels: ['weak-causal'], quietAfter: null } as const;
  expect(checkLevels(history, query).get('weak-causal')!.verdict).toBe(verdict);
});

it.each([
  [['serializable'], 'inconclusive'],
  [[], 'skipped'],
])('a level that does not fit the model, with the declarations %j: %s', (declared, verdict) => {
  const history = scriptHistory('c0 enqueue x 1', 'c0 enqueue x 2', 'c0 dequeue x 2');
  const query = { model: 'queue', levels: ['serializable'], quietAfter: null, declared } as const;
  const result = checkLevels(history, query).get('serializable')!;
  expect(listVerdicts({ properties: [createProperty('p', result)] })['p']).toBe(verdict);
});

it('idle clients do not make a run with a fault inconclusive', () => {
  const { properties } = runToy(['faults: [{ at: 50ms, kind: kill, target: n1 }]', 'script: []']);
  expect(getOutcome(properties)).toBe('passed');
});

describe('coverage', () => {
  const pause = (at: string, length: string) => ({ at, for: length, kind: 'pause', target: 'n1' });
  const beforeHeal = ({ nowUs }) => nowUs < 100_000;

  it.each<[string, Respond | undefined, object, string]>([
    ['successes', undefined, {}, 'passed'],
    ['no success before the heal', failOn(({ nowUs }) => nowUs < 101_000), {}, 'inconclusive'],
    ['no successful write', failOn(({ f }) => f === 'write'), { liveness: 'none' }, 'inconclusive'],
    ['no successful read', failOn(({ f }) => f === 'read'), { liveness: 'none' }, 'inconclusive'],
    ['a script that fails', failOn(beforeHeal), toScript('c1 write x 1'), 'inconclusive'],
    ['a short outage', undefined, { faults: [pause('30ms', '45ms')] }, 'passed'],
    ['a long outage', undefined, { faults: [pause('30ms', '70ms')] }, 'inconclusive'],
    [
      'two short outages',
      undefined,
      { faults: [pause('70ms', '30ms'), pause('30ms', '40ms')] },
      'inconclusive',
    ],
    [
      'a required success during faults',
      undefined,
      { faults: [pause('90ms', '10ms')], require: { okDuringFaults: ['write'] } },
      'inconclusive',
    ],
    [
      'a fault without an effect',
      undefined,
      { faults: [{ ...pause('1ms', '5ms'), kind: 'isolate', target: 'n2' }] },
      'inconclusive',
    ],
    [
      'a fault that may miss',
      undefined,
      { faults: [{ ...pause('1ms', '5ms'), kind: 'isolate', target: 'n2', mayMiss: true }] },
      'passed',
    ],
  ])('with %s', (_, respond, keys, outcome) => {
    expect(getOutcome(runStore({ respond }, keys).properties)).toBe(outcome);
  });
});

describe('without a model', () => {
  const stale: Respond = ({ f }) => (f === 'write' ? undefined : { type: 'ok', value: 7 });

  it.each([
    ['infer', undefined, 'read', 'holds', 'inferred-model'],
    ['infer', stale, 'read', 'violated', 'inferred-model'],
    ['infer', stale, 'ping', 'vacuous', undefined],
    ['infer', () => ({ type: 'ok' }), 'ping', 'skipped', 'unchecked-history'],
    ['note', stale, 'read', undefined, 'unchecked-history'],
  ])('%s: %#', (fallback, respond, f, verdict, note) => {
    const result = runStore(
      { respond, checks: { model: null, withoutModel: () => fallback } },
      { ...toScript('c1 write x 1', `c2 ${f} x`), liveness: 'none' },
    );
    expect(listVerdicts(result)['linearizable']).toBe(verdict);
    expect(result.notes[0]?.kind).toBe(note);
  });
});

describe('a limit of the simulator at event 10', () => {
  const USE = { node: 'n1', feature: 'fork', message: 'fork is not simulated' };
  const error = new Error('wrapped', { cause: new Error('no fork') });
  /** Returns what is left of a violation at this event, or of a pass if there is none. */
  const apply = (reach: (limits: SimulatorLimits) => unknown, event?: number | null, run = {}) => {
    const limits = new SimulatorLimits(() => ({ event: 10, timeUs: 100 }));
    reach(limits);
    const verdict = event === undefined ? 'holds' : 'violated';
    const failures = typeof event === 'number' ? [{ event, timeUs: 10 * event, error }] : [];
    const ended = { history: scriptHistory(), failures, faults: [], virtualUs: 999, ...run };
    const properties = [createProperty('p', { verdict, event: event ?? null })];
    return getOutcome(applyLimits(limits, ended, properties)?.properties ?? properties);
  };
  const KILLED = { faults: [{ startUs: 100 }] };

  it.each<[string, (limits: SimulatorLimits) => unknown, string[], object?]>([
    ['rejected', (one) => one.reject(USE), ['inconclusive', 'failed', 'inconclusive']],
    ['tolerated', (one) => one.tolerate(USE), ['passed', 'failed', 'inconclusive']],
    [
      'probed',
      (one) => one.tolerate({ ...USE, probeError: 'other' }),
      ['passed', 'failed', 'failed'],
    ],
    [
      'probed and thrown',
      (one) => one.tolerate({ ...USE, probeError: 'no fork' }),
      ['passed', 'failed', 'inconclusive'],
    ],
    [
      'unrealistic without a fault',
      (one) => one.tolerate({ ...USE, needsFault: true }),
      ['inconclusive', 'failed', 'inconclusive'],
    ],
    [
      'realistic after a fault',
      (one) => one.tolerate({ ...USE, needsFault: true }),
      ['passed', 'failed', 'inconclusive'],
      KILLED,
    ],
    ['suspected', (one) => one.suspect(USE, 0), ['passed', 'failed', 'inconclusive']],
  ])('%s: a pass, an earlier violation and one at the limit', (_, reach, outcomes, run) => {
    expect([undefined, 9, 10].map((event) => apply(reach, event, run))).toEqual(outcomes);
  });

  it('does not explain a crash after its period', () => {
    expect(apply((one) => one.suspect(USE, 9), 11)).toBe('failed');
  });
});
