import { describe, expect, it } from 'vitest';

import type { NodeEnv, NodeFactory } from '../../../src/sim/engine/env.ts';
import { CRASH, DROP, DROP_REASONS, PRINT, START } from '../../../src/sim/engine/event-kind.ts';
import { matchMessage } from '../../message.ts';
import { buildWorld, countRows, exposeEnv, idle, listRows } from '../support/build-world.ts';

/** Logs `<incarnation> <message type>` for each message that it receives. */
function receiver(log: string[]): NodeFactory {
  return (env) => ({
    onStart: () => {
      log.push(`${env.incarnation} boots`);
    },
    onMessage: (_from, message) => {
      log.push(`${env.incarnation} ${message.type}`);
    },
  });
}

/** Sends the messages `1`, `2`, ... at a rate of one per millisecond. */
const sender: NodeFactory = (env) => {
  let sent = 0;
  return {
    onStart: () => {
      env.setTimer('next', 1_000);
    },
    onTimer: () => {
      sent += 1;
      env.send(0, { type: String(sent) });
      env.setTimer('next', 1_000);
    },
  };
};

describe('a node', () => {
  it('ignores a start while it is already running', () => {
    const log: string[] = [];
    const { simulation } = buildWorld({ nodes: { n1: receiver(log) } });
    simulation.start(0, 50);
    simulation.run();
    expect(log).toEqual(['1 boots']);
    expect(countRows(simulation, START)).toBe(1);
  });

  it('restarts as a new object with the next incarnation number', () => {
    const programs = new Set<object>();
    const incarnations: number[] = [];
    const { simulation, hosts } = buildWorld({
      nodes: {
        n1: (env) => {
          incarnations.push(env.incarnation);
          const program = {};
          programs.add(program);
          return program;
        },
      },
    });
    for (const atUs of [100, 300])
      simulation.control(atUs, 'crash', () => {
        hosts[0]!.crash('process-kill');
      });
    for (const atUs of [200, 400]) simulation.start(0, atUs);
    simulation.run();
    expect(incarnations).toEqual([1, 2, 3]);
    expect(programs.size).toBe(3);
  });

  it('misses messages that arrive while it is down, but receives those still in flight at its restart', () => {
    const log: string[] = [];
    const { simulation, hosts } = buildWorld({ nodes: { n1: receiver(log), n2: sender } });
    simulation.control(2_500, 'crash', () => {
      hosts[0]!.crash('process-kill');
    });
    // Message 3 arrives at 4,000, while the node is down. Message 4 is sent then and arrives after
    // the restart.
    simulation.start(0, 4_500);
    simulation.run({ untilUs: 6_500 });
    expect(log).toEqual(['1 boots', '1 1', '2 boots', '2 4', '2 5']);
    const drops = listRows(simulation).filter(({ kind }) => kind === DROP);
    expect(drops.map(({ a }) => DROP_REASONS[a])).toEqual(['node down', 'node down']);
  });

  it('ignores all calls on the env of a crashed incarnation', () => {
    const log: string[] = [];
    const envs: NodeEnv[] = [];
    const fired: string[] = [];
    const { simulation, hosts } = buildWorld({
      nodes: {
        n1: exposeEnv((env) => envs.push(env), { onTimer: (name) => fired.push(name) }),
        n2: receiver(log),
      },
    });
    let marks = 0;
    simulation.observer = {
      onMark: () => {
        marks += 1;
      },
    };
    simulation.control(100, 'crash', () => {
      hosts[0]!.crash('process-kill');
    });
    simulation.start(0, 200);
    simulation.control(300, 'the dead act', () => {
      const [dead, alive] = envs as [NodeEnv, NodeEnv];
      for (const env of [dead, alive]) {
        const label = env === dead ? 'dead' : 'alive';
        env.send(1, { type: `from the ${label}` });
        env.reply(1, 99, { type: 'reply' });
        env.setTimer(label, 10);
        env.mark(label);
        env.disk.append('log', label);
        env.disk.sync(1);
        env.spawn(
          (function* () {
            yield* env.sleep(1);
            env.send(1, { type: `task of the ${label}` });
          })(),
        );
      }
      alive.setTimer('kept', 10);
      dead.cancelTimer('kept');
    });
    simulation.run();
    expect(log).toEqual(['1 boots', '1 from the alive', '1 task of the alive']);
    expect(fired).toEqual(['alive', 'kept']);
    expect(marks).toBe(1);
    expect(envs[0]!.disk.read('log')).toEqual(['alive']);
  });

  it('keeps its clock and random streams across a restart', () => {
    const envs: NodeEnv[] = [];
    const { simulation, hosts } = buildWorld({
      nodes: { n1: exposeEnv((env) => envs.push(env)) },
    });
    hosts[0]!.clock.step(5_000);
    simulation.control(100, 'crash', () => {
      envs[0]!.random('x').below(10);
      hosts[0]!.crash('power-loss');
    });
    simulation.start(0, 200);
    simulation.run();
    expect(envs[1]!.wallUs()).toBe(5_200);
    expect(envs[1]!.random('x')).toBe(envs[0]!.random('x'));
    expect(envs[1]!.random('x').draws).toBe(1);
  });

  it('rejects a reply to a one-way message', () => {
    const { simulation } = buildWorld({
      nodes: {
        n1: (env) => ({
          onMessage: (from, message, replyTo) => {
            env.reply(from, replyTo, message);
          },
        }),
        n2: sender,
      },
    });
    simulation.run({ untilUs: 3_000 });
    expect(simulation.failures[0]!.error.message).toEqual(matchMessage(0));
  });
});

