import { describe, expect, it } from 'vitest';
import { World } from './world.ts';

const CLIENT = 5;
const DOWN_US = 400_000;
/**
 * Number of events after the response at which to crash too, while the followers still learn of the
 * commit.
 */
const EXTRA_EVENTS = 30;

type Crash = 'kill' | 'power loss';

interface UpdateResult {
  /** Number of events from the request to its response. */
  readonly events: number;
  readonly outcome: string;
  /** Final value. Each application of an update appends one word. */
  readonly state: unknown;
}

/**
 * Runs one update and crashes the leader `at` events after the request, or never if `at` is null.
 * The leader then restarts and the client reads. Safety is checked in every run.
 */
function runUpdate(crash: Crash, sessions: boolean, at: number | null): UpdateResult {
  const world = new World({
    seed: 'every-event',
    servers: 5,
    config: { sessions, attemptTimeout: '60ms' },
    unsynced: 'none',
  });
  world.do(CLIENT, 'append', 'x', 'first ');
  const leader = world.leader()!.id;
  const { trace } = world.simulation;
  const from = trace.events;
  world.perform(CLIENT, 'append', 'x', 'update ');
  if (at !== null) {
    world.simulation.run({ maxEvents: from + at });
    if (crash === 'power loss') world.disks.powerLoss(leader);
    else world.simulation.hosts[leader]!.crash('process-kill');
    world.simulation.control(world.simulation.nowUs + DOWN_US, 'restart', () => {
      world.simulation.start(leader);
    });
  }
  world.runUntil('the update ends', () => world.done.length === 2, 20_000_000);
  const events = trace.events - from;
  const { outcome } = world.done[1]!;
  world.runFor(1_500_000);
  const { value } = world.do(CLIENT, 'read', 'x');
  expect(world.violations).toEqual([]);
  expect(world.simulation.failures).toEqual([]);
  expect(world.linearizable()).toBe('holds');
  const ends = world.servers.map((id) => {
    const { log, machine, commitIndex } = world.server(id);
    return `log to ${log.lastIndex}/${log.lastTerm}, commit ${commitIndex}, state ${machine.stateHash}`;
  });
  expect(new Set(ends), `crash after event ${at}`).toHaveProperty('size', 1);
  return { events, outcome: outcome.type, state: value };
}

describe('a leader crash after every event of one update', () => {
  it.each<[Crash, boolean]>([
    ['kill', false],
    ['power loss', true],
  ])(
    '%s, sessions %s: all servers agree, and the update takes effect at most once',
    (crash, sessions) => {
      const { events, outcome } = runUpdate(crash, sessions, null);
      expect(outcome).toBe('ok');
      const states = new Map<string, number>();
      const last = events + EXTRA_EVENTS;
      for (let at = 0; at <= last; at += 1) {
        const result = runUpdate(crash, sessions, at);
        const seen = `${result.outcome}: ${String(result.state)}`;
        states.set(seen, (states.get(seen) ?? 0) + 1);
      }
      // With a session, the client retries until it succeeds. Without one, the outcome may be
      // unknown.
      const possible = sessions
        ? ['ok: first update ']
        : ['ok: first update ', 'info: first ', 'info: first update '];
      expect(new Set(states.keys())).toEqual(new Set(possible));
      expect([...states.values()].reduce((sum, count) => sum + count)).toBe(last + 1);
    },
  );
});
