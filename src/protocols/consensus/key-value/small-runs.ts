import type { CampaignHints, SmallRun } from '../../kit/protocol.ts';

/** Makes n1 the first leader with every seed. */
export const FIRST_ELECTION = { at: '2ms', kind: 'fire-timer', timer: 'election', target: 'n1' };

/** An append shows a command that is applied twice, and a write would not. */
export function appendAt(at: string, value: string): SmallRun['script'][number] {
  return { at, client: 'c1', do: 'append', value };
}

/** The client still takes the former leader for the current one. */
export const READ_AT_TAKEOVER = { when: { mark: 'leader', nth: 2 }, client: 'c1', do: 'read' };

/** Unlike a partition, this lets a message that was sent earlier arrive late. */
function dropBetween(at: string, one: string, other: string): NonNullable<SmallRun['faults']> {
  return [{ at, kind: 'messages', from: [one, other], to: [one, other], drop: '100%' }];
}

export const ELECTION_RUN: SmallRun = {
  name: 'an election with a write and a read',
  topology: { servers: 3, clients: 2 },
  duration: '500ms',
  script: [appendAt('20ms', 'a'), { at: '60ms', client: 'c2', do: 'read' }],
  faults: [FIRST_ELECTION],
};

export const FAILOVER_RUN = {
  name: 'a leader that loses its followers one by one',
  topology: { servers: 3, clients: 1 },
  duration: '900ms',
  script: [appendAt('20ms', 'a'), READ_AT_TAKEOVER],
  faults: [FIRST_ELECTION, ...dropBetween('50ms', 'n1', 'n3'), ...dropBetween('380ms', 'n1', 'n2')],
} satisfies SmallRun;

export const RESTART_RUN: SmallRun = {
  name: 'a write that times out while all servers restart',
  topology: { servers: 3, clients: 1 },
  config: { operationTimeout: '100ms', attemptTimeout: '50ms', retryBackoff: '50ms' },
  duration: '500ms',
  script: [appendAt('20ms', 'a'), appendAt('80ms', 'b')],
  faults: [FIRST_ELECTION, { at: '60ms', for: '10ms', kind: 'power-loss', target: 'servers' }],
};

/** Local reads may be stale, but every invariant of the log must hold. */
export function createLocalReadsRun(reads: string): SmallRun {
  return {
    ...ELECTION_RUN,
    name: `a write and a local read (${reads})`,
    config: { reads },
    properties: { linearizable: 'violated', sequential: 'violated' },
  };
}

export const CLIENT_VARIANTS: CampaignHints['variants'] = [
  [{}, { sessions: false }, { sessionExpiry: '100ms' }],
  [{}, { requests: 'forward' }],
];
