import { expect, it } from 'vitest';

import { replication } from '../../../src/protocols/replication/index.ts';
import { LogMonitor } from '../../../src/protocols/replication/primary/log-monitor.ts';
import { excusedOf, runText, violatedOf } from '../run-text.ts';

it.each([
  { hit: [0, 1], isExcused: true },
  { hit: [0], isExcused: false },
  { hit: [], isExcused: false },
])(
  'a write that all three servers had, after power losses on $hit: $isExcused',
  ({ hit, isExcused }) => {
    const servers = [0, 1, 2];
    const monitor = new LogMonitor({
      servers,
      config: replication.parseConfig({ acknowledge: 'all', flush: 'never' }, 3),
      nameOf: String,
      report: () => null,
      nowUs: () => 0,
      seed: '1',
      injected: { hasHit: (id) => hit.includes(id), isLinkDead: () => false },
    });
    const entry = { epoch: 1, f: 'write', key: 'x', value: 1 } as never;
    monitor.leads(0, 1);
    for (const id of servers) monitor.has(id, [entry]);
    monitor.acknowledged(entry, 1);
    for (const id of [0, 1]) monitor.recovered(id, []);
    monitor.leads(1, 2);
    expect(monitor.findExemption('acknowledged-kept', {}) !== null).toBe(isExcused);
  },
);

const ABD = 'writes: quorum, clock: asked, repair: before, writeCopies: all, readCopies: 1';
const PINNED = 'reads: pinned, flush: never, copiesShow: acknowledged';

/** The client c1 reads from n2 before and just after the fault. */
function runOutage(config: string, kind: string, more = '') {
  return runText(`protocol: replication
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
  const result = runText(`protocol: replication
topology: { servers: 3, clients: 1 }
config: { writes: quorum, repair: never, hintsKept: 0s, antiEntropy: ${interval} }
duration: 1s
script: [{ at: 20ms, client: c1, do: write, value: 1 }]
faults: [{ at: 0s, kind: isolate, target: n3 }]`);
  expect([violatedOf(result), excusedOf(result)]).toEqual([[], excused]);
});
