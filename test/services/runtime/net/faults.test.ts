import type { Socket } from 'node:net';

import { expect, test } from 'vitest';

import type { Simulation } from '../../../../src/sim/engine/simulation.ts';
import type { BuiltWorld } from '../../../sim/support/build-world.ts';
import { netWorld, type Later } from './net-world.ts';

const EFFECT = { count: 0 };
const SECOND_US = 1_000_000;

/** Logs a socket's events as `<ms> <event>`. */
function createSocketLogger(log: string[], simulation: () => Simulation) {
  return (socket: Socket): Socket => {
    const note = (what: string): void => {
      log.push(`${simulation().nowUs / 1000} ${what}`);
    };
    for (const event of ['connect', 'end', 'close'])
      socket.on(event, () => {
        note(event);
      });
    socket.on('data', (data) => {
      note(`data ${data.toString()}`);
    });
    socket.on('error', (error) => {
      note(error.message);
    });
    return socket;
  };
}

interface Pair extends BuiltWorld {
  readonly log: string[];
  readonly at: (atMs: number, action: (world: BuiltWorld) => void) => void;
  readonly cut: (isCut: boolean) => void;
}

/** Connects `client` to `web` and logs the client's events. */
function pair(
  serve: (socket: Socket) => void,
  use: (socket: Socket, later: Later) => void,
  options: Partial<Parameters<typeof netWorld>[0]> = {},
): Pair {
  const log: string[] = [];
  const world: BuiltWorld = netWorld({
    ...options,
    services: {
      web: (net) => {
        net.createServer(serve).listen(80);
      },
      client: (net, later) => {
        use(createSocketLogger(log, () => world.simulation)(net.connect(80, 'web')), later);
      },
    },
  });
  const { simulation, network } = world;
  return {
    ...world,
    log,
    at: (atMs, action) => {
      simulation.control(atMs * 1000, `at ${atMs}`, () => {
        action(world);
      });
    },
    cut: (isCut) => {
      for (const [from, to] of [
        [0, 1],
        [1, 0],
      ] as const)
        if (isCut) network.cut(from, to, EFFECT);
        else network.uncut(from, to, EFFECT);
    },
  };
}

const echo = (socket: Socket): void => {
  socket.on('data', (data) => socket.write(data)).on('error', () => undefined);
};

test('a connection takes one round trip, and so does a response', async () => {
  const { simulation, log } = pair(echo, (socket) => socket.write('hello'));
  await simulation.runAsync({ untilUs: SECOND_US });
  expect(log).toEqual(['2 connect', '4 data hello']);
});

test('a partition delays bytes and loses none', async () => {
  const { simulation, log, at, cut } = pair(echo, (socket, later) => {
    for (const delayMs of [20, 40, 60])
      later(delayMs, () => {
        socket.write(`${delayMs} `);
      });
  });
  at(30, () => {
    cut(true);
  });
  at(2000, () => {
    cut(false);
  });
  await simulation.runAsync({ untilUs: 10 * SECOND_US });
  expect(log.slice(0, 2)).toEqual(['2 connect', '22 data 20 ']);
  const late = log.slice(2).map((line) => /^(\d+) data (.*)$/.exec(line)!);
  expect(late.map((line) => line[2]).join('')).toBe('40 60 ');
  expect(Number(late[0]![1])).toBeGreaterThan(2000);
});

test('connecting across a partition times out after 127 s', async () => {
  const { simulation, log, cut } = pair(echo, () => undefined);
  cut(true);
  await simulation.runAsync({ untilUs: 200 * SECOND_US });
  expect(log).toEqual([
    expect.stringMatching(/^127000 connect ETIMEDOUT 10\.0\.0\.1:80$/),
    '127000 close',
  ]);
});

test('unacknowledged data times out the connection after about 15 minutes', async () => {
  const { simulation, log, at, cut } = pair(echo, (socket, later) => {
    later(20, () => {
      socket.write('x');
    });
  });
  at(10, () => {
    cut(true);
  });
  await simulation.runAsync({ untilUs: 2000 * SECOND_US });
  expect(log.slice(1).map((line) => line.replace(/^\d+/, ''))).toEqual([
    ' read ETIMEDOUT',
    ' close',
  ]);
  expect(parseInt(log[1]!)).toBeGreaterThan(800_000);
});

test('keep-alive detects an unreachable peer', async () => {
  const { simulation, log, at, cut } = pair(echo, (socket) => socket.setKeepAlive(true, 5000));
  at(10, () => {
    cut(true);
  });
  await simulation.runAsync({ untilUs: 100 * SECOND_US });
  expect(log).toEqual(['2 connect', '15002 read ETIMEDOUT', '15002 close']);
});

