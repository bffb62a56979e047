import { expect, it } from 'vitest';

import { runText, violatedOf } from './run-text.ts';

const STALE_SEGMENT = `
protocol: raft
topology: { servers: [a, b, c], clients: [c1, c2] }
network: { latency: 5ms }
disk: { sync: 1ms, unsynced: subset }
duration: 4s
script:
  - { id: w, at: 600ms, client: c1, do: write, key: x, value: 1 }
  - { id: r, at: 2500ms, client: c2, do: read, key: x }
faults:
  # a leads term 1, and only a stores its first entry.
  - { at: 0ms, until: 60ms, kind: messages, from: a, types: [AppendEntries], drop: 100% }
  - { at: 10ms, kind: fire-timer, target: a, timer: election }
  # a restarts twice before an fsync completes, and then loses power.
  - { at: 45ms, until: 95ms, kind: stalled-disk, target: a }
  - { at: 50ms, for: 5ms, kind: kill, target: a }
  - { at: 70ms, for: 5ms, kind: kill, target: a }
  - { at: 90ms, for: 10ms, kind: power-loss, target: a }
  # b leads term 2, and commits the write on a and b.
  - { at: 110ms, kind: fire-timer, target: b, timer: election }
  - { at: 500ms, until: 1600ms, kind: kill, target: c }
  # An ordinary restart of a, while b is away.
  - { at: 1500ms, kind: kill, target: b }
  - { at: 1550ms, for: 10ms, kind: kill, target: a }
`;

const WIPED_SERVER = `
protocol: raft
topology: { servers: [a, b, c], clients: [c1, c2] }
network: { latency: 5ms }
disk: { sync: 1ms }
duration: 4s
script:
  - { id: w, at: 300ms, client: c1, do: write, key: x, value: 1 }
  - { id: r, at: 2s, client: c2, do: read, key: x }
faults:
  - { at: 10ms, kind: fire-timer, target: a, timer: election }
  - { at: 200ms, until: 1300ms, kind: kill, target: c }
  - { id: late-reply, at: 900ms, kind: message, from: b, to: a, type: AppendEntriesReply, nth: 1, arrives: [1100ms] }
  - { at: 1s, for: 20ms, kind: disk-loss, target: a }
  - { at: 1150ms, kind: isolate, target: b }
  - { at: 1200ms, for: 20ms, kind: kill, target: a }
`;

const REDIS_HOLE = `
protocol: redlock
topology: { servers: [r1, r2, r3, store], clients: [c1, c2] }
config: { fence: quorum-max-writeback, aof: always, ttl: 1s }
network: { latency: 2ms }
duration: 6s
script:
  - { at: 100ms, client: c1, do: increment, key: y }
  - { at: 3s, client: c1, do: increment, key: x }
  - { at: 5s, client: c2, do: increment, key: x }
faults:
  - { at: 90ms, for: 50ms, kind: failed-sync, target: [r1, r2, r3], share: 100% }
  - { at: 4s, for: 50ms, kind: power-loss, target: [r1, r2, r3] }
`;

const damage = (system: string, keys: string): string => `
protocol: ${system}
duration: 1500ms
liveness: none
faults: [{ at: 800ms, for: 10ms, kind: disk-damage, ${keys} }]
`;

const REDIS_DAMAGE = REDIS_HOLE.replace(/.*failed-sync.*\n/, '').replace(
  'power-loss',
  'disk-damage',
);

it.each([
  ['replays-stale-segment', 'recovery-is-faithful', STALE_SEGMENT],
  ['wiped-server-rejoins', 'recovery-is-faithful', WIPED_SERVER],
  ['appends-after-hole', 'token-monotone', REDIS_HOLE],
  ['ignores-failed-fsync', 'token-monotone', REDIS_HOLE],
  ['ignores-damage', 'token-monotone', `${REDIS_DAMAGE}liveness: none`],
  ['ignores-damage', 'recovery-is-faithful', damage('raft', 'target: n1')],
  ['ignores-damage', 'conservation', damage('tcc', 'target: n2')],
])('%s violates %s in a run that the correct code passes', (bug, property, text) => {
  const seed = Array.from({ length: 60 }, (_, index) => String(index + 1)).find((one) =>
    violatedOf(runText(`bug: ${bug}${text}`, one)).includes(property),
  );
  expect(seed).toBeDefined();
  expect(violatedOf(runText(text, seed))).toEqual([]);
});

it('damage to the last synced record looks like a torn write, and loses that record', () => {
  const text = damage('raft\ndisk: { unsynced: none }', 'target: n1, file: log-0, nth: 1');
  expect(violatedOf(runText(text))).toContain('recovery-is-faithful');
});

it('a server restarts if its fsync fails after the fault has ended', () => {
  const { history } = runText(`
protocol: raft
topology: { servers: 1, clients: 1 }
disk: { sync: 20ms }
duration: 3s
script: [{ at: 1500ms, client: c1, do: write, key: x, value: 1 }]
faults:
  - { at: 500ms, for: 1ms, kind: kill, target: n1 }
  - { at: 500ms, for: 5ms, kind: failed-sync, target: n1 }
`);
  expect(history.operation(0).status).toBe('ok');
});
