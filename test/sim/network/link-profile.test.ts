import { describe, expect, it } from 'vitest';

import type { Message, NodeEnv } from '../../../src/sim/engine/env.ts';
import { DROP, DROP_REASONS } from '../../../src/sim/engine/event-kind.ts';
import type { LinkProfile } from '../../../src/sim/network/link.ts';
import { buildWorld, exposeEnv, listRows, type BuiltWorld } from '../support/build-world.ts';

interface Numbered extends Message {
  readonly number: number;
}

interface Sent extends BuiltWorld {
  /** The numbers of the messages that arrived, in order. `times` has their arrival times. */
  readonly arrived: number[];
  readonly times: number[];
}

/** n1 sends `count` numbered messages to n2, one every `everyUs`. */
function sendMany(
  profile: LinkProfile,
  count: number,
  everyUs: number,
  options: { ties?: 'fifo' | 'shuffled'; message?: (number: number) => Message } = {},
): Sent {
  const arrived: number[] = [];
  const times: number[] = [];
  let env: NodeEnv | null = null;
  const world = buildWorld({
    ties: options.ties ?? 'fifo',
    links: [{ from: [0], to: [1], profile }],
    nodes: {
      n1: exposeEnv((nodeEnv) => (env = nodeEnv)),
      n2: () => ({
        onMessage: (_from, message) => {
          arrived.push((message as Numbered).number);
          times.push(world.simulation.nowUs);
        },
      }),
    },
  });
  const message = options.message ?? ((number): Numbered => ({ type: 'N', number }));
  for (let number = 0; number < count; number += 1)
    world.simulation.control(100 + number * everyUs, 'send', () => {
      env!.send(1, message(number));
    });
  world.simulation.run();
  return { ...world, arrived, times };
}

const steady = { kind: 'constant', us: 1_000 } as const;
const jittery = { kind: 'uniform', minUs: 0, maxUs: 5_000 } as const;

function reasonsOf(world: BuiltWorld): Map<string, number> {
  const counts = new Map<string, number>();
  for (const row of listRows(world.simulation))
    if (row.kind === DROP) {
      const reason = DROP_REASONS[row.a]!;
      counts.set(reason, (counts.get(reason) ?? 0) + 1);
    }
  return counts;
}

