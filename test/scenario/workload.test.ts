import { describe, expect, it } from 'vitest';
import { keyName } from '../../src/protocols/kit/key-value.ts';
import { OperationSource } from '../../src/scenario/run/workload.ts';
import type { WorkloadPlan } from '../../src/scenario/model/scenario.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';
import { runToy } from './run-toy.ts';

const PLAN: WorkloadPlan = {
  operations: 50,
  mix: [
    { f: 'read', weight: 3 },
    { f: 'write', weight: 1 },
    { f: 'cas', weight: 0 },
  ],
  keys: 2,
  values: 'unique',
  thinkMinUs: 10,
  thinkMaxUs: 20,
  fromUs: 0,
};

function generate(plan: Partial<WorkloadPlan>, name = 'a', lastSeen = new Map<string, unknown>()) {
  const state = { nextValue: 0, lastSeen };
  const source = new OperationSource({ ...PLAN, ...plan }, state, new RandomStream('1', name));
  const operations = [];
  for (let next = source.next(); next !== null; next = source.next()) operations.push(next);
  return { drawn: operations, source };
}

describe('a workload', () => {
  it('ends after the configured number of operations', () => {
    const { drawn: operations, source } = generate({});
    expect(operations).toHaveLength(50);
    expect(source.next()).toBeNull();
  });

  it('picks operations by weight, and never one with weight 0', () => {
    const { drawn: operations } = generate({ operations: 400 });
    const reads = operations.filter(({ f }) => f === 'read').length;
    expect(reads).toBeGreaterThan(250);
    expect(reads).toBeLessThan(350);
    expect(operations.some(({ f }) => f === 'cas')).toBe(false);
  });

  it('writes unique values across all keys', () => {
    const { drawn: operations } = generate({});
    const values = operations.filter(({ f }) => f === 'write').map(({ value }) => value);
    expect(new Set(values).size).toBe(values.length);
    expect(new Set(operations.map(({ key }) => key))).toEqual(new Set(['x', 'y']));
  });

  it('picks values from 1 to N if `values` is N', () => {
    const { drawn: operations } = generate({ mix: [{ f: 'write', weight: 1 }], values: 2 });
    expect(new Set(operations.map(({ value }) => value))).toEqual(new Set([1, 2]));
  });

  it('makes a compare-and-set expect the last value seen', () => {
    const { drawn: operations } = generate(
      { mix: [{ f: 'cas', weight: 1 }], keys: 1, operations: 2 },
      'a',
      new Map([['x', 7]]),
    );
    expect(operations.map(({ value }) => value)).toEqual([
      [7, 1],
      [7, 2],
    ]);
  });

  it('keeps think times within their range', () => {
    const { source } = generate({});
    const times = Array.from({ length: 100 }, () => source.thinkUs());
    expect(Math.min(...times)).toBeGreaterThanOrEqual(10);
    expect(Math.max(...times)).toBeLessThanOrEqual(20);
  });

  it('depends only on its random stream', () => {
    expect(generate({}).drawn).toEqual(generate({}).drawn);
    expect(generate({}).drawn).not.toEqual(generate({}, 'b').drawn);
  });

  it('starts at `from`', () => {
    const { history } = runToy(['workload: { mix: { read: 1 }, from: 150ms }']);
    const first = Math.min(...history.operations().map(({ invokeTimeUs }) => invokeTimeUs));
    expect(first).toBeGreaterThanOrEqual(150_000);
  });

  it('names its keys x, y, z, a, ... w, k26', () => {
    expect([0, 1, 2, 3, 25, 26].map(keyName)).toEqual(['x', 'y', 'z', 'a', 'w', 'k26']);
  });
});
