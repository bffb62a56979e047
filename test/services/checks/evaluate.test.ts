import { describe, expect, it } from 'vitest';

import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { evaluate } from '../../../src/scenario/runner/evaluate.ts';
import type { NodeBuilder } from '../../../src/scenario/model/node-source.ts';
import { simulate } from '../../../src/services/define/simulate.ts';
import { type SimulatedRun } from '../../../src/scenario/run/simulated-run.ts';
import { runToy } from '../../scenario/run-toy.ts';

const STALE = `
{"process":1,"type":"invoke","f":"write","value":1}
{"process":1,"type":"ok","f":"write","value":1}
{"process":1,"type":"invoke","f":"write","value":2}
{"process":1,"type":"ok","f":"write","value":2}
{"process":2,"type":"invoke","f":"read"}
{"process":2,"type":"ok","f":"read","value":1}
`;
const SCRIPT = `script:
  - { client: c1, do: write, value: 1, at: 10ms }
  - { client: c1, do: write, value: 2, at: 20ms }
  - { client: c2, do: read, at: 30ms }`;

/** Records writes of 1 and 2, then a stale read of 1. */
const forgetful: NodeBuilder = (env, record) => ({
  onStart() {
    env.setTimer('ask', 1_000);
  },
  onTimer() {
    record('write', undefined, 1).ok();
    record('write', undefined, 2).ok();
    record('read').ok(1);
  },
});

const run = (node: NodeBuilder, always: Record<string, () => boolean> = {}): SimulatedRun =>
  simulate({ seed: '1', nodes: { n1: node }, duration: '10ms', always });

describe('evaluate()', () => {
  it.each([
    ['a recorded history', () => evaluate(parseHistory(STALE).history, { model: 'register' })],
    ['the run of a scenario', () => evaluate(runToy(['bug: stale', SCRIPT, 'liveness: none']))],
    ['user-defined nodes', () => evaluate(run(forgetful), { model: 'register' })],
  ])('finds the same anomaly in %s', (_, judged) => {
    const { outcome, properties } = judged();
    expect(outcome).toBe('failed');
    const [wrong] = properties.filter(({ verdict }) => verdict === 'violated');
    expect(wrong).toMatchObject({
      name: 'linearizable',
      anomaly: { kind: 'stale read' },
      operations: [0, 1, 2],
    });
    // The result is plain data, so it survives serialization.
    expect(JSON.parse(JSON.stringify(wrong))).toEqual(wrong);
  });

  it('names the violated rule, and the function that threw', () => {
    const silent: NodeBuilder = () => ({});
    const holds = evaluate(run(silent, { rests: () => true }));
    expect(holds.outcome).toBe('passed');
    expect(holds.properties.map(({ name }) => name)).toEqual(['rests', 'no-exceptions']);
    const broken = evaluate(run(silent, { rests: () => false }));
    expect(broken.properties[0]).toMatchObject({ verdict: 'violated', anomaly: { kind: 'rests' } });
    const throws = evaluate(
      run(() => ({
        onStart: function fails() {
          throw new TypeError('no');
        },
      })),
    );
    expect(throws.properties[0]).toMatchObject({ verdict: 'violated', nodes: ['n1'] });
    expect(throws.properties[0]!.anomaly!.kind).toMatch(/^TypeError in /);
  });

  it('is inconclusive if no operation completed', () => {
    const { history } = parseHistory('{"process":1,"type":"invoke","f":"read"}');
    expect(evaluate(history, { model: 'register' }).outcome).toBe('inconclusive');
  });
});
