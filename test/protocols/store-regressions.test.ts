import { expect, it } from 'vitest';

import { runText, violatedOf } from './run-text.ts';

/** For each planted bug, the property that it violates and a scenario that exposes it. */
const CASES: Record<string, [property: string, scenario: string]> = {
  'first-epoch-twice': [
    'one-primary',
    `protocol: replication
config: { acknowledge: majority, primaryShows: acknowledged }
script:
  - { at: 1500ms, client: c1, do: write, value: 1 }
  - { at: 4500ms, client: c1, do: read }
faults: [{ at: 0s, for: 2s, kind: isolate, target: n1 }]`,
  ],
  'compares-without-lease': [
    'linearizable',
    `protocol: replication
config: { writes: chain }
script:
  - { at: 100ms, client: c1, do: write, value: 1 }
  - { at: 1s, client: c2, do: write, value: 2 }
  - { at: 2s, client: c1, do: cas, value: [2, 3] }
faults: [{ at: 300ms, kind: partition, groups: [[n2], [n1, n3, c2]] }]`,
  ],
  'read-counts-unsynced-copies': [
    'linearizable',
    `protocol: replication
config: { writes: quorum, clock: asked, repair: before }
disk: { unsynced: none }
script:
  - { at: 100ms, client: c1, do: write, value: 1 }
  - { at: 150ms, client: c2, do: read }
  - { at: 1s, client: c2, do: read }
faults:
  - { at: 50ms, for: 200ms, kind: stalled-disk, target: servers }
  - { at: 220ms, for: 50ms, kind: power-loss, target: servers }`,
  ],
  'reads-before-sync': [
    'linearizable',
    `protocol: replication
config: { failover: none }
disk: { unsynced: none }
script:
  - { at: 100ms, client: c1, do: write, value: 1 }
  - { at: 150ms, client: c2, do: read }
  - { at: 1s, client: c2, do: read }
faults:
  - { at: 90ms, for: 200ms, kind: stalled-disk, target: n1 }
  - { at: 250ms, for: 50ms, kind: power-loss, target: n1 }`,
  ],
  'ships-before-sync': [
    'sequential',
    `protocol: replication
config: { failover: none, reads: session }
disk: { unsynced: none }
script:
  - { at: 50ms, client: c1, do: write, key: y, value: 1 }
  - { at: 100ms, client: c1, do: write, key: x, value: 2 }
  - { at: 250ms, client: c2, do: read, key: x }
  - { at: 300ms, client: c2, do: read, key: y }
  - { at: 3s, client: c1, do: write, key: y, value: 3 }
  - { at: 3500ms, client: c1, do: read, key: x }
faults:
  - { at: 95ms, for: 400ms, kind: stalled-disk, target: n1 }
  - { at: 450ms, for: 50ms, kind: power-loss, target: n1 }`,
  ],
  'tombstone-age-from-version': [
    'linearizable',
    `protocol: replication
config: { writes: quorum, clock: asked, repair: before, deletedKept: 2s, hintsKept: 0s, antiEntropy: 700ms }
script:
  - { at: 2500ms, client: c1, do: write, value: 1 }
  - { at: 2900ms, client: c1, do: delete }
  - { at: 4500ms, client: c1, do: read }
faults: [{ at: 2850ms, for: 200ms, kind: isolate, target: n3 }]`,
  ],
  'versions-start-again': [
    'linearizable',
    `protocol: replication
config: { writes: quorum, clock: asked, repair: before, deletedKept: 1s }
script:
  - { at: 100ms, client: c1, do: write, value: 1 }
  - { at: 200ms, client: c1, do: write, value: 2 }
  - { at: 300ms, client: c1, do: delete }
  - { at: 2050ms, client: c2, do: write, value: 3 }
  - { at: 2900ms, client: c1, do: read }
faults: [{ at: 1500ms, for: 800ms, kind: kill, target: n3 }]`,
  ],
  'hedges-to-other-shard': [
    'linearizable',
    `protocol: tiers
config:
  tiers: { n1: { asks: { db: { everyone: true, hedgeAfter: 20ms } } }, db: { servers: [n2, n3] } }
script:
  - { at: 100ms, client: c1, do: write, value: 1 }
  - { at: 500ms, client: c1, do: read }
  - { at: 900ms, client: c1, do: read }
faults:
  - { at: 450ms, for: 200ms, kind: messages, to: n2, delay: 80ms }
  - { at: 850ms, for: 200ms, kind: messages, to: n3, delay: 80ms }`,
  ],
  'fan-out-moves-keys': [
    'liveness',
    `protocol: tiers
config:
  tiers: { n1: { asks: { n2: { everyone: true, timeout: 100ms } } }, n2: { grows: { by: [n3], at: 200ms } } }
script:
  - { at: 50ms, client: c1, do: write, value: 1 }
  - { at: 100ms, client: c1, do: read }
  - { at: 500ms, client: c1, do: read }`,
  ],
  'migration-in-two-files': [
    'linearizable',
    `protocol: tiers
config: { tiers: { n1: { grows: { by: [n2], at: 50ms } } } }
disk: { unsynced: subset }
script:
  - { at: 10ms, client: c1, do: write, value: 1 }
  - { at: 100ms, client: c2, do: read }
faults:
  - { when: { message: Given, on: delivered }, after: 1us, for: 10ms, kind: power-loss, target: n2 }`,
  ],
  'flush-drops-later-write': [
    'linearizable',
    `protocol: tiers
config:
  tiers: { n1: { asks: { n2: {} }, cache: { at: n1, ttl: 1s, onWrite: write-behind } } }
script:
  - { at: 10ms, client: c1, do: write, value: 1 }
  - { when: { message: Write, to: n2 }, client: c2, do: write, value: 2 }`,
  ],
};

const COMMON = 'topology: { servers: 3, clients: 2 }\nnetwork: { latency: 5ms }\nduration: 5s';
/** The seed decides what a power loss keeps. */
const SEEDS = ['1', '2', '3', '4', '5', '6'];

it.each(Object.entries(CASES))(
  'correct code passes the scenario that exposes %s',
  (bug, [property, scenario]) => {
    const text = `${COMMON}\n${scenario}`;
    const seed = SEEDS.find((one) =>
      violatedOf(runText(`${text}\nbug: ${bug}`, one)).includes(property),
    );
    expect(seed).toBeDefined();
    expect(runText(text, seed).properties.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  },
);

// With fewer servers, the duel ends once each has only one reader, so it counts as an overload.
it('dueling ballots end only if the backoff grows', () => {
  const text = `protocol: replication
config: { writes: quorum, clock: promised, writeCopies: all, readCopies: 1, attemptTimeout: 300ms, copies: 7 }
topology: { servers: 7, clients: 12 }
network: { latency: [1ms, 20ms] }
duration: 500ms
workload: { mix: { read: 3, write: 1 }, keys: 1 }`;
  const seed = SEEDS.find(
    (one) => violatedOf(runText(`${text}\nbug: backoff-stays-short`, one)).length > 0,
  );
  expect(seed).toBeDefined();
  expect(violatedOf(runText(text, seed))).toEqual([]);
});

it('a primary falls back to asynchronous replication once, while its own disk stalls', () => {
  const result = runText(`protocol: replication
config: { acknowledge: majority, acknowledgeWithin: 50ms, afterThat: asynchronous, failover: none }
duration: 1s
script: [{ at: 200ms, client: c1, do: write, value: 1 }]
faults: [{ at: 100ms, for: 500ms, kind: stalled-disk, target: n1 }]`);
  expect(violatedOf(result)).toEqual([]);
  expect(result.events).toBeLessThan(2000);
});
