import { describe, expect, it } from 'vitest';

import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { findCausalPast } from '../../../src/report/past/find-past.ts';
import { runScenario } from '../../../src/scenario/index.ts';
import { compileDocument, readSubject } from '../../../src/search/index.ts';
import { factText } from '../../../src/util/index.ts';

function explain(yaml: string) {
  const scenario = compileDocument(readSubject(yaml, 'past.yaml'));
  const probe = new RunProbe();
  const result = runScenario(scenario, { seed: '1', trace: 'full', prepare: probe.attach });
  expect(result.hash).toBe(runScenario(scenario, { seed: '1' }).hash);
  const violation = result.properties.find(({ verdict }) => verdict === 'violated')!;
  const past = findCausalPast(result, probe, violation)!;
  for (const { row, timeUs } of past.steps) expect(result.trace.row(row).timeUs).toBe(timeUs);
  return { violation, past, text: past.steps.map(({ text }) => factText(text)).join('\n') };
}

describe('the causal past of a violation', () => {
  it('leaves out another lock, and a fault whose effect reaches no node of the violation', () => {
    const { violation, past, text } = explain(`
protocol: redlock
bug: plain-delete
topology: { servers: 4, clients: 3 }
network: { latency: 2ms }
script:
  - { at: 10ms, client: c3, do: increment, key: y }
  - { at: 1s, client: c1, do: increment, key: x }
  - { at: 1001ms, client: c2, do: increment, key: x }
faults:
  - { id: bystander, at: 800ms, kind: kill, target: c3 }
  - { id: related, at: 900ms, for: 10ms, kind: pause, target: c2 }
`);
    expect(violation.subject).toEqual({ kind: 'lock', key: 'x' });
    expect(past.faults).toEqual(['related']);
    expect(text).toMatch(/c1 invokes increment x[^]*receives Del/);
    expect(text).not.toContain('c3');
  });

  it('records the steps of Raft without changing aimed faults', () => {
    const { text } = explain(`
protocol: raft
bug: apply-on-append
topology: { servers: 3, clients: 1 }
workload: default
nemesis: { profile: default, aimed: 100% }
`);
    expect(text).toContain('applies index 1');
  });
});
