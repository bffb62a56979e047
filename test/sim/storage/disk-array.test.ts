import { describe, expect, it } from 'vitest';

import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import type { DiskOptions, DiskFault } from '../../../src/sim/storage/disk-array.ts';
import { buildWorld, type BuiltWorld } from '../support/build-world.ts';

interface DiskWorld extends BuiltWorld {
  /** The sync completions that the node received, as `<time> <incarnation>:<token> <error>`. */
  readonly completions: string[];
  /** Runs `action` as an event, with the env of the current incarnation. */
  readonly at: (atUs: number, action: (env: NodeEnv) => void) => void;
}

function diskWorld(
  disk: DiskOptions = { syncLatency: { kind: 'constant', us: 1_000 } },
  ties: 'fifo' | 'shuffled' = 'fifo',
): DiskWorld {
  const completions: string[] = [];
  let current: NodeEnv | null = null;
  const world = buildWorld({
    disk,
    ties,
    nodes: {
      n1: (env) => {
        current = env;
        return {
          onSynced: (token, error) => {
            const what = error === null ? '' : ` ${error}`;
            completions.push(`${world.simulation.nowUs} ${env.incarnation}:${token}${what}`);
          },
        };
      },
    },
  });
  return {
    ...world,
    completions,
    at: (atUs, action) => {
      world.simulation.control(atUs, 'test step', () => {
        action(current!);
      });
    },
  };
}

function createFault(parts: Partial<DiskFault>): DiskFault {
  return { slowdown: 1, failSyncPpm: 0, stalled: false, effect: { count: 0 }, ...parts };
}

describe('a sync', () => {
  it('makes only the earlier writes durable, after its latency', () => {
    const { simulation, disks, completions, at } = diskWorld();
    at(100, (env) => {
      env.disk.append('log', 'a');
      env.disk.sync(7);
      env.disk.append('log', 'b');
      expect(env.disk.read('log')).toEqual(['a', 'b']);
    });
    at(1_099, () => {
      expect(disks.diskOf(0).readDurable('log')).toEqual([]);
    });
    simulation.run();
    expect(disks.diskOf(0).readDurable('log')).toEqual(['a']);
    expect(completions).toEqual(['1100 1:7']);
    expect(disks.syncs).toBe(1);
  });

  it.each(['fifo', 'shuffled'] as const)(
    'never completes before an earlier one (%s ties)',
    (ties) => {
      const latency = { kind: 'uniform', minUs: 0, maxUs: 3_000 } as const;
      const { simulation, completions, at } = diskWorld({ syncLatency: latency }, ties);
      for (let token = 0; token < 200; token += 1)
        at(100 + token * 100, (env) => {
          env.disk.append('log', token);
          env.disk.sync(token);
        });
      simulation.run();
      expect(completions.map((line) => Number(line.split(':')[1]))).toEqual(
        Array.from({ length: 200 }, (_, token) => token),
      );
    },
  );

  it('of a killed process still completes, without a notification', () => {
    const { simulation, disks, completions, hosts, at } = diskWorld();
    at(100, (env) => {
      env.disk.append('log', 'a');
      env.disk.sync(1);
    });
    at(200, () => {
      hosts[0]!.crash('process-kill');
    });
    simulation.start(0, 300);
    at(400, (env) => {
      // The page cache survives a process kill, so the next incarnation reads unsynced data.
      expect(env.disk.read('log')).toEqual(['a']);
      expect(disks.diskOf(0).readDurable('log')).toEqual([]);
    });
    simulation.run();
    expect(disks.diskOf(0).readDurable('log')).toEqual(['a']);
    expect(completions).toEqual([]);
  });

  it('never completes after a power loss', () => {
    const { simulation, disks, completions, at } = diskWorld({
      syncLatency: { kind: 'constant', us: 1_000 },
      unsynced: 'none',
    });
    at(100, (env) => {
      env.disk.append('log', 'a');
      env.disk.sync(1);
    });
    at(500, () => {
      disks.powerLoss(0);
    });
    simulation.start(0, 600);
    at(700, (env) => {
      expect(env.disk.read('log')).toEqual([]);
      env.disk.append('log', 'b');
      env.disk.sync(2);
    });
    simulation.run();
    expect(completions).toEqual(['1700 2:2']);
    expect(disks.diskOf(0).readDurable('log')).toEqual(['b']);
  });

  it('completes on time for a paused process, which is notified on resume', () => {
    const { simulation, disks, completions, hosts, at } = diskWorld();
    at(100, (env) => {
      env.disk.append('log', 'a');
      env.disk.sync(1);
    });
    at(200, () => {
      hosts[0]!.pause();
    });
    at(2_000, () => {
      expect(disks.diskOf(0).readDurable('log')).toEqual(['a']);
      expect(completions).toEqual([]);
    });
    at(9_000, () => {
      hosts[0]!.resume();
    });
    simulation.run();
    expect(completions).toEqual(['9000 1:1']);
    expect(disks.syncs).toBe(1);
  });

  it('on the env of a crashed incarnation does nothing', () => {
    const { simulation, completions, hosts, disks, at } = diskWorld();
    at(100, (env) => {
      hosts[0]!.crash('process-kill');
      env.disk.append('log', 'ghost');
      env.disk.put('meta', 'ghost');
      env.disk.remove('log');
      env.disk.truncate('log', 0);
      env.disk.sync(1);
    });
    simulation.run();
    expect([completions, disks.syncs, disks.diskOf(0).written()]).toEqual([[], 0, 0]);
  });
});

