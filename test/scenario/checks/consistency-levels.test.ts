import { describe, expect, it } from 'vitest';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { outcomeOf, type RunResult } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/run/run.ts';
import type { ProtocolDefinition } from '../../../src/protocols/kit/protocol.ts';
import { matchMessage } from '../../message.ts';
import { property, runToy, toyScenario, WORKLOAD } from '../run-toy.ts';
import { toy } from '../toy-protocol.ts';

/** The toy's clients are promised no more than these. */
function runPromising(
  promised: ReturnType<NonNullable<ProtocolDefinition['promises']>>,
  lines: readonly string[],
  more: Partial<typeof toy> = {},
): RunResult {
  const scenario = toyScenario(...lines);
  const protocol = { ...scenario.protocol, ...(more as object), promises: () => promised };
  return runScenario({ ...scenario, protocol }, { seed: '1' });
}

const verdictOf = (result: RunResult, name: string): string => property(result, name).verdict;

describe('consistency levels that a scenario declares', () => {
  it('are judged by any of their names', () => {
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
    expect(outcomeOf(result.properties)).toBe('passed');
  });

  it('hold without another look where the history is linearizable', () => {
    const result = runToy([WORKLOAD, 'properties: { sequential: holds }']);
    expect(property(result, 'sequential')).toMatchObject({
      verdict: 'holds',
      procedure: matchMessage('linearizable'),
    });
  });

  it('are vacuous when nobody was answered', () => {
    const result = runToy(['bug: mute', WORKLOAD, 'properties: { sequential: holds }']);
    expect(verdictOf(result, 'sequential')).toBe('vacuous');
  });

  it('speak of convergence only after a heal', () => {
    const declared = 'properties: { convergence: holds }';
    expect(verdictOf(runToy([WORKLOAD, declared]), 'quiescent-convergence')).toBe('holds');
    const without = runToy([WORKLOAD, declared, 'liveness: none']);
    expect(property(without, 'quiescent-convergence')).toMatchObject({
      verdict: 'vacuous',
      sentence: matchMessage(),
    });
  });

  it('are refused with the nearest known name, and when one is named twice', () => {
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

describe('consistency levels that a protocol promises', () => {
  it('are judged in every run, and linearizability is not', () => {
    const result = runPromising(['read-your-writes'], ['bug: stale', WORKLOAD]);
    expect(verdictOf(result, 'read-your-writes')).toBe('violated');
    expect(property(result, 'linearizable').notJudged).toEqual(matchMessage('read-your-writes'));
    expect(outcomeOf(result.properties)).toBe('failed');
  });

  it('leave linearizability to scenarios that declare it', () => {
    const lines = ['bug: stale', WORKLOAD, 'properties: { linearizable: violated }'];
    const result = runPromising([], lines);
    expect(verdictOf(result, 'linearizable')).toBe('violated');
    expect(outcomeOf(result.properties)).toBe('passed');
  });

  it('may be excused by the protocol', () => {
    const result = runPromising(['read-your-writes'], ['bug: stale', WORKLOAD], {
      excuse: (_monitor, broken) => (broken === 'read-your-writes' ? 'it is a toy' : null),
    });
    expect(property(result, 'read-your-writes')).toMatchObject({
      verdict: 'holds',
      notJudged: 'it is a toy',
    });
  });
});