describe('an exception in a node', () => {
  const throwing: Readonly<Record<string, NodeFactory>> = {
    'its constructor': () => {
      throw new Error('planted');
    },
    onStart: () => ({
      onStart: () => {
        throw new Error('planted');
      },
    }),
    onMessage: () => ({
      onMessage: () => {
        throw new Error('planted');
      },
    }),
    onTimer: (env) => ({
      onStart: () => {
        env.setTimer('t', 10);
      },
      onTimer: () => {
        throw new Error('planted');
      },
    }),
    onSynced: (env) => ({
      onStart: () => {
        env.disk.sync(1);
      },
      onSynced: () => {
        throw new Error('planted');
      },
    }),
  };

  it.each(Object.entries(throwing))(
    'in %s crashes the node and is reported with its stack',
    (_place, bad) => {
      const { simulation, hosts } = buildWorld({ nodes: { n1: bad, n2: sender } });
      simulation.run({ untilUs: 10_000 });
      expect([hosts[0]!.status, hosts[1]!.status]).toEqual(['down', 'up']);
      expect(simulation.failures).toHaveLength(1);
      const { node, incarnation, error } = simulation.failures[0]!;
      expect([node, incarnation, error.message]).toEqual([0, 1, 'planted']);
      expect(error.stack).toContain('lifecycle.test.ts');
      const crash = listRows(simulation).find(({ kind }) => kind === CRASH)!;
      expect(crash.payload).toBe('exception');
    },
  );

  it('is converted to an Error, and the node can be restarted', () => {
    const { simulation, hosts } = buildWorld({
      nodes: {
        n1: (env) => {
          if (env.incarnation === 1) throw 'a string';
          return {};
        },
      },
    });
    simulation.start(0, 100);
    simulation.run();
    expect(simulation.failures[0]!.error).toEqual(new Error('a string'));
    expect([hosts[0]!.status, hosts[0]!.incarnation]).toEqual(['up', 2]);
  });
});

