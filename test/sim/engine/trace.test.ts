import { describe, expect, it } from 'vitest';

import type { NodeEnv, NodeProgram } from '../../../src/sim/engine/env.ts';
import { DELIVER, KIND_NAMES, SEND } from '../../../src/sim/engine/event-kind.ts';
import { firstDivergence } from '../../../src/sim/engine/divergence.ts';
import type { Simulation } from '../../../src/sim/engine/simulation.ts';
import { CHECKPOINT_EVENTS, Trace, type TraceLevel } from '../../../src/sim/engine/trace.ts';
import { matchMessage } from '../../message.ts';
import { buildWorld, exposeEnv, idle, listRows, starting } from '../support/build-world.ts';

/** Returns the hash of a three-node run in which n1 executes `step` at 10 µs. */
function hashOf(step: (env: NodeEnv) => void): string {
  const { simulation } = buildWorld({
    trace: 'off',
    nodes: {
      n1: (env) => ({
        onStart: () => {
          env.setTimer('go', 10);
        },
        onTimer: (name) => {
          if (name === 'go') step(env);
        },
      }),
      n2: idle,
      n3: idle,
    },
  });
  simulation.run();
  return simulation.trace.hash();
}

describe('the trace hash differs', () => {
  const base = hashOf((env) => {
    env.send(1, { type: 'A' });
    env.send(2, { type: 'B' });
  });

  it.each<[string, (env: NodeEnv) => void]>([
    [
      'when a payload differs in one field',
      (env) => {
        env.send(1, { type: 'A', extra: 1 } as { type: string });
        env.send(2, { type: 'B' });
      },
    ],
    [
      'when two sends are swapped',
      (env) => {
        env.send(2, { type: 'B' });
        env.send(1, { type: 'A' });
      },
    ],
    [
      'when a message goes to another node',
      (env) => {
        env.send(2, { type: 'A' });
        env.send(2, { type: 'B' });
      },
    ],
    [
      'when an unused random number is drawn',
      (env) => {
        env.random('unused').below(2);
        env.send(1, { type: 'A' });
        env.send(2, { type: 'B' });
      },
    ],
    [
      'when a message was sent as a request',
      (env) => {
        env.spawn(
          (function* () {
            yield* env.call(1, { type: 'A' }, 1_000_000);
          })(),
        );
        env.send(2, { type: 'B' });
      },
    ],
    [
      'when a state change was marked',
      (env) => {
        env.mark('leader');
        env.send(1, { type: 'A' });
        env.send(2, { type: 'B' });
      },
    ],
    [
      'when one step is a microsecond later',
      (env) => {
        env.send(1, { type: 'A' });
        env.spawn(
          (function* () {
            yield* env.sleep(1);
            env.send(2, { type: 'B' });
          })(),
        );
      },
    ],
  ])('%s', (_what, step) => {
    expect(hashOf(step)).not.toBe(base);
  });

  it('when timers with different names fire', () => {
    const named = (names: readonly string[]): string =>
      hashOf((env) => {
        for (const name of names) env.setTimer(name, 5);
      });
    expect(named(['a', 'b'])).not.toBe(named(['b', 'a']));
    expect(named(['a', 'b'])).toBe(named(['a', 'b']));
  });

  it('when a mark’s detail differs, but not when a log line does', () => {
    const marked = (term: number, text: string): string =>
      hashOf((env) => {
        env.mark('leader', { term });
        env.log(() => text);
      });
    expect(marked(1, 'x')).not.toBe(marked(2, 'x'));
    expect(marked(1, 'x')).toBe(marked(1, 'y'));
  });
});

describe('the time in the trace hash', () => {
  const hashAt = (timeUs: number): string => {
    const trace = new Trace('off', { draws: 0 });
    trace.record(timeUs, DELIVER, 0, 1, 0, 0, null);
    return trace.hash();
  };

  it.each([2 ** 31, 2 ** 32, 2 ** 33, 2 ** 40, 2 ** 52])('includes the bit for %i µs', (bitUs) => {
    expect(hashAt(7 + bitUs)).not.toBe(hashAt(7));
  });

  it('hashes the upper bits independently of the lower ones', () => {
    const hashes = Array.from({ length: 64 }, (_, n) => hashAt((n % 8) + (n >> 3) * 2 ** 32));
    expect(new Set(hashes).size).toBe(64);
  });
});

