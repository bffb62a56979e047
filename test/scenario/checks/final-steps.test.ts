// Tests the liveness phase when reads differ or writes fail, and the checks that a run may skip.
import { describe, expect, it } from 'vitest';

import { getOutcome } from '../../../src/scenario/index.ts';
import { BUG_ACTS, EXPECTATIONS_MET } from '../../../src/scenario/model/property-names.ts';
import { runToy, WORKLOAD } from '../run-toy.ts';
import {
  BOUND_US,
  HEAL_US,
  listVerdicts,
  runStore,
  toScript,
  type Respond,
} from './scripted-store.ts';

const FAIL = { type: 'fail', error: 'refused' };
const CONVERGENCE = 'quiescent-convergence';
const listFinal = ({ history }, f: string) =>
  history.operations().filter((one) => one.f === f && one.invokeTimeUs >= HEAL_US);

describe('a replica that catches up only with the next write', () => {
  const run = (keys: object) => {
    let hasWritten = false;
    const respond: Respond = ({ f, client, nowUs }) => {
      hasWritten ||= f === 'write' && nowUs > HEAL_US;
      return f === 'read' && client === 3 && !hasWritten ? { type: 'ok', value: null } : undefined;
    };
    const checks = 'suiteLevel' in keys ? {} : { consistency: () => [CONVERGENCE] };
    return runStore({ respond, checks }, { ...toScript('c1 write x 1'), ...keys });
  };

  it.each([
    [{}, 'violated'],
    [{ suiteLevel: 'causal' }, 'holds'],
    [{ suiteLevel: 'causal', properties: { [CONVERGENCE]: 'holds' } }, 'violated'],
    [{ suiteLevel: 'causal', liveness: { within: '200ms', check: 'reads' } }, 'violated'],
  ])('with %j: %s', (keys, verdict) => {
    const result = run(keys);
    expect(listVerdicts(result)[CONVERGENCE]).toBe(verdict);
    const [write] = listFinal(result, 'write');
    expect(write?.invokeTimeUs >= HEAL_US + BOUND_US / 2).toBe(verdict === 'holds');
  });

  it.each([
    ['full', [0, 12, 34, 56, 78, 100, 122, 144, 166, 188]],
    ['reads', [0, 12, 34, 76, 158]],
  ])('is polled with backoff by the check %s', (check, timesMs) => {
    const reads = listFinal(run({ liveness: { within: '200ms', check } }), 'read');
    const rounds = [...new Set(reads.map(({ invokeTimeUs }) => (invokeTimeUs - HEAL_US) / 1000))];
    // The first round only shows that the clients are served.
    expect(rounds.slice(1).map((ms) => ms - rounds[1])).toEqual(timesMs);
  });
});

describe('the final writes', () => {
  it.each([
    [1, 1, 1, 1],
    [3, 1, 5, 1],
    [2, 5, 7, 5],
    [2, 12, 10, 8],
  ])('of %i clients on %i keys are %i, on %i keys', (clients, keys, count, written) => {
    const workload = { mix: { read: 1, write: 1 }, keys, think: '30ms' };
    const writes = listFinal(
      runStore({}, { topology: { servers: 2, clients }, workload }),
      'write',
    );
    expect([writes.length, new Set(writes.map(({ key }) => key)).size]).toEqual([count, written]);
  });

  it.each([
    [{}, 2, 'holds'],
    [{}, 10, 'violated'],
    [{ drop: '0.0001%' }, 2, 'holds'],
    [{ drop: '0.0001%' }, 21, 'violated'],
  ])('with the network %j, of which %i fail: %s', (network, failures, verdict) => {
    let left = failures;
    const respond: Respond = ({ f, nowUs }) =>
      f === 'write' && nowUs > HEAL_US && left-- > 0 ? FAIL : undefined;
    const keys = { ...toScript('c1 write x 1'), network: { latency: '1ms', ...network } };
    expect(listVerdicts(runStore({ respond }, keys))['liveness']).toBe(verdict);
  });

  it.each([
    [['ping', 'write'], ['write'], ['write', 'write']],
    [
      ['ping', 'write'],
      ['write', 'ping'],
      ['ping', 'write'],
    ],
    [['append', 'ping', 'write'], ['read'], ['ping', 'ping']],
    [['append'], ['read'], []],
  ])('choose from %j, after a script of %j: %j', (offered, used, expected) => {
    const result = runStore(
      {
        workload: { createFinalWrite: ({ generate }) => generate(offered) },
        checks: { model: null },
      },
      toScript(...used.map((f) => `c1 ${f} x${f === 'write' ? ' 1' : ''}`)),
    );
    const writes = result.history
      .operations()
      .slice(used.length)
      .filter(({ f }) => f !== 'read');
    expect(writes.slice(0, 2).map(({ f }) => f)).toEqual(expected);
    expect(result.notes.some(({ kind }) => kind === 'unchecked-writes')).toBe(writes.length === 0);
  });

  it('compare and set from the value that was read last', () => {
    const workload = {
      operations: ['read', 'write', 'cas'],
      createFinalWrite: ({ generate }) => generate(['cas']),
    };
    const result = runStore({ workload, checks: { model: null } }, toScript('c1 write x 7'));
    expect(listFinal(result, 'cas')[0]).toMatchObject({ input: [7, expect.anything()] });
  });
});

it.each([
  [{}, 'inconclusive'],
  [toScript('c1 write x 1', 'c2 read x'), 'passed'],
  [{ require: { events: [{ message: 'request' }] } }, 'passed'],
])('a run with %j in which every write fails is %s', (keys, outcome) => {
  const respond: Respond = ({ f }) => (f === 'write' ? FAIL : undefined);
  const result = runStore({ respond }, { liveness: 'none', ...keys });
  expect(getOutcome(result.properties)).toBe(outcome);
});

it.each([
  ['stale', {}, 'holds'],
  ['throws', {}, 'vacuous'],
  ['throws', { judgeBug: false }, undefined],
  ['throws', { verdictsOnly: true }, 'vacuous'],
  ['throws', { untilEvent: 1_000_000 }, undefined],
  ['mute', {}, undefined],
])('the planted bug %s, with %j, acts: %s', (bug, options, verdict) => {
  const script =
    'script: [{ at: 1ms, client: c1, do: write, value: 1 }, { at: 2ms, client: c2, do: read }]';
  // The read overlaps the write, so a stale value is allowed.
  const liveness = bug === 'mute' ? [] : ['liveness: none'];
  const result = runToy([`bug: ${bug}`, script, ...liveness], options);
  expect(listVerdicts(result)[BUG_ACTS]).toBe(verdict);
});

it.each([
  [{}, 'violated'],
  [{ untilEvent: 10 }, 'cut short'],
])('an unmet requirement in a run with %j is %s', (options, verdict) => {
  const result = runToy([WORKLOAD, 'require: { states: { n1: never } }'], options);
  expect(listVerdicts(result)[EXPECTATIONS_MET]).toBe(verdict);
});