describe('a paused node', () => {
  /**
   * Messages arrive every millisecond from 2 ms on, and the node is paused from 2.5 ms to 7.5 ms.
   */
  function pausedWorld(ties: 'fifo' | 'shuffled', during: () => void = () => undefined) {
    const log: string[] = [];
    const world = buildWorld({ ties, nodes: { n1: receiver(log), n2: sender } });
    const { simulation, hosts } = world;
    simulation.control(2_500, 'pause', () => {
      hosts[0]!.pause();
    });
    simulation.control(6_200, 'during the pause', during);
    simulation.control(7_500, 'resume', () => {
      expect(log).toEqual(['1 boots', '1 1']);
      hosts[0]!.resume();
    });
    return { ...world, log };
  }

  it.each(['fifo', 'shuffled'] as const)(
    'receives its buffered messages in order when it resumes (%s ties)',
    (ties) => {
      const { simulation, log } = pausedWorld(ties);
      simulation.run({ untilUs: 8_400 });
      expect(log).toEqual(['1 boots', ...['1', '2', '3', '4', '5', '6', '7'].map((n) => `1 ${n}`)]);
    },
  );

  it('counts a buffered message as delivered once', () => {
    const { simulation, network, log } = pausedWorld('fifo');
    simulation.run({ untilUs: 8_400 });
    expect(network.delivered).toBe(log.length - 1);
  });

  it('keeps its buffered messages when a partition starts', () => {
    const world = pausedWorld('fifo', () => {
      world.network.cut(1, 0, { count: 0 });
    });
    world.simulation.run({ untilUs: 8_400 });
    // At 6.2 ms, messages 2 to 5 were buffered and message 6 was in flight.
    expect(world.log).toEqual(['1 boots', '1 1', '1 2', '1 3', '1 4', '1 5']);
  });

  it('loses its buffered messages when it is killed', () => {
    const world = pausedWorld('fifo', () => {
      world.hosts[0]!.crash('process-kill');
      world.simulation.start(0, 6_300);
    });
    world.simulation.control(7_400, 'look', () => {
      expect(world.log).toEqual(['1 boots', '1 1', '2 boots', '2 6']);
      world.simulation.stop();
    });
    world.simulation.run();
  });

  it('keeps its backlog if it is paused again before delivery', () => {
    const { simulation, hosts, log } = pausedWorld('fifo');
    simulation.control(7_500, 'paused again', () => {
      hosts[0]!.pause();
    });
    simulation.control(20_000, 'resume', () => {
      expect(log).toEqual(['1 boots', '1 1']);
      hosts[0]!.resume();
    });
    simulation.run({ untilUs: 20_000 });
    const numbers = Array.from({ length: 19 }, (_, index) => `1 ${index + 1}`);
    expect(log).toEqual(['1 boots', ...numbers]);
  });

  it('ignores a pause while it is down and a resume while it is up', () => {
    const { simulation, hosts } = buildWorld({ nodes: { n1: idle } });
    simulation.control(10, 'steps', () => {
      hosts[0]!.resume();
      hosts[0]!.crash('process-kill');
      hosts[0]!.pause();
      expect(hosts[0]!.status).toBe('down');
    });
    simulation.run();
    expect(hosts[0]!.status).toBe('down');
  });
});

describe('a line that a busy process prints', () => {
  /** The process computes for 10 us before and after it prints. */
  function run(lines: readonly string[], end?: 'exit' | { readonly killAtUs: number }) {
    const { simulation, hosts } = buildWorld({
      nodes: {
        n1: () => ({
          onStart: () => {
            hosts[0]!.compute(10);
            for (const line of lines) hosts[0]!.print(line);
            hosts[0]!.compute(10);
            if (end === 'exit') hosts[0]!.crash('exit');
          },
        }),
      },
    });
    if (typeof end === 'object')
      simulation.control(end.killAtUs, 'kill', () => {
        hosts[0]!.crash('process-kill');
      });
    simulation.run();
    return { hash: simulation.trace.hash(), printed: countRows(simulation, PRINT) };
  }

  it.each([
    ['it continues', undefined, 1],
    ['it exits', 'exit', 1],
    ['it is killed after the line', { killAtUs: 15 }, 1],
    ['it is killed before the line', { killAtUs: 5 }, 0],
  ] as const)('keeps the hash if %s', (_name, end, printed) => {
    expect(run(['hello'], end)).toEqual({ hash: run([], end).hash, printed });
  });
});
