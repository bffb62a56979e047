import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../../src/sim/faults/fault.ts';
import { matchMessage } from '../../../message.ts';
import { World } from './world.ts';

function startCluster(options: Omit<ConstructorParameters<typeof World>[0], 'seed'> = {}): World {
  const world = new World({ seed: 'client', ...options });
  world.runUntil('a leader', () => world.leader() !== null);
  return world;
}

const CLIENT = 3;

const everythingLost: Fault = {
  id: 'lost',
  start: { atUs: 0 },
  end: null,
  action: { kind: 'links', kept: [] },
};

describe('a client', () => {
  it('finds the leader and performs every operation', () => {
    const world = startCluster();
    expect(world.do(CLIENT, 'read', 'x')).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'write', 'x', 1)).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'cas', 'x', [1, 'a'])).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'append', 'x', 'b')).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'read', 'x')).toEqual({ type: 'ok', value: 'ab' });
    expect(world.do(CLIENT, 'delete', 'x')).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'read', 'x')).toEqual({ type: 'ok', value: null });
  });

  it('reports a compare-and-set mismatch as a failure', () => {
    const world = startCluster();
    expect(world.do(CLIENT, 'cas', 'x', [1, 2])).toEqual({ type: 'fail', error: 'compare' });
  });

  it.each(['redirect', 'forward'])(
    'is served regardless of which server it contacts first (%s)',
    (requests) => {
      for (let seed = 0; seed < 6; seed += 1) {
        const world = new World({ seed: `first/${seed}`, config: { requests } });
        world.runUntil('a leader', () => world.leader() !== null);
        expect(world.do(CLIENT, 'write', 'x', seed).type).toBe('ok');
      }
    },
  );

  it('reports a timed-out write as unknown and a timed-out read as failed', () => {
    const world = startCluster();
    world.do(CLIENT, 'write', 'x', 1);
    world.faults([{ ...everythingLost, start: { atUs: world.simulation.nowUs } }]);
    world.runFor(5_000);
    expect(world.do(CLIENT, 'write', 'x', 2)).toMatchObject({ type: 'info' });
    expect(world.do(CLIENT, 'read', 'x')).toMatchObject({ type: 'fail' });
  });

  it('reports a write as failed if no session could be opened, because it was never sent', () => {
    const world = new World({ seed: 'client' });
    world.faults([everythingLost]);
    world.runFor(1_000);
    expect(world.do(CLIENT, 'write', 'x', 1)).toEqual({
      type: 'fail',
      error: matchMessage('session'),
    });
  });

  it('retries a write after a lost response, and the session applies it once', () => {
    const world = startCluster({ config: { attemptTimeout: '60ms' } });
    world.do(CLIENT, 'write', 'x', 'a');
    world.faults([
      {
        id: 'silence',
        start: { atUs: world.simulation.nowUs },
        end: { forUs: 300_000 },
        action: {
          kind: 'one-way',
          from: { kind: 'servers' },
          to: { kind: 'clients' },
        },
      },
    ]);
    world.runFor(1_000);
    expect(world.do(CLIENT, 'append', 'x', 'b')).toEqual({ type: 'ok', value: null });
    expect(world.do(CLIENT, 'read', 'x')).toEqual({ type: 'ok', value: 'ab' });
  });

  it('does not retry a possibly applied write without sessions', () => {
    const world = startCluster({ config: { sessions: false, attemptTimeout: '60ms' } });
    world.do(CLIENT, 'write', 'x', 'a');
    world.faults([{ ...everythingLost, start: { atUs: world.simulation.nowUs } }]);
    world.runFor(5_000);
    const sentUs = world.simulation.nowUs;
    expect(world.do(CLIENT, 'append', 'x', 'b')).toMatchObject({ type: 'info' });
    expect(world.simulation.nowUs - sentUs).toBeLessThan(100_000);
  });

  it('reports an unknown outcome when its session has expired, and opens a new one', () => {
    const world = startCluster({ config: { sessionExpiry: '100ms' }, clients: 2 });
    expect(world.do(CLIENT, 'write', 'x', 1).type).toBe('ok');
    world.runFor(300_000);
    expect(world.do(CLIENT + 1, 'write', 'y', 1).type).toBe('ok');
    expect(world.do(CLIENT, 'write', 'x', 2)).toEqual({ type: 'info', error: 'session expired' });
    expect(world.do(CLIENT, 'write', 'x', 3).type).toBe('ok');
  });
});
