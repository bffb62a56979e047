import { describe, expect, it } from 'vitest';
import type { Operation } from '../../src/history/history.ts';
import { getClientName, withClientNames } from '../../src/scenario/run/client-names.ts';
import { runToy, WORKLOAD } from './run-toy.ts';

const CLIENTS = ['c1', 'c2'];

function operationsOf(client: string, ...lines: readonly string[]): Operation[] {
  return runToy(lines)
    .history.operations()
    .filter(({ process }) => getClientName(process, CLIENTS) === client);
}

describe('a client', () => {
  it('keeps its process number after a timeout', () => {
    const operations = operationsOf('c2', 'bug: mute', WORKLOAD);
    expect(operations.length).toBeGreaterThan(3);
    expect(operations.map(({ process }) => process)).toEqual(operations.map(() => 1));
    expect(operations.slice(0, -1).map(({ status, error }) => [status, error])).toEqual(
      operations.slice(0, -1).map(() => ['info', 'timeout']),
    );
  });

  it('keeps its process number while every outcome is known', () => {
    const operations = operationsOf('c2', WORKLOAD);
    expect(new Set(operations.map(({ process }) => process))).toEqual(new Set([1]));
  });

  it('performs one operation at a time', () => {
    const operations = operationsOf('c1', WORKLOAD);
    for (const [index, { invoke }] of operations.entries())
      if (index > 0) expect(operations[index - 1]!.complete).toBeLessThan(invoke);
  });

  it('leaves its operation unknown when it crashes, and resumes as a new process', () => {
    const operations = operationsOf(
      'c1',
      'bug: mute',
      WORKLOAD,
      'faults: [{ id: f1, kind: kill, target: c1, at: 20ms, for: 100ms }]',
    );
    expect(operations[0]).toMatchObject({
      process: 0,
      status: 'info',
      error: 'client crashed',
      completeTimeUs: 20_000,
    });
    expect(operations[1]!.process).toBe(2);
    expect(operations[1]!.invokeTimeUs).toBeGreaterThanOrEqual(120_000);
  });

  it('is a new process after a restart between two operations', () => {
    const operations = operationsOf(
      'c1',
      'script: [{ at: 1ms, client: c1, do: write, key: x, value: 1 }, { at: 150ms, client: c1, do: read, key: x }]',
      'faults: [{ id: f1, kind: kill, target: c1, at: 100ms, for: 10ms }]',
    );
    expect(operations.slice(0, 2)).toMatchObject([{ process: 0, status: 'ok' }, { process: 2 }]);
  });

  it('sends nothing while paused, and then receives the queued response', () => {
    const operations = operationsOf(
      'c1',
      'workload: { mix: { write: 1 }, think: [1ms, 1ms] }',
      'faults: [{ id: f1, kind: pause, target: c1, at: 20ms, for: 100ms }]',
    );
    const within = operations.filter(
      ({ invokeTimeUs }) => invokeTimeUs > 20_000 && invokeTimeUs < 120_000,
    );
    expect(within).toEqual([]);
    expect(operations.some(({ invokeTimeUs }) => invokeTimeUs >= 120_000)).toBe(true);
    const waiting = operations.find(
      ({ invokeTimeUs, completeTimeUs }) => invokeTimeUs <= 20_000 && completeTimeUs >= 120_000,
    );
    expect(waiting?.status).toBe('ok');
  });
});

describe('client names', () => {
  it('every process number maps to its client', () => {
    expect([0, 1, 2, 3, 7].map((process) => getClientName(process, ['a', 'b', 'c']))).toEqual([
      'a',
      'b',
      'c',
      'a',
      'b',
    ]);
  });

  it('a process that is not a client keeps its name', () => {
    expect(getClientName('nemesis', CLIENTS)).toBe('nemesis');
    expect(getClientName(3, [])).toBe('3');
  });

  it('renaming processes keeps the operations and their order', () => {
    const { history } = runToy(['bug: mute', WORKLOAD]);
    const named = withClientNames(history, CLIENTS);
    expect(named.operations()).toEqual(
      history.operations().map((operation) => ({
        ...operation,
        process: getClientName(operation.process, CLIENTS),
      })),
    );
  });
});