describe('the trace', () => {
  function threeSends(level: TraceLevel): Simulation {
    let env: NodeEnv | null = null;
    const { simulation } = buildWorld({
      trace: level,
      nodes: { n1: exposeEnv((nodeEnv) => (env = nodeEnv)), n2: idle },
    });
    simulation.control(50, 'send', () => {
      for (const type of ['A', 'B', 'C']) env!.send(1, { type });
    });
    simulation.run();
    return simulation;
  }

  it('stores each row with its event, time and nodes', () => {
    const simulation = threeSends('full');
    const rows = listRows(simulation).map(
      ({ event, timeUs, kind, node, peer }) =>
        `${event} ${timeUs} ${KIND_NAMES[kind]!} ${node} ${peer}`,
    );
    expect(rows).toEqual([
      '1 0 start 0 -1',
      '2 0 start 1 -1',
      '3 50 control -1 -1',
      '3 50 send 0 1',
      '3 50 send 0 1',
      '3 50 send 0 1',
      '4 1050 deliver 1 0',
      '5 1050 deliver 1 0',
      '6 1050 deliver 1 0',
    ]);
    const sent = listRows(simulation).filter(({ kind }) => kind === SEND);
    const delivered = listRows(simulation).filter(({ kind }) => kind === DELIVER);
    expect(sent.map(({ payload }) => payload)).toEqual([
      { type: 'A' },
      { type: 'B' },
      { type: 'C' },
    ]);
    expect(delivered.map(({ digest }) => digest)).toEqual(sent.map(({ digest }) => digest));
  });

  it('stores no payloads at level events and no rows at level off, with the same hash', () => {
    const [off, events, full] = (['off', 'events', 'full'] as const).map(threeSends);
    expect(new Set([off, events, full].map((one) => one!.trace.hash())).size).toBe(1);
    expect(events!.trace.row(3).payload).toBeUndefined();
    expect(off!.trace.keptRows()).toBe(0);
    expect(off!.trace.rows).toBe(9);
    expect(() => off!.trace.row(0)).toThrow(matchMessage(0, 9));
    expect(() => full!.trace.row(9)).toThrow(matchMessage());
  });

  it('stores rows across many chunks', () => {
    const trace = new Trace('full', { draws: 0 });
    for (let index = 0; index < 10_000; index += 1)
      trace.record(index, DELIVER, index % 5, -1, index, index * 3, index);
    for (const index of [0, 4_095, 4_096, 8_191, 8_192, 9_999])
      expect(trace.row(index)).toEqual({
        event: index + 1,
        timeUs: index,
        kind: DELIVER,
        node: index % 5,
        peer: -1,
        a: index,
        digest: index * 3,
        draws: 0,
        cause: index === 0 ? -1 : 0,
        payload: index,
      });
  });

  it('records the cause of each row', () => {
    const trace = new Trace('full', { draws: 0 });
    const record = (kind: number): void => {
      trace.record(0, kind, 0, 1, 0, 0, undefined);
    };
    trace.beginDispatch(-1);
    record(DELIVER);
    record(SEND);
    expect(trace.lastCause).toBe(1);
    trace.beginDispatch(1);
    expect(trace.lastCause).toBe(1);
    trace.blame(0);
    record(DELIVER);
    record(SEND);
    expect([0, 1, 2, 3].map((index) => trace.row(index).cause)).toEqual([-1, 0, 0, 2]);
  });

  it('records a checkpoint every 1,024 events', () => {
    const trace = new Trace('off', { draws: 0 });
    const hashes: string[] = [];
    for (let event = 1; event <= 3 * CHECKPOINT_EVENTS; event += 1) {
      trace.record(event, DELIVER, 0, 1, 0, event, undefined);
      // A checkpoint includes the rows inside its event.
      trace.record(event, SEND, 0, 1, 0, event, undefined);
      if (event % CHECKPOINT_EVENTS === 0) hashes.push(trace.hash());
    }
    trace.record(9_999, DELIVER, 0, 1, 0, 0, undefined);
    expect(CHECKPOINT_EVENTS).toBe(1_024);
    expect(trace.checkpoints()).toEqual([
      { event: 1_024, hash: hashes[0] },
      { event: 2_048, hash: hashes[1] },
      { event: 3_072, hash: hashes[2] },
    ]);
  });
});

/**
 * Two nodes send each other ticks every 10 µs. From tick `leakAt` on, n1 swaps the order of its
 * sends, which imitates non-determinism.
 */
function leakyWorld(leakAt: number, ticks = 2_000, level: TraceLevel = 'events'): Simulation {
  let done = 0;
  const ticking = (env: NodeEnv): NodeProgram => ({
    onStart: () => {
      env.setTimer('tick', 10);
    },
    onTimer: () => {
      if (env.id === 0) done += 1;
      const order = env.id === 0 && done >= leakAt ? [0, 1] : [1, 0];
      for (const peer of order) env.send(peer, { type: 'Tick' });
      if (done < ticks) env.setTimer('tick', 10);
    },
  });
  const { simulation } = buildWorld({ trace: level, nodes: { n1: ticking, n2: ticking } });
  simulation.run();
  return simulation;
}

