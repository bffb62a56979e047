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
