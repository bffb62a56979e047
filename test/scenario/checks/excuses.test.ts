// An excuse covers one violation, and never hides another.
import { describe, expect, it } from 'vitest';

import { getOutcome } from '../../../src/scenario/index.ts';
import { excusedOf, runText, violatedOf } from '../../protocols/run-text.ts';
import { HEAL_US, listVerdicts, runStore, toScript, type Respond } from './scripted-store.ts';

const findExemption = (_monitor, _property, _faults, _isUnreliable, { violation }) =>
  violation?.brokenAssumption ?? null;

describe('a violation of an invariant', () => {
  /** Each request violates one invariant. A `?` marks a broken assumption. */
  const run = (names: string[], keys = {}) => {
    const respond: Respond = ({ monitor }) => {
      const [name, excuse] = names.shift()?.split('?') ?? [];
      if (name !== undefined)
        monitor.violate(name, { brokenAssumption: excuse === undefined ? null : 'a pause' });
    };
    return runStore({ respond, checks: { findExemption } }, keys);
  };

  it.each([
    [[], {}, 'holds', 'holds', 'passed'],
    [['first?'], {}, 'excused', 'holds', 'passed'],
    [['first'], {}, 'violated', 'holds', 'failed'],
    [['first'], { runToEnd: false }, 'violated', 'cut short', 'failed'],
    [['first?', 'first'], {}, 'violated', 'holds', 'failed'],
    [['first?', 'second'], {}, 'excused', 'violated', 'failed'],
    [['first', 'second'], { runToEnd: true }, 'violated', 'violated', 'failed'],
    [['first', 'second'], { properties: { second: 'holds' } }, 'violated', 'violated', 'failed'],
    [['first'], { properties: { second: 'holds' } }, 'violated', 'holds', 'failed'],
    [['first?'], { properties: { first: 'violated' } }, 'violated', 'holds', 'passed'],
    [['first', 'second'], { properties: { first: 'violated' } }, 'violated', 'violated', 'failed'],
    [[], { properties: { first: 'violated' } }, 'holds', 'holds', 'failed'],
    [['first?'], { properties: { first: 'holds' } }, 'vacuous', 'holds', 'inconclusive'],
  ])('%j with %j: %s and %s', (names, keys, first, second, outcome) => {
    const result = run([...names], keys);
    expect(listVerdicts(result)).toMatchObject({ first, second });
    expect(getOutcome(result.properties)).toBe(outcome);
  });

  const KILL = { at: '1ms', for: '5ms', kind: 'kill', target: 'n2' };
  it.each([
    [{}, [], false],
    [{ faults: [KILL] }, ['kill'], false],
    [{ faults: [{ ...KILL, at: '90ms' }] }, [], false],
    [{ network: { latency: '1ms', drop: '1%' } }, ['messages'], true],
    [{ network: { latency: '1ms', duplicate: '1%' } }, [], true],
    [{ network: { latency: '1ms', reorder: '1%' } }, [], true],
  ])('is offered to the protocol with the faults so far: %j', (keys, faults, isUnreliable) => {
    const calls: unknown[] = [];
    runStore(
      {
        respond: ({ monitor, nowUs }) => void (nowUs > 20_000 && monitor.violate('first')),
        checks: { findExemption: (_monitor, ...rest) => (calls.push(rest.slice(0, 3)), null) },
      },
      keys,
    );
    expect(calls[0]).toEqual(['first', faults, isUnreliable]);
  });
});