describe('a faulty disk', () => {
  it('that is slow multiplies the sync latency by the largest active factor', () => {
    const { simulation, disks, completions, at } = diskWorld();
    const [three, two] = [createFault({ slowdown: 3 }), createFault({ slowdown: 2 })];
    at(50, () => {
      disks.addTrouble(0, three);
    });
    at(100, (env) => {
      env.disk.sync(1);
    });
    at(4_000, (env) => {
      disks.addTrouble(0, two);
      env.disk.sync(2);
    });
    at(20_000, (env) => {
      disks.removeTrouble(0, three);
      disks.removeTrouble(0, two);
      env.disk.sync(3);
    });
    simulation.run();
    expect(completions).toEqual(['3100 1:1', '7000 1:2', '21000 1:3']);
    expect([three.effect.count, two.effect.count]).toEqual([2, 1]);
  });

  it('that fails a sync reports the error and loses the writes, although they stay in the cache', () => {
    const { simulation, disks, completions, at } = diskWorld();
    const failing = createFault({ failSyncPpm: 1_000_000 });
    at(50, () => {
      disks.addTrouble(0, failing);
    });
    at(100, (env) => {
      env.disk.put('meta', 'a');
      env.disk.sync(1);
    });
    at(3_000, (env) => {
      disks.removeTrouble(0, failing);
      // Retrying the sync does not bring the write back.
      env.disk.sync(2);
      expect(env.disk.read('meta')).toEqual(['a']);
    });
    simulation.run();
    expect(completions).toEqual(['1100 1:1 io-error', '4000 1:2']);
    expect(disks.diskOf(0).readDurable('meta')).toEqual([]);
    expect(failing.effect.count).toBe(1);
  });

  it.each(['fifo', 'shuffled'] as const)(
    'that stalls completes its syncs in order after the fault ends (%s ties)',
    (ties) => {
      const { simulation, disks, completions, at } = diskWorld(undefined, ties);
      const stall = createFault({ stalled: true });
      for (let token = 1; token <= 9; token += 1)
        at(token * 400, (env) => {
          env.disk.append('log', token);
          env.disk.sync(token);
        });
      // The first sync (400 to 1,400) has completed, and those from 800 and 1,200 are pending.
      at(1_500, () => {
        disks.addTrouble(0, stall);
      });
      at(5_000, () => {
        expect(completions).toEqual(['1400 1:1']);
        expect(disks.diskOf(0).readDurable('log')).toEqual([1]);
        disks.removeTrouble(0, stall);
      });
      simulation.run();
      expect(completions.map((line) => line.split(':')[1])).toEqual([
        '1',
        '2',
        '3',
        '4',
        '5',
        '6',
        '7',
        '8',
        '9',
      ]);
      expect(stall.effect.count).toBe(8);
    },
  );

  it('that stalls briefly does not let a later sync overtake a pending one', () => {
    const { simulation, disks, completions, at } = diskWorld();
    const stall = createFault({ stalled: true });
    const failing = createFault({ failSyncPpm: 1_000_000 });
    disks.addTrouble(0, failing);
    at(100, (env) => {
      env.disk.append('log', 'fails');
      env.disk.sync(1);
      disks.removeTrouble(0, failing);
      disks.addTrouble(0, stall);
      env.disk.append('log', 'good');
      env.disk.sync(2);
    });
    at(200, () => {
      disks.removeTrouble(0, stall);
    });
    simulation.run();
    expect(completions.map((line) => line.split(' ').slice(1).join(' '))).toEqual([
      '1:1 io-error',
      '1:2',
    ]);
    expect(disks.diskOf(0).readDurable('log').at(-1)).toBe('good');
    expect(disks.diskOf(0).readDurable('log')).toHaveLength(2);
  });
});

describe('a disk loss', () => {
  it('crashes the node, which restarts with an empty, working disk', () => {
    const { simulation, disks, completions, hosts, at } = diskWorld({
      syncLatency: { kind: 'constant', us: 1_000 },
    });
    const slow = createFault({ slowdown: 1_000 });
    at(10, (env) => {
      env.disk.append('log', 'a');
      disks.addTrouble(0, slow);
      env.disk.sync(1);
      disks.removeTrouble(0, slow);
    });
    at(100, () => {
      disks.loseDisk(0);
      expect(hosts[0]!.status).toBe('down');
    });
    simulation.start(0, 200);
    at(300, (env) => {
      expect(env.disk.read('log')).toEqual([]);
      env.disk.sync(2);
    });
    simulation.run();
    // The old disk's slow sync was discarded, so it does not delay the new one.
    expect(completions).toEqual(['1300 2:2']);
  });
});

describe('a disk', () => {
  it.each([-1, 1.5, NaN])('crashes the node on a truncate to %d records', (length) => {
    const { simulation, hosts, at } = diskWorld();
    at(10, (env) => {
      hosts[0]!.act(() => {
        env.disk.truncate('log', length);
      });
    });
    simulation.run();
    expect(simulation.failures[0]!.error.message).toContain(`truncate('log', ${length})`);
  });

  it('belongs to only one node', () => {
    const { simulation, disks } = buildWorld({
      nodes: {
        n1: (env) => ({
          onStart: () => {
            env.disk.append('log', 1);
          },
        }),
        n2: () => ({}),
      },
    });
    simulation.run();
    expect([disks.diskOf(0).read('log'), disks.diskOf(1).read('log')]).toEqual([[1], []]);
  });
});