/** Finds the event of n1's `nth` tick by scanning the whole trace. */
function eventOfTick(simulation: Simulation, nth: number): number {
  const ticks = listRows(simulation).filter(
    ({ kind, node }) => KIND_NAMES[kind] === 'timer' && node === 0,
  );
  return ticks[nth - 1]!.event;
}

describe('the first divergence', () => {
  const clean = leakyWorld(Infinity);

  it.each([1, 2, 171, 700, 1_999])(
    'is the exact event when the order changes at tick %d',
    (leakAt) => {
      const leaky = leakyWorld(leakAt);
      expect(leaky.trace.hash()).not.toBe(clean.trace.hash());
      const divergence = firstDivergence(clean.trace, leaky.trace)!;
      expect(divergence.event).toBe(eventOfTick(clean, leakAt));
      expect([divergence.left?.kind, divergence.right?.kind]).toEqual([SEND, SEND]);
      expect([divergence.left?.peer, divergence.right?.peer]).toEqual([1, 0]);
    },
  );

  it('lies after the last equal checkpoint', () => {
    const leaky = leakyWorld(1_500);
    const [a, b] = [clean.trace.checkpoints(), leaky.trace.checkpoints()];
    expect(a.length).toBeGreaterThan(6);
    const equal = a.filter((checkpoint, index) => checkpoint.hash === b[index]?.hash);
    const last = equal.at(-1)!.event;
    const { event } = firstDivergence(clean.trace, leaky.trace)!;
    expect(event).toBeGreaterThan(last);
    expect(event).toBeLessThanOrEqual(last + CHECKPOINT_EVENTS);
    // Bisection relies on the hashes staying different after they diverge.
    expect(a.slice(0, equal.length)).toEqual(b.slice(0, equal.length));
  });

  it('is found by reading few rows, even in long traces', () => {
    const leaky = leakyWorld(1_500);
    let reads = 0;
    const counted = new Proxy(leaky.trace, {
      get: (trace, name) => {
        const value: unknown = Reflect.get(trace, name);
        if (typeof value !== 'function') return value;
        if (name === 'row') reads += 1;
        return (value as (...parts: unknown[]) => unknown).bind(trace);
      },
    });
    firstDivergence(clean.trace, counted);
    expect(leaky.trace.rows).toBeGreaterThan(15_000);
    expect(reads).toBeLessThan(4 * CHECKPOINT_EVENTS);
  });

  it('of a run that ended early is the next event of the other run', () => {
    const long = leakyWorld(Infinity, 500);
    const { left, right, event } = firstDivergence(long.trace, cutShort().trace)!;
    expect(right).toBeNull();
    expect(left!.event).toBe(event);
  });

  it('is null for equal runs', () => {
    expect(firstDivergence(clean.trace, leakyWorld(Infinity).trace)).toBeNull();
  });

  it('throws for traces that stored no rows', () => {
    expect(() =>
      firstDivergence(leakyWorld(Infinity, 50, 'off').trace, leakyWorld(5, 50, 'off').trace),
    ).toThrow(matchMessage());
  });
});

/** Runs the same nodes as `leakyWorld(Infinity, 500)`, but stops after 1,500 events. */
function cutShort(): Simulation {
  const ticking = (env: NodeEnv): NodeProgram => ({
    onStart: () => {
      env.setTimer('tick', 10);
    },
    onTimer: () => {
      for (const peer of [1, 0]) env.send(peer, { type: 'Tick' });
      env.setTimer('tick', 10);
    },
  });
  const { simulation } = buildWorld({ trace: 'events', nodes: { n1: ticking, n2: ticking } });
  simulation.run({ maxEvents: 1_500 });
  return simulation;
}

describe('a log line', () => {
  it('is only built at trace level full', () => {
    const built: TraceLevel[] = [];
    for (const trace of ['off', 'events', 'full'] as const) {
      const seen: string[] = [];
      const { simulation } = buildWorld({
        trace,
        nodes: {
          n1: starting((env) => {
            env.log(() => {
              built.push(trace);
              return 'text';
            });
          }),
        },
      });
      simulation.observer = { onLog: (node, text) => seen.push(`${node} ${text}`) };
      simulation.run();
      expect(seen).toEqual(trace === 'full' ? ['0 text'] : []);
    }
    expect(built).toEqual(['full']);
  });
});
