import { describe, expect, it } from 'vitest';

import { formatConsequences } from '../../src/report/text/consequence-lines.ts';
import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { getOutcome, type RunResult } from '../../src/scenario/run/run-result.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import { parseSchedule } from '../../src/scenario/compile/schedule-file.ts';
import { toFaultEntry } from '../../src/scenario/compile/write-fault.ts';
import { listWarnings } from './spec/marked-file.ts';

function run(protocol: string, fault: string, lines = '', seed = '1'): RunResult {
  const text = `protocol: ${protocol}\nduration: 3s\nliveness: none\nfaults: [${fault}]\n${lines}`;
  return runScenario(compileScenario(text, 't.yaml', PROTOCOLS), { seed });
}

describe('the target `holder`', () => {
  const script = 'clients: 3\nscript: [{ at: 2s, client: c2, do: increment }]';

  it.each(['redlock', 'zookeeper', 'etcd'])('waits until a client of %s holds the lock', (name) => {
    const [fault] = run(name, '{ at: 1s, kind: pause, target: holder, for: 1ms }', script).faults;
    expect(fault!.targets).toEqual(['c2']);
    expect(fault!.startUs).toBeGreaterThan(2_000_000);
  });

  it('makes the run inconclusive if no client holds the lock again', () => {
    const { properties } = run('redlock', '{ at: 2.9s, kind: pause, target: holder }', script);
    expect(getOutcome(properties)).toBe('inconclusive');
    expect(properties.flatMap(({ because }) => because).join()).toContain('no client held');
  });
});

describe('the target `coordinator`', () => {
  it.each([
    ...['commit', 'three-phase', 'paxos-commit', 'tcc', 'saga'].map((name) => [name, 'n1']),
    ['percolator', 'c1'],
  ])('of %s is %s', (name, node) => {
    const script = 'script: [{ client: c1, do: transfer, value: { to: y, amount: 1 } }]';
    const { faults } = run(name, '{ kind: kill, target: coordinator, for: 1s }', script);
    expect(faults[0]!.targets).toEqual([node]);
  });

  it('is not the server that merely has this name, which gets a warning', () => {
    expect(listWarnings('protocol: 2pc\nnodes: [a, b, coordinator]')).toHaveLength(1);
  });
});

it.each(['1', '2', '3', '4'])('a majority has three of five Redis servers on seed %s', (seed) => {
  const { faults } = run('redlock', '{ kind: kill, target: majority }', 'clients: 0', seed);
  expect(faults[0]!.targets).toHaveLength(3);
  expect(faults[0]!.targets).not.toContain('store');
});

describe('the groups of a partition', () => {
  const partition = (groups: string, at = '1s'): RunResult =>
    run('raft', `{ at: ${at}, kind: partition, groups: ${groups} }`, 'clients: 2\nscript: []');

  it.each([
    ['[leader, rest]', [1, 4]],
    ['[majority, minority]', [3, 2]],
    ['[[leader, minority], rest]', [2, 3]],
    ['[[leader, follower, follower], followers]', [3, 2]],
    ['[[leader, c1], rest]', [2, 5]],
  ])('%s have the sizes %j, and share no node', (groups, sizes) => {
    const resolved = partition(groups).faults[0]!.groups!;
    expect(resolved.map(({ length }) => length)).toEqual(sizes);
    expect(new Set(resolved.flat()).size).toBe(resolved.flat().length);
  });

  it('cut nothing while there is no leader', () => {
    expect(partition('[[leader, n1], rest]', '0s').faults[0]!.effect).toBe(0);
  });
});

it('roles survive a schedule file and the scenario notation', () => {
  const faults =
    '{ at: 1s, kind: partition, groups: [holder, rest], for: 1s }, { kind: pause, target: resource, for: 1ms }';
  const { scenario, schedule, hash } = run('redlock', faults);
  expect(parseSchedule(JSON.stringify(schedule), 'schedule.json', scenario)).toEqual(schedule);
  const written = schedule.map((fault) => JSON.stringify(toFaultEntry(fault))).join();
  expect(run('redlock', written).hash).toBe(hash);
});

it.each(['mutual-exclusion-belief', 'belief-within-grant'])(
  'a run that declares only %s offers the lines that make it pass',
  (name) => {
    const pause = (lines: readonly string[]): RunResult =>
      run(
        'redlock',
        '{ kind: pause, target: holder, for: 2s }',
        ['config: { ttl: 1s }', 'properties:', `    ${name}: violated`, ...lines].join('\n'),
      );
    const lines = formatConsequences(pause([]), 100);
    expect(lines[1]).toContain(`As declared, ${name}`);
    const added = lines.filter((line) => line.endsWith(': violated'));
    expect(getOutcome(pause(added).properties)).toBe('passed');
  },
);
