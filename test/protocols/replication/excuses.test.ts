import { expect, it } from 'vitest';

import { runScenario } from '../../../src/scenario/index.ts';
import {
  compileDocument,
  DEFAULT_PLAN,
  generateDocument,
  readSubject,
} from '../../../src/search/index.ts';
import { readScenarioText } from '../../bundled/bundled.ts';
import { acceptRisks, excusedOf, runText, violatedOf } from '../run-text.ts';

const runAccepting = (text: string, seed?: string) => runText(acceptRisks(text), seed);

const failover = (config: string, more: string) =>
  runAccepting(`protocol: replication
config: { ${config} }
topology: { servers: 3, clients: 2 }
duration: 6s
${more}`);

it.each([
  ['[n1, n2, n3]', ['acknowledged-kept']],
  ['[n1]', []],
])('a write that all three servers had, after a power loss on %s', (target, excused) => {
  const result = failover(
    'acknowledge: all, flush: never',
    `disk: { unsynced: none }
script: [{ at: 200ms, client: c1, do: write, key: x, value: 1 }]
faults: [{ at: 400ms, for: 10ms, kind: power-loss, target: ${target} }]`,
  );
  expect(violatedOf(result)).toEqual([]);
  expect(excusedOf(result).filter((name) => name !== 'linearizable')).toEqual(excused);
});

it.each([
  'acknowledge: majority',
  'acknowledge: 1',
  'acknowledge: majority, successor: any',
  'acknowledge: majority, flush: never',
  'acknowledge: majority, acknowledgeWithin: 50ms, afterThat: asynchronous',
])('{ %s } and a lagging replica excuse no stale read from a deposed primary', (config) => {
  const result = failover(
    config,
    `bug: serves-on-when-cut-off
script:
  - { at: 200ms, client: c1, do: write, key: x, value: 1 }
  - { at: 3s, client: c2, do: write, key: x, value: 2 }
  - { at: 5s, client: c1, do: read, key: x }
faults:
  - { at: 100ms, kind: messages, from: n1, to: n3, drop: 100% }
  - { at: 400ms, kind: partition, groups: [[n1, c1], [n2, n3, c2]] }`,
  );
  expect(violatedOf(result)).toEqual(['linearizable']);
});

it.each([
  ['', []],
  ['bug: serves-on-when-cut-off', ['linearizable']],
])('a lost write explains no later stale read of its key: %s', (bug, violated) => {
  const reads = [20, 21, 22, 23, 24, 25].map(
    (at) => `  - { at: ${at}00ms, client: c2, do: read, key: x }`,
  );
  const result = failover(
    'acknowledge: 1',
    `${bug}
script:
  - { at: 200ms, client: c1, do: write, key: x, value: 1 }
  - { at: 450ms, client: c1, do: write, key: x, value: 2 }
${reads.join('\n')}
  - { at: 3s, client: c2, do: write, key: x, value: 3 }
  - { at: 5s, client: c1, do: read, key: x }
faults: [{ at: 400ms, kind: partition, groups: [[n1, c1], [n2, n3, c2]] }]`,
  );
  expect(violatedOf(result)).toEqual(violated);
  expect(excusedOf(result)).toContain('acknowledged-kept');
});

const ABD = 'writes: quorum, clock: asked, repair: before, writeCopies: all, readCopies: 1';
const PINNED = 'reads: pinned, flush: never, copiesShow: acknowledged';

/** The client c1 reads from n2 before and just after the fault. */
function runOutage(config: string, kind: string, more = '') {
  return runAccepting(`protocol: replication
topology: { servers: 3, clients: [c0, c1] }
config: { ${config} }
network: { latency: 1ms }
disk: { unsynced: none }
duration: 1s
script:
  - { at: 20ms, client: c1, do: write, value: 1 }
  - { at: 150ms, client: c1, do: read }
  - { at: 250ms, client: c1, do: read }
faults:
  - { at: 200ms, for: 10ms, kind: ${kind}, target: [n2, n3] }
  - { at: 200ms, for: 100ms, kind: isolate, target: n1, mayMiss: true }
${more}`);
}

it.each([
  [`${ABD}, flush: never`, 'power-loss', ['linearizable']],
  [`${ABD}, flush: never`, 'kill', []],
  [ABD, 'power-loss', []],
  [PINNED, 'power-loss', ['monotonic-reads']],
  [PINNED, 'kill', []],
])('{ %s } and a %s excuse %j', (config, kind, excused) => {
  const result = runOutage(config, kind);
  expect([violatedOf(result), excusedOf(result)]).toEqual([[], excused]);
});

it('a restart that loses nothing excuses no older read', () => {
  const result = runOutage(PINNED, 'kill', 'bug: reads-rewind-at-restart');
  expect(violatedOf(result)).toEqual(['monotonic-reads']);
});

it.each([
  ['0s', ['copies-agree']],
  ['500ms', []],
])('a missed write with antiEntropy: %s excuses %j', (interval, excused) => {
  const result = runAccepting(`protocol: replication
topology: { servers: 3, clients: 1 }
config: { writes: quorum, repair: never, hintsKept: 0s, antiEntropy: ${interval} }
duration: 1s
script: [{ at: 20ms, client: c1, do: write, value: 1 }]
faults: [{ at: 0s, kind: isolate, target: n3 }]`);
  expect([violatedOf(result), excusedOf(result)]).toEqual([[], excused]);
});

it('a fault that ended before a write does not explain that a replica misses it', () => {
  const result = runAccepting(`protocol: replication
topology: { servers: 3, clients: 1 }
config: { writes: quorum, repair: never, hintsKept: 0s, antiEntropy: 0s }
duration: 2s
script:
  - { at: 20ms, client: c1, do: write, key: x, value: 1 }
  - { at: 1s, client: c1, do: write, key: x, value: 2 }
faults:
  - { id: early, at: 0s, for: 100ms, kind: isolate, target: n3 }
  - { id: late, at: 900ms, kind: isolate, target: n3 }`);
  const reason = result.world.exemptions.reasons.get('copies-agree');
  expect([reason?.includes('early'), reason?.includes('late (isolate)')]).toEqual([false, true]);
});

it('a power loss of the primary excuses no write that it acknowledged alone', () => {
  const text = `disk: { unsynced: none }
script:
  - { at: 300ms, client: c1, do: write, key: x, value: 1 }
  - { at: 600ms, client: c1, do: write, key: x, value: 2 }
faults:
  - { at: 550ms, for: 3s, kind: isolate, target: n1 }
  - { at: 800ms, for: 50ms, kind: power-loss, target: n1 }`;
  const config = 'acknowledge: majority, acknowledgeWithin: 100ms, flush: everySecond';
  expect(violatedOf(failover(config, `bug: goes-on-alone\n${text}`))).toContain(
    'acknowledged-kept',
  );
  expect(violatedOf(failover(config, text))).toEqual([]);
});

it('a lost write is excused although a long history cites only the read that missed it', () => {
  const subject = readSubject(readScenarioText('defaults/replication-defaults'), 'a.yaml');
  const document = generateDocument(subject, '112', { ...DEFAULT_PLAN, swarm: true });
  const result = runScenario(compileDocument({ ...subject, document }), { seed: '112' });
  expect(violatedOf(result)).toEqual([]);
  expect(excusedOf(result)).toContain('linearizable');
});
