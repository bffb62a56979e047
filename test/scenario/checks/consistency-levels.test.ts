import { describe, expect, it } from 'vitest';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { getOutcome, type RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { ProtocolDefinition } from '../../../src/protocols/kit/protocol.ts';
import { matchMessage } from '../../message.ts';
import { property, runToy, toyScenario, WORKLOAD } from '../run-toy.ts';
import { toy } from '../toy-protocol.ts';

/** Runs the toy protocol with these guaranteed consistency levels. */
function runWithGuarantees(
  guaranteed: ReturnType<NonNullable<ProtocolDefinition['consistency']>>,
  lines: readonly string[],
  more: Partial<typeof toy> = {},
): RunResult {
  const scenario = toyScenario(...lines);
  const protocol = { ...scenario.protocol, ...(more as object), consistency: () => guaranteed };
  return runScenario({ ...scenario, protocol }, { seed: '1' });
}

const verdictOf = (result: RunResult, name: string): string => property(result, name).verdict;

describe('consistency levels that a scenario declares', () => {
  it('are accepted under their aliases', () => {
    const result = runToy([
      'bug: stale',
      WORKLOAD,
      'properties: { linearizable: violated, ryw: violated, causal: violated }',
    ]);
    expect(property(result, 'read-your-writes')).toMatchObject({
      verdict: 'violated',
      anomaly: expect.anything() as unknown,
    });
    expect(verdictOf(result, 'weak-causal')).toBe('violated');
    expect(getOutcome(result.properties)).toBe('passed');
  });

  it('pass without a separate check if the history is linearizable', () => {
    const result = runToy([WORKLOAD, 'properties: { sequential: holds }']);
    expect(property(result, 'sequential')).toMatchObject({
      verdict: 'holds',
      procedure: matchMessage('linearizable'),
    });
  });

  it('are not exercised if no operation succeeded', () => {
    const result = runToy(['bug: mute', WORKLOAD, 'properties: { sequential: holds }']);
    expect(verdictOf(result, 'sequential')).toBe('vacuous');
  });

  it('need a liveness phase to check convergence', () => {
    const declared = 'properties: { convergence: holds }';
    expect(verdictOf(runToy([WORKLOAD, declared]), 'quiescent-convergence')).toBe('holds');
    const without = runToy([WORKLOAD, declared, 'liveness: none']);
    expect(property(without, 'quiescent-convergence')).toMatchObject({
      verdict: 'vacuous',
      sentence: matchMessage(),
    });
  });

  it('are rejected if misspelled or declared twice', () => {
    const compile = (properties: string): unknown =>
      compileScenario(
        `name: x\ntitle: x\nprotocol: toy\ntopology: { servers: 1 }\nduration: 1s\nproperties: ${properties}`,
        'x.yaml',
        { toy },
      );
    expect(() => compile('{ sequentail: holds }')).toThrow(matchMessage('"sequential"'));
    expect(() => compile('{ causal: holds, weak-causal: holds }')).toThrow('declared twice');
  });
});

describe('consistency levels that a protocol guarantees', () => {
  it('are checked in every run, in place of linearizability', () => {
    const result = runWithGuarantees(['read-your-writes'], ['bug: stale', WORKLOAD]);
    expect(verdictOf(result, 'read-your-writes')).toBe('violated');
    expect(property(result, 'linearizable').notJudged).toEqual(matchMessage('read-your-writes'));
    expect(getOutcome(result.properties)).toBe('failed');
  });

  it('do not prevent a scenario from declaring linearizability', () => {
    const lines = ['bug: stale', WORKLOAD, 'properties: { linearizable: violated }'];
    const result = runWithGuarantees([], lines);
    expect(verdictOf(result, 'linearizable')).toBe('violated');
    expect(getOutcome(result.properties)).toBe('passed');
  });

  it('is checked again after an excused anomaly', () => {
    const seen: number[][] = [];
    const result = runWithGuarantees(['read-your-writes'], ['bug: stale', WORKLOAD], {
      findExemption: (_monitor, _property, _faults, _isUnreliable, { operations }) =>
        seen.push(operations.map(({ index }) => index)) === 1 ? 'only the first' : null,
    });
    expect(seen[1]).not.toEqual(seen[0]);
    expect(property(result, 'read-your-writes')).toMatchObject({
      verdict: 'violated',
      operations: seen[1],
    });
  });

  it('can be exempted by the protocol', () => {
    const result = runWithGuarantees(['read-your-writes'], ['bug: stale', WORKLOAD], {
      findExemption: (_monitor, broken) => (broken === 'read-your-writes' ? 'it is a toy' : null),
    });
    expect(property(result, 'read-your-writes')).toMatchObject({
      verdict: 'holds',
      notJudged: 'it is a toy',
    });
  });
});
