import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { RunProbe } from '../../../src/report/html/run-probe.ts';
import { findCausalPast } from '../../../src/report/explain-protocols/find-past.ts';
import { runScenario } from '../../../src/scenario/index.ts';
import { compileDocument, readSubject } from '../../../src/search/index.ts';
import { factText } from '../../../src/util/index.ts';
import { NODE_FIELDS } from '../../../src/report/text/node-fields.ts';
import { PLAIN } from '../../../src/report/text/format.ts';
import { createFindingSection } from '../../../src/report/text/past-lines.ts';

function explain(yaml: string, seed = '1') {
  const scenario = compileDocument(readSubject(yaml, 'past.yaml'));
  const probe = new RunProbe();
  const result = runScenario(scenario, { seed, trace: 'full', prepare: probe.attach });
  expect(result.hash).toBe(runScenario(scenario, { seed }).hash);
  const violation = result.properties.find(({ verdict }) => verdict === 'violated')!;
  const past = findCausalPast(result, probe, violation)!;
  for (const { row, timeUs } of past.steps) expect(result.trace.row(row).timeUs).toBe(timeUs);
  return { violation, past, text: past.steps.map(({ text }) => factText(text)).join('\n') };
}

describe('the causal past of a violation', () => {
  it('leaves out another lock, and the faults without which the run still fails', () => {
    const { violation, past, text } = explain(`
protocol: redlock
bug: plain-delete
runToEnd: false
topology: { servers: 4, clients: 3 }
network: { latency: 2ms }
script:
  - { at: 10ms, client: c3, do: increment, key: y }
  - { at: 1s, client: c1, do: increment, key: x }
  - { at: 1001ms, client: c2, do: increment, key: x }
faults:
  - { id: bystander, at: 800ms, kind: kill, target: c3 }
  - { id: harmless, at: 900ms, for: 10ms, kind: pause, target: c2 }
`);
    expect(violation.subject).toEqual({ kind: 'lock', key: 'x' });
    expect(past.faults).toEqual([]);
    expect(text).toMatch(/c1 invokes increment x[^]*Del/);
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

const FAILED_ATTEMPT = `
protocol: redlock
bug: no-release-on-failure
topology: { servers: 4, clients: [ c2, c3 ] }
config: { activeExpiry: 300ms }
network: { latency: 9ms }
disk: { sync: 10ms }
duration: 10.201s
liveness: none
script:
  - { id: op5, at: 0us, client: c2, do: increment, key: x }
  - { id: final7, at: 100ms, client: c3, do: read, key: x }
faults:
  - { id: f1, at: 0us, kind: one-way, from: c2, to: n1, for: 100ms, mayMiss: true }
properties: { linearizable: holds, sequential: holds }
`;
const PREDECESSOR_GONE = `
protocol: zookeeper
bug: no-look-when-gone
topology: { servers: [ n1, n2, n5, n6 ], clients: [ c1, c6 ] }
config: { tick: 200ms, sessionTimeout: 1500ms, fence: czxid, heartbeat: 60ms }
network: { latency: 20ms }
disk: { sync: 500us }
duration: 565.443ms
script: []
liveness: { extend: true, within: 33s }
name: zookeeper-no-lost-wakeup-seed-7001
title: no-lost-wakeup violated (shrunk run)
`;
const RETRY = `
protocol: commit
bug: request-outlives-restart
topology: { servers: 3, clients: [ c1, c3 ] }
config: { coordinators: 2 }
network: { latency: 3ms }
disk: { sync: 2ms }
duration: 4.207s
liveness: none
script:
  - { id: op13, at: 1.95s, client: c1, do: order, key: y, value: { price: 8 } }
  - { id: final27, at: 4.2s, client: c3, do: read, key: y }
faults:
  - { id: aimed11, kind: kill, target: n3, for: 0us, mayMiss: true, at: 700ms }
  - { id: aimed18, kind: isolate, target: n3, mayMiss: true, at: 1.97s, for: 600ms }
  - { id: long2-restart5, at: 2s, kind: kill, target: n1, for: 0us, mayMiss: true }
properties: { sequential: holds }
`;

describe('the comparison with the correct code', () => {
  it.each([
    ['a release that is not sent', FAILED_ATTEMPT, '7002', 118, /^c3 .*RedisReply/, /Release/],
    ['a reply that is ignored', PREDECESSOR_GONE, '7001', 1_287, /^c1 .*NoNode/, /GetChildren/],
    ['a retry that is accepted', RETRY, '7055', 2_453, /^n1 .*Begin/, /Restarted/],
  ])('shows %s', (_name, yaml, seed, timeMs, input, omitted) => {
    const { past } = explain(yaml, seed);
    const [step, ...others] = past.steps.filter(({ departure }) => departure !== undefined);
    expect(others).toEqual([]);
    expect(Math.round(step.timeUs / 1_000)).toBe(timeMs);
    expect(factText(step.departure.shared)).toMatch(input);
    expect(factText(step.departure.correct)).toMatch(omitted);
    expect(factText(step.departure.actual)).not.toMatch(omitted);
    expect(createFindingSection(past, PLAIN).format(Infinity).join('\n')).toMatch(omitted);
  });

  it('shows a write to disk that is left out, long before it matters', () => {
    const { past } = explain(`
protocol: commit
bug: no-decision-log
topology: { servers: 4, clients: 2 }
workload: default
nemesis: default
`);
    const { departure } = past.steps.find((step) => step.departure !== undefined);
    expect(factText(departure.correct)).toMatch(/writes .*commit/);
  });

  it('does not blame a bug for a failure that the correct code shares', () => {
    const { past } = explain(`
protocol: redlock
bug: plain-delete
topology: { servers: 4, clients: 1 }
script: [{ at: 10ms, client: c1, do: increment, key: x }]
liveness: 1ms
`);
    expect(past.steps.length).toBeGreaterThan(0);
    expect(past.steps.filter(({ departure }) => departure !== undefined)).toEqual([]);
  });
});

it('knows each field in which a message has the number of a node', () => {
  const folder = new URL('../../../src/protocols/', import.meta.url);
  const fields = readdirSync(folder, { recursive: true })
    .filter((file) => file.endsWith('messages.ts'))
    .flatMap((file) => [
      ...readFileSync(new URL(file, folder), 'utf8').matchAll(
        /readonly (\w+)\??: (?:readonly )?NodeId/g,
      ),
    ])
    .map(([, name]) => name);
  expect(fields).toContain('leader');
  expect(fields.filter((name) => !NODE_FIELDS.has(name))).toEqual([]);
});

it('shows first where a stale read was served, but does not call a symptom deciding', () => {
  const { past } = explain(
    `
protocol: raft
config: { reads: anyLocal }
duration: 2s
workload: default
faults: default
`,
    '2',
  );
  expect(past.steps.filter(({ isDeciding }) => isDeciding)).toEqual([]);
  expect(factText(past.steps.find(({ rank }) => rank === 0).text)).toContain('serves a read');
  expect(past.untested).toBeGreaterThan(0);
});
