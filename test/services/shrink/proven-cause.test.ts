import { describe, expect, it } from 'vitest';

import type { RerunLimits } from '../../../src/search/shrink/prove-cause.ts';
import { classifyRerun } from '../../../src/search/shrink/rerun-outcome.ts';
import { findFaultRow } from '../../../src/page/app/cursor-moves.ts';
import { OpenRun } from '../../../src/page/app/open-run.ts';
import { getCause } from '../../../src/page/model/stated-cause.ts';
import { addCause } from '../../../src/report/html/cause-data.ts';
import { collectRun } from '../../../src/report/html/collect-run.ts';
import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import {
  simulation,
  type SimulationDefinition,
} from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';

/** An invariant over the nodes that have restarted. Returns true or a violation message. */
type Rule = (restarted: readonly string[]) => true | string;

/** Faults `fa`, `fb` and `fc` restart the nodes `a`, `b` and `c`, in this order. */
function runWithRestarts(rule: Rule) {
  const names = ['a', 'b', 'c'];
  const createNode = (env: NodeEnv) => ({
    hasRestarted: env.incarnation > 1,
    onStart: () => undefined,
    onMessage: () => undefined,
  });
  const definition: SimulationDefinition = {
    name: 'restarts',
    nodes: Object.fromEntries(names.map((name) => [name, createNode])),
    duration: '1s',
    faults: names.map((name, index) => ({
      id: `f${name}`,
      kind: 'kill',
      target: name,
      at: `${index + 1}00ms`,
      for: '10ms',
    })),
    eventually: {
      rule: (sim) =>
        rule(
          names.filter((name) => sim.nodes<ReturnType<typeof createNode>>(name)[0]?.hasRestarted),
        ),
    },
  };
  const { scenario, protocol } = simulation(definition);
  const compiled = compileScenario(JSON.stringify(scenario), 'restarts.yaml', {
    restarts: protocol,
  });
  const probe = new RunProbe();
  const result = runScenario(compiled, { seed: '1', trace: 'full', prepare: probe.attach });
  return { result, data: collectRun(result, probe, { reproduce: '' }) };
}

function findCause(rule: Rule, limits?: Partial<RerunLimits>) {
  const { data, result } = runWithRestarts(rule);
  return getCause(addCause(data, result, limits).head)!;
}

const needsA: Rule = (restarted) => !restarted.includes('a') || 'a forgot';

describe('the cause that a report states', () => {
  it('is the fault without which the violation disappears, not the latest one', () => {
    const { data, result } = runWithRestarts(needsA);
    const run = new OpenRun(addCause(data, result));
    const { head } = run.model.data;
    expect(getCause(head)).toEqual({
      faults: ['fa'],
      sentence: matchMessage('fa'),
    });
    expect(findFaultRow(run, head.violationRow)).toBe(head.faults[0]!.startRow);
  });

  it('lists all faults that are required together', () => {
    const rule: Rule = (restarted) => !restarted.includes('a') || !restarted.includes('c') || 'no';
    expect(findCause(rule).faults).toEqual(['fa', 'fc']);
  });

  it('is found when a later fault would trigger the same bug elsewhere', () => {
    const { faults, sentence } = findCause(([first]) => first === undefined || `${first} forgot`);
    expect(faults).toEqual(['fa']);
    expect(sentence).toEqual(matchMessage());
  });

  it.each<[string, Rule]>([
    ['either of two faults is enough', (restarted) => restarted.length === 0 || 'forgot'],
    ['faults only change the details', (all) => all.length === 0 || `${all.join()} forgot`],
  ])('is no fault when %s', (_, rule) => {
    const { faults, sentence } = findCause(rule);
    expect(faults).toEqual([]);
    expect(sentence).toEqual(matchMessage());
  });

  it('is no fault when the violation also occurs without any', () => {
    const { faults, sentence } = findCause((restarted) => restarted.length === 2 || 'broken');
    expect(faults).toEqual([]);
    expect(sentence).toEqual(matchMessage());
  });

  it('counts the faults that were not checked because of the limits', () => {
    expect(findCause(needsA, { maxRuns: 2 }).sentence).toEqual(matchMessage(2, 3));
    expect(findCause(needsA, { maxRuns: 0 }).sentence).toEqual(matchMessage());
  });

  it('is "not checked" in data that has no reruns', () => {
    const { faults, sentence } = getCause(runWithRestarts(needsA).data.head)!;
    expect(faults).toEqual([]);
    expect(sentence).toEqual(matchMessage());
  });
});

it('a rerun without a verdict, or with another violation, proves nothing', () => {
  const { result } = runWithRestarts(needsA);
  const violation = result.properties.find(({ verdict }) => verdict === 'violated')!;
  const classify = (verdict: 'holds' | 'violated' | 'inconclusive') =>
    classifyRerun(result, violation, {
      ...result,
      properties: [
        { ...violation, verdict: 'holds' },
        { ...violation, name: 'other', verdict },
      ],
    });
  expect(classify('holds')).toBe('gone');
  expect(classify('violated')).toBe('different');
  expect(classify('inconclusive')).toBe('unknown');
  expect(classifyRerun(result, violation, null)).toBe('unknown');
});