describe('an anomaly of the history', () => {
  /** The reads of `a` and `b` are stale, and those of `c` return a value that nobody wrote. */
  const respond: Respond = ({ f, key }) =>
    f === 'read' && key !== 'd' ? { type: 'ok', value: key === 'c' ? 99 : null } : undefined;
  const run = (reads: string, excused: string, keys = {}) => {
    const excuseKeys = (_monitor, _property, _faults, _isUnreliable, { operations }) =>
      operations.every(({ key }) => excused.includes(key)) ? 'a lost disk' : null;
    const script = toScript(
      ...[...new Set(reads)].map((key) => `c1 write ${key} 1`),
      ...[...reads].map((key) => `c1 read ${key}`),
    );
    const result = runStore(
      { respond, checks: { findExemption: excuseKeys } },
      { ...script, liveness: 'none', ...keys },
    );
    const found = result.properties.find(({ name }) => name === 'linearizable')!;
    const getKey = ({ operations }) => result.history.operation(operations[0]).key;
    return found.verdict === 'violated'
      ? [found, ...(found.further ?? [])].map(getKey).join()
      : listVerdicts(result)['linearizable'];
  };

  it.each([
    ['d', 'a', 'holds'],
    ['a', '', 'a'],
    ['ad', 'a', 'excused'],
    ['aaaaaaad', 'a', 'excused'],
    ['ab', 'a', 'b'],
    ['aaaaaaab', 'a', 'b'],
    ['ab', 'ab', 'excused'],
    ['abc', 'ab', 'c'],
  ])('with reads of %s, of which "%s" are excused: %s', (reads, excused, expected) => {
    expect(run(reads, excused)).toBe(expected);
  });

  it('does not hide a later anomaly of the same key, however many were excused', () => {
    const reads = Array.from({ length: 7 }, () => 'c1 read a');
    const excuseEarly = (_monitor, _property, _faults, _isUnreliable, { operations }) =>
      operations.some(({ index }) => index === reads.length) ? null : 'a lost disk';
    const result = runStore(
      { respond, checks: { findExemption: excuseEarly } },
      { ...toScript('c1 write a 1', ...reads), liveness: 'none' },
    );
    expect(listVerdicts(result)['linearizable']).toBe('violated');
  });

  it('is followed by one of each other kind in a run to the end', () => {
    expect([run('abc', ''), run('abc', '', { runToEnd: true })]).toEqual(['c', 'c,a']);
    expect(run('abc', 'c', { runToEnd: true })).toBe('a');
  });
});

it.each([
  ['a lost disk', 'excused'],
  [null, 'violated'],
])('a missed liveness bound with the excuse %s is %s', (excuse, verdict) => {
  const bounds: unknown[] = [];
  const result = runStore({
    respond: ({ nowUs, client }) => (nowUs > HEAL_US && client === 3 ? null : undefined),
    checks: { findExemption: (...args) => (bounds.push(args[4].missedBound), excuse) },
  });
  expect(listVerdicts(result)['liveness']).toBe(verdict);
  expect(bounds).toEqual([{ boundUs: 200_000, clients: [3], unhealed: [] }]);
});

describe('a disk that is restored from a backup', () => {
  const RESTORE = { at: '30ms', for: '5ms', kind: 'disk-restore', target: 'c', to: '10ms' };
  const RAFT = `protocol: raft
topology: { servers: [a, b, c], clients: [c1, c2] }
network: { latency: 5ms }
duration: 3s
liveness: none
script:
  - { at: 500ms, client: c1, do: write, key: x, value: 1 }
  - { at: 1500ms, client: c2, do: write, key: x, value: 2 }
  - { at: 2800ms, client: c1, do: read, key: x }
faults:
  - { at: 10ms, kind: fire-timer, target: a, timer: election }
  - { at: 1s, kind: partition, groups: [[a, c1], [b, c, c2]] }
  - ${JSON.stringify({ ...RESTORE, at: '700ms', to: '400ms' })}
`;

  it('excuses what its node lacks at the restart', () => {
    const result = runText(RAFT);
    expect([violatedOf(result), excusedOf(result)]).toEqual([[], ['recovery-is-faithful']]);
  });

  it.each(['', 'properties: { linearizable: violated }'])('excuses no later bug: %s', (line) => {
    expect(violatedOf(runText(`${RAFT}bug: local-leader-read\n${line}`))).toContain(
      'reads-are-fresh',
    );
  });
});

it.each([
  [true, [], ['terms-settle']],
  [false, [], []],
])('Raft excuses unstable terms only after a removal (%s)', (removes, violated, excused) => {
  const result = runText(
    `protocol: raft
topology: { servers: [n0, n1, n2, n3], clients: 1 }
config: { reconfigureEvery: 60s, checkQuorum: true }
network: { latency: 5ms }
duration: 6s
idle: 3s
liveness: { check: reads }
properties: { terms-settle: may-fail }
workload: { mix: { write: 1 }, think: 500ms }
faults:
  - { at: 10ms, kind: fire-timer, target: n1, timer: election }
  - { at: 1s, kind: isolate, target: n0, for: 4s }
${removes ? '  - { at: 2s, kind: fire-timer, target: n1, timer: operator-reconfigure }' : ''}`,
    '3',
  );
  expect(violatedOf(result)).toEqual(violated);
  expect(excusedOf(result).filter((name) => name === 'terms-settle')).toEqual(excused);
});