test('the kernel closes the connections of a killed process', async () => {
  const { simulation, log, at } = pair(echo, () => undefined);
  at(10, ({ hosts }) => {
    hosts[0]!.crash('process-kill');
  });
  await simulation.runAsync({ untilUs: 100 * SECOND_US });
  expect(log).toEqual(['2 connect', '11 end', '11 close']);
});

test('killing a process with unread data resets the connection', async () => {
  const { simulation, log, at } = pair(
    (socket) => socket.pause(),
    (socket) => socket.write(Buffer.alloc(100_000)),
  );
  at(10, ({ hosts }) => {
    hosts[0]!.crash('process-kill');
  });
  await simulation.runAsync({ untilUs: 100 * SECOND_US });
  expect(log).toEqual(['2 connect', '11 read ECONNRESET', '11 close']);
});

test('a machine without power is silent, and resets the old connection after it reboots', async () => {
  const { simulation, log, at } = pair(echo, (socket, later) => {
    later(20, () => {
      socket.write('x');
    });
  });
  at(10, ({ disks }) => {
    disks.powerLoss(0);
  });
  at(3000, () => {
    simulation.start(0);
  });
  await simulation.runAsync({ untilUs: 100 * SECOND_US });
  expect(log.map((line) => line.replace(/^\d+ /, ''))).toEqual([
    'connect',
    'read ECONNRESET',
    'close',
  ]);
  expect(parseInt(log[1]!)).toBeGreaterThan(3000);
});

test('the kernel of a paused process accepts connections and data until its buffers are full', async () => {
  const read: number[] = [];
  const { simulation, log, at } = pair(
    (socket) =>
      socket.on('data', (data) => {
        read.push(data.length);
      }),
    (socket) => {
      socket.write(Buffer.alloc(1_000_000), () => {
        log.push(`${simulation.nowUs / 1000} written`);
      });
    },
  );
  at(1, ({ hosts }) => {
    hosts[0]!.pause();
  });
  at(5000, ({ hosts }) => {
    expect(read).toEqual([]);
    hosts[0]!.resume();
  });
  await simulation.runAsync({ untilUs: 100 * SECOND_US });
  expect(log[0]).toBe('2 connect');
  expect(parseInt(log[1]!)).toBeGreaterThanOrEqual(5000);
  expect(read.reduce((sum, length) => sum + length, 0)).toBe(1_000_000);
});

test('a client retries its SYN when the backlog is full', async () => {
  const connected: number[] = [];
  const world: BuiltWorld = netWorld({
    services: {
      web: (net) => {
        net.createServer(() => undefined).listen({ port: 80, backlog: 1 });
      },
      client: (net, later) => {
        for (let count = 0; count < 3; count += 1)
          later(10, () => {
            net.connect(80, 'web', () => {
              connected.push(world.simulation.nowUs / 1000);
            });
          });
      },
    },
  });
  const { simulation, hosts } = world;
  simulation.control(5000, 'pause', () => {
    hosts[0]!.pause();
  });
  simulation.control(500_000, 'resume', () => {
    hosts[0]!.resume();
  });
  await simulation.runAsync({ untilUs: 10 * SECOND_US });
  expect(connected).toEqual([12, 12, 1012]);
});

test('an unhandled socket error crashes the node', async () => {
  const world = netWorld({
    services: {
      web: () => undefined,
      client: (net) => {
        net.connect(80, 'web');
      },
    },
  });
  await world.simulation.runAsync({ untilUs: SECOND_US });
  expect(world.simulation.failures.map(({ node, error }) => [node, error.message])).toEqual([
    [1, 'connect ECONNREFUSED 10.0.0.1:80'],
  ]);
});

test('all bytes arrive in order over a lossy link, deterministically', async () => {
  const text = Array.from({ length: 60_000 }, (_, index) => index.toString(36)).join(' ');
  const play = async (seed: string): Promise<string> => {
    let received = '';
    const { simulation } = pair(
      (socket) => {
        socket.setEncoding('latin1').on('data', (part: string) => {
          received += part;
        });
      },
      (socket) => socket.end(text),
      {
        seed,
        profile: {
          latency: { kind: 'uniform', minUs: 1000, maxUs: 10_000 },
          lossPpm: 100_000,
          duplicatePpm: 50_000,
        },
      },
    );
    await simulation.runAsync({ untilUs: 600 * SECOND_US });
    expect(received === text).toBe(true);
    return simulation.trace.hash();
  };
  const first = await play('1');
  expect(await play('1')).toBe(first);
  expect(await play('2')).not.toBe(first);
});