describe('a link', () => {
  it('drops the configured fraction of messages independently, and counts each one', () => {
    const world = sendMany({ latency: steady, lossPpm: 100_000 }, 5_000, 10);
    // Four standard deviations around 500.
    expect(Math.abs(world.network.lost - 500)).toBeLessThan(85);
    expect(world.network.delivered + world.network.lost).toBe(world.network.sent);
    expect(world.arrived).toHaveLength(world.network.delivered);
    expect([...reasonsOf(world)]).toEqual([['loss', world.network.lost]]);
  });

  it('drops messages in bursts at the rate that the two-state model predicts', () => {
    const world = sendMany(
      { latency: steady, burst: { enterPpm: 10_000, exitPpm: 100_000, lossPpm: 900_000 } },
      10_000,
      10,
    );
    const fraction = world.network.lost / 10_000;
    // The link is in the bad state 1/11 of the time and drops 90% there, which gives 8.2%.
    expect(fraction).toBeGreaterThan(0.055);
    expect(fraction).toBeLessThan(0.11);
    expect([...reasonsOf(world).keys()]).toEqual(['burst loss']);
    const got = new Set(world.arrived);
    let followed = 0;
    for (let number = 0; number < 9_999; number += 1)
      if (!got.has(number) && !got.has(number + 1)) followed += 1;
    // A drop follows a drop with probability 0.9 * 0.9, compared with 8% for independent drops.
    expect(followed / world.network.lost).toBeGreaterThan(0.7);
  });

  it('duplicates the configured fraction of messages, each with its own latency', () => {
    const { arrived, network, times } = sendMany(
      { latency: jittery, duplicatePpm: 200_000 },
      3_000,
      10_000,
    );
    const copies = arrived.length - 3_000;
    expect(Math.abs(copies - 600)).toBeLessThan(90);
    expect(new Set(arrived).size).toBe(3_000);
    expect(network.delivered).toBe(arrived.length);
    expect(new Set(times).size).toBeGreaterThan(arrived.length - 20);
  });

  it('reorders messages only when configured to', () => {
    const inversions = (numbers: readonly number[]): number =>
      numbers.filter((number, index) => index > 0 && number < numbers[index - 1]!).length;
    expect(inversions(sendMany({ latency: steady }, 1_000, 100).arrived)).toBe(0);
    const reordered = sendMany(
      { latency: steady, reorderPpm: 100_000, reorderByUs: 2_000 },
      1_000,
      100,
    );
    expect(reordered.arrived).toHaveLength(1_000);
    expect(inversions(reordered.arrived)).toBeGreaterThan(40);
    const lateBy = reordered.times.map(
      (at, index) => at - (1_100 + reordered.arrived[index]! * 100),
    );
    expect(Math.min(...lateBy)).toBe(0);
    expect(Math.max(...lateBy)).toBeLessThan(2_000);
  });

  it.each(['fifo', 'shuffled'] as const)(
    'that is FIFO preserves order despite varying latency (%s ties)',
    (ties) => {
      const profile = { latency: jittery, fifo: true, reorderPpm: 200_000, duplicatePpm: 50_000 };
      const { arrived } = sendMany(profile, 2_000, 50, { ties });
      const early = arrived.filter((number, index) => index > 0 && number < arrived[index - 1]!);
      expect(early).toEqual([]);
      expect(new Set(arrived).size).toBe(2_000);
    },
  );

  it('with a bandwidth limit transmits messages one at a time', () => {
    // 1,000 bytes a second: each byte takes a millisecond.
    const sizeBytes = JSON.stringify({ type: 'N', number: 0 }).length;
    const { times } = sendMany({ latency: steady, bytesPerSecond: 1_000 }, 5, 0);
    expect(times).toEqual([1, 2, 3, 4, 5].map((nth) => 100 + 1_000 + nth * sizeBytes * 1_000));
  });

  it("with a queue limit drops the overflow, but not messages sent at the link's rate", () => {
    const sizeBytes = JSON.stringify({ type: 'N', number: 0 }).length;
    const profile = { latency: steady, bytesPerSecond: 1_000_000, queueLimitBytes: 3 * sizeBytes };
    const atOnce = sendMany(profile, 8, 0);
    expect(atOnce.arrived).toEqual([0, 1, 2]);
    expect([...reasonsOf(atOnce)]).toEqual([['queue full', 5]]);
    // One message takes `sizeBytes` µs to transmit, so nothing queues at this rate.
    expect(sendMany(profile, 8, sizeBytes).arrived).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('measures a message in bytes, not in characters', () => {
    const message = (): Message & { text: string } => ({ type: 'N', text: 'ü€𝄞' });
    const sizeBytes = new TextEncoder().encode(JSON.stringify(message())).length;
    const { times } = sendMany({ latency: steady, bytesPerSecond: 1_000 }, 1, 0, { message });
    expect(times).toEqual([100 + 1_000 + sizeBytes * 1_000]);
  });

  it('has its own random streams, so traffic on other links does not affect it', () => {
    const profile = { latency: jittery, lossPpm: 100_000 };
    const arrivals = (chatter: boolean): number[] => {
      const times: number[] = [];
      const { simulation } = buildWorld({
        profile,
        nodes: {
          n1: (env) => ({
            onStart: () => {
              for (let count = 0; count < 200; count += 1) {
                env.send(1, { type: 'A' });
                if (chatter) env.send(2, { type: 'B' });
              }
            },
          }),
          n2: (env) => ({
            onMessage: () => {
              times.push(env.monotonicUs());
            },
          }),
          n3: (env) => ({
            onMessage: (from) => {
              if (chatter) env.send(from, { type: 'C' });
            },
          }),
        },
      });
      simulation.run();
      return times;
    };
    expect(arrivals(true)).toEqual(arrivals(false));
  });
});
