import { describe, expect, it } from 'vitest';

import type { Capacity } from '../../../src/sim/capacity/capacity.ts';
import { buildStations, type Station } from '../../../src/sim/capacity/station.ts';
import type { NodeEnv } from '../../../src/sim/engine/env.ts';
import type { Simulation } from '../../../src/sim/engine/simulation.ts';
import { buildWorld, exposeEnv, createLoggingNode } from '../support/build-world.ts';

interface ServerFixture {
  readonly simulation: Simulation;
  readonly station: Station;
  /** The messages that reached the program, as `<time> <type>`. */
  readonly served: string[];
}

/** Creates a server that is sent these messages at these times, with a latency of 1 ms. */
function createServer(capacity: Capacity, sentUs: Readonly<Record<string, number>>): ServerFixture {
  const served: string[] = [];
  let client: NodeEnv;
  const world = buildWorld({
    nodes: {
      server: createLoggingNode(served, () => world.simulation),
      client: exposeEnv((env) => (client = env)),
    },
  });
  const { simulation } = world;
  const station = buildStations(simulation, new Map([[0, capacity]])).get(0)!;
  for (const [type, atUs] of Object.entries(sentUs))
    simulation.control(atUs, type, () => {
      client.send(0, { type });
    });
  return { simulation, station, served };
}

const TAKES_5_MS = { service: { kind: 'constant', us: 5_000 } } as const;

describe('a node with a capacity', () => {
  it('serves one message at a time', () => {
    const { simulation, served } = createServer(TAKES_5_MS, { A: 0, B: 0, C: 20_000 });
    simulation.run();
    expect(served).toEqual(['6000 A', '11000 B', '26000 C']);
  });

  it('serves as many messages concurrently as it has slots', () => {
    const { simulation, served } = createServer({ ...TAKES_5_MS, slots: 2 }, { A: 0, B: 0, C: 0 });
    simulation.run();
    expect(served).toEqual(['6000 A', '6000 B', '11000 C']);
  });

  it('drops messages when its queue is full', () => {
    const { simulation, station, served } = createServer(
      { ...TAKES_5_MS, queue: 1 },
      { A: 0, B: 0, C: 0 },
    );
    simulation.run();
    expect(served).toEqual(['6000 A', '11000 B']);
    expect(station.count).toMatchObject({ arrived: 3, served: 2, refused: 1 });
  });

  it('lets its program reject a message immediately when the queue is full', () => {
    const received: string[] = [];
    let client: NodeEnv;
    const { simulation } = buildWorld({
      nodes: {
        server: (env) => ({
          onMessage: () => undefined,
          onQueueFull: (from) => {
            env.send(from, { type: 'Full' });
          },
        }),
        client: exposeEnv((env) => (client = env), {
          onMessage: (_from, { type }) => received.push(`${simulation.nowUs} ${type}`),
        }),
      },
    });
    buildStations(simulation, new Map([[0, { ...TAKES_5_MS, queue: 0 }]]));
    simulation.control(0, 'ask', () => {
      client.send(0, { type: 'A' });
      client.send(0, { type: 'B' });
    });
    simulation.run();
    expect(received).toEqual(['2000 Full']);
  });

  it('serves the newest message first with the lifo discipline', () => {
    const { simulation, served } = createServer(
      { ...TAKES_5_MS, discipline: 'lifo' },
      { A: 0, B: 1, C: 2 },
    );
    simulation.run();
    expect(served).toEqual(['6000 A', '11000 C', '16000 B']);
  });

  it('drops messages that have been queued for too long', () => {
    const { simulation, station, served } = createServer(
      { ...TAKES_5_MS, maxWaitUs: 6_000 },
      { A: 0, B: 0, C: 0, D: 9_000 },
    );
    simulation.run();
    expect(served).toEqual(['6000 A', '11000 B', '16000 D']);
    expect(station.count).toMatchObject({ served: 3, expired: 1 });
  });

  it('uses a different service time for each message type', () => {
    const { simulation, served } = createServer(
      { ...TAKES_5_MS, messages: { Quick: { kind: 'constant', us: 10 }, Beat: null } },
      { Slow: 0, Quick: 1, Beat: 2 },
    );
    simulation.run();
    expect(served).toEqual(['1002 Beat', '6000 Slow', '6010 Quick']);
  });

  it('cycles through a list of service times', () => {
    const { simulation, served } = createServer(
      { service: { kind: 'list', us: [10, 2_000] } },
      { A: 0, B: 0, C: 0 },
    );
    simulation.run();
    expect(served).toEqual(['1010 A', '3010 B', '3020 C']);
  });

  it('loses queued and in-service messages when its process crashes', () => {
    const { simulation, station, served } = createServer(TAKES_5_MS, { A: 0, B: 0, C: 20_000 });
    simulation.control(2_000, 'kill', () => {
      simulation.hosts[0]!.crash('process-kill');
    });
    simulation.start(0, 10_000);
    simulation.run();
    expect(served).toEqual(['26000 C']);
    expect(station.count).toEqual({ arrived: 3, served: 1, refused: 0, expired: 0, lost: 2 });
  });

  it('makes no progress while it is paused', () => {
    const { simulation, served } = createServer(TAKES_5_MS, { A: 0, B: 2_000 });
    simulation.control(1_500, 'pause', () => {
      simulation.hosts[0]!.pause();
    });
    simulation.control(30_000, 'resume', () => {
      simulation.hosts[0]!.resume();
    });
    simulation.run();
    expect(served).toEqual(['30000 A', '35000 B']);
  });
});
