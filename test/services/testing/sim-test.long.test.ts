import { describe, expect, it, vi } from 'vitest';

import { createSimTest, type SimTestOptions } from '../../../src/services/testing/sim-test.ts';
import type { SimWorld } from '../../../src/services/testing/sim-world.ts';
import { formatSeedFailure } from '../../../src/services/testing/test-failure.ts';
import type { OpenOperation, Recorder } from '../../../src/protocols/kit/protocol.ts';
import type { NodeEnv, NodeProgram } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';

/** Counts the messages that it receives. */
class Counter implements NodeProgram {
  heard = 0;
  onMessage(): void {
    this.heard += 1;
  }
}

class Sender implements NodeProgram {
  sent = 0;
  readonly #env: NodeEnv;
  constructor(env: NodeEnv) {
    this.#env = env;
  }
  onStart(): void {
    this.#env.setTimer('send', 10_000);
  }
  onTimer(): void {
    this.sent += 1;
    this.#env.send(0, { type: 'Hello' });
    this.#env.setTimer('send', 10_000);
  }
}

const NODES: SimTestOptions = { nodes: { counter: Counter, s: [Sender, 2] }, seeds: '4' };

async function outcome(
  body: (sim: SimWorld) => Promise<void>,
  options: Partial<SimTestOptions> = {},
  env: Record<string, string> = { CI: 'true' },
): Promise<Error | null> {
  let test: (() => Promise<void>) | null = null;
  const simTest = createSimTest(
    (_name, run) => (test = run),
    (failed) => formatSeedFailure(failed, (name) => `run ${JSON.stringify(name)}`),
    env,
  );
  simTest('counting', { ...NODES, ...options }, body);
  return test!().then(
    () => null,
    (error: unknown) => error as Error,
  );
}

const heard = (sim: SimWorld): number => sim.nodes<Counter>('counter')[0]?.heard ?? 0;
const sent = (sim: SimWorld): number =>
  sim.nodes<Sender>('s').reduce((sum, sender) => sum + sender.sent, 0);

describe('simTest', () => {
  it('applies the configured capacity to nodes', async () => {
    const error = await outcome(
      async (sim) => {
        await sim.run('1s');
        expect(sent(sim)).toBeGreaterThan(190);
        expect(heard(sim)).toBe(49);
      },
      { capacity: { nodes: { counter: { service: '20ms' } } } },
    );
    expect(error).toBeNull();
  });

  it('runs classes and several nodes of one class, and passes when every rule holds in every seed', async () => {
    const seeds: string[] = [];
    const error = await outcome(async (sim) => {
      seeds.push(sim.seed);
      sim.always('nothing from nowhere', () => heard(sim) <= sent(sim));
      sim.sometimes('both send', () => sim.nodes<Sender>('s').every(({ sent: n }) => n > 3));
      const { events } = await sim.run('1s');
      expect(events).toBeGreaterThan(100);
      sim.sometimes('much is heard', () => heard(sim) > 100);
    });
    expect(error).toBeNull();
    // In CI, every seed runs twice.
    expect(seeds).toEqual(['1', '1', '2', '2', '3', '3', '4', '4']);
  });

  it('fails at the line of the test with the rule, the time, the faults and the replay command', async () => {
    const error = await outcome(async (sim) => {
      sim.always('few', () => heard(sim) < 20 || `the counter heard ${heard(sim)}`);
      sim.at('50ms').pause('counter', '60ms');
      await sim.run('1s');
    });
    const text = error!.message;
    expect(text).toMatch(
      /^✗ counting › few {3}seed 1 {3}[\d.]+ ms virtual {3}\d+ events {3}trace [0-9a-f]{8}\n/,
    );
    expect(text).toEqual(matchMessage('the counter heard 20', /event \d+, [\d.]+ ms/));
    expect(text).toMatch(
      /sends Hello to counter[^]*\d s {2}counter receives Hello from s\d \[heard: 19 -> 20\]/,
    );
    expect(text).toContain('faults 1 -> 0');
    expect(text).toMatch(/\n {2}Reproduce {3}SPLITBRAIN_SEED=1 run "counting"\n/);
    expect(error!.stack!.split('\n    at ')[1]).toContain('sim-test.long.test.ts');
  });

  /** Fails if the counter is isolated for most of the run. The other faults are irrelevant. */
  const cutOff = async (sim: SimWorld): Promise<void> => {
    sim.at('20ms').clockStep('s1', '1s');
    sim.at('100ms').isolate('counter', '700ms');
    sim.at('150ms').clockStep('s2', '1s');
    await sim.run('1s');
    if (heard(sim) <= 40 * sim.nodes('s').length) throw new RangeError('too little was heard');
  };

  it('reports the shrunk run and its fault on one screen', async () => {
    const { message } = (await outcome(cutOff))!;
    expect(message).toEqual(matchMessage('faults 3 -> 1', 'servers 3 -> 2'));
    expect(message).toMatch(
      /\n {4}f2 {2}0\.\d+ s - 0\.\d+ s {2}isolated counter: \d+ messages dropped\n/,
    );
    expect(message.split('\n').length).toBeLessThanOrEqual(40);
  });

  it('does not shrink if shrinking is disabled or time has run out', async () => {
    const plain = (await outcome(cutOff, { shrink: false }))!.message;
    expect(plain).not.toMatch(/faults \d+ -> \d+/);
    const hasty = (await outcome(cutOff, { timeoutMs: 1 }))!.message;
    expect(hasty).toEqual(matchMessage('Shrinking', 'time'));
  });

  it('keeps a fault without which the body fails differently', async () => {
    const { message } = (await outcome(async (sim) => {
      sim.at('100ms').isolate('counter', '700ms');
      await sim.run('1s');
      if (heard(sim) > 80) throw new TypeError('another failure');
      throw new RangeError('the failure');
    }))!;
    expect(message).toContain('faults 1,');
  });

  it('reports a crashed node and a failed assertion in the body', async () => {
    class Fragile extends Counter {
      override onMessage(): void {
        throw new RangeError('too much for me');
      }
    }
    const crashed = await outcome(
      async (sim) => {
        await sim.run('1s');
      },
      {
        nodes: { counter: Fragile, s: Sender },
      },
    );
    expect(crashed!.message).toContain('counter crashed: RangeError: too much for me');
    expect(crashed!.message).toContain('sim-test.long.test.ts');
    const failed = await outcome(async (sim) => {
      await sim.run('1s');
      expect(heard(sim)).toBe(-1);
    });
    expect(failed!.message).toMatch(/to be -1/);
    expect(failed!.message).toContain('SPLITBRAIN_SEED=1');
  });

  it('fails for a violation that the body catches', async () => {
    const error = await outcome(async (sim) => {
      sim.always('silent', () => heard(sim) === 0);
      await sim.run('1s').catch(() => null);
    });
    expect(error!.message).toMatch(/^✗ counting › silent/);
  });

  it('lets a body await other work before and after the run', async () => {
    const pause = () => new Promise((resolve) => setTimeout(resolve, 1));
    const error = await outcome(async (sim) => {
      await pause();
      await sim.run('50ms');
      await pause();
    });
    expect(error).toBeNull();
  });

  it('plans no experiments for nodes, even with the faults of services', async () => {
    const options = { faults: 'services', clients: ['s'] } as const;
    expect(await outcome((sim) => sim.run('3s').then(() => undefined), options)).toBeNull();
  });

  it('names a rule that throws', async () => {
    const error = await outcome(async (sim) => {
      sim.always('asks too much', () => sim.nodes<Counter>('nobody')[0]!.heard > 0);
      await sim.run('1s');
    });
    expect(error!.message).toEqual(matchMessage('RangeError', 'nobody'));
    expect(error!.message).toContain('SPLITBRAIN_SEED=1');
  });

  it('fails as not exercised unless some seed satisfies each sometimes() condition', async () => {
    const only = (seed: string) => async (sim: SimWorld) => {
      sim.sometimes(`seed ${seed}`, () => sim.seed === seed);
      await sim.run('20ms');
    };
    expect(await outcome(only('3'))).toBeNull();
    expect((await outcome(only('9')))!.message).toEqual(
      matchMessage(/^\? NOT EXERCISED/, 'counting', 'seed 9'),
    );
  });

  it.for<[string, (sim: SimWorld) => void, 'before' | 'after', string]>([
    [
      'a trigger that never fires',
      (sim) => sim.when({ message: 'Helo' }).kill('s1', '5ms'),
      'before',
      'Helo',
    ],
    [
      'a fault that is due after the end',
      (sim) => sim.at('9s').kill('s1', '5ms'),
      'before',
      'kill s1',
    ],
    ['a late fault', (sim) => sim.at('5ms').kill('s1', '5ms'), 'after', 'kill'],
    ['a late rule', (sim) => sim.always('quiet', () => false), 'after', 'quiet'],
    ['a late eventual rule', (sim) => sim.eventually('quiet', () => false), 'after', 'quiet'],
    [
      'a replaced rule',
      (sim) => [false, true].forEach((is) => sim.always('quiet', () => is)),
      'before',
      'quiet',
    ],
  ])('fails as not exercised for %s', async ([, add, when, text]) => {
    const error = await outcome(async (sim) => {
      if (when === 'before') add(sim);
      await sim.run('50ms');
      if (when === 'after') add(sim);
    });
    expect(error!.message).toMatch(/^\? NOT EXERCISED/);
    expect(error!.message).toContain(text);
  });

  it('accepts a fault that applies in one seed only, or that may miss', async () => {
    const error = await outcome(async (sim) => {
      sim.when({ message: sim.seed === '3' ? 'Hello' : 'Bye' }).kill('s1', '5ms');
      sim.when({ message: 'Bye' }).mayMiss().kill('s2', '5ms');
      await sim.run('50ms');
    });
    expect(error).toBeNull();
  });

  it('reports non-determinism instead of any other failure', async () => {
    let boots = 0;
    const leaky = (env: NodeEnv): NodeProgram => ({
      onStart: () => {
        boots += 1;
        env.send(0, { type: 'Hello', boots } as { type: string });
      },
    });
    const error = await outcome(
      async (sim) => {
        await sim.run('50ms');
      },
      {
        nodes: { counter: Counter, leaky },
      },
    );
    expect(error!.message).toEqual(
      matchMessage(/^! NON-DETERMINISTIC/, 'seed 1', /event \d+: leaky send/),
    );
  });

  it('rejects a body that never calls run(), or calls it twice', async () => {
    expect((await outcome(() => Promise.resolve()))!.message).toEqual(matchMessage('sim.run'));
    const twice = await outcome(async (sim) => {
      await sim.run('10ms');
      await sim.run('10ms');
    });
    expect(twice!.message.split('\n').slice(0, 3)).toEqual(
      matchMessage('assertion failed', 'sim.run()'),
    );
  });

  it('accepts a single seed, which the environment overrides', async () => {
    const seeds: string[] = [];
    const body = async (sim: SimWorld): Promise<void> => {
      seeds.push(sim.seed);
      await sim.run('10ms');
    };
    await outcome(body, { seed: 7 }, {});
    await outcome(body, { seed: 7 }, { SPLITBRAIN_SEEDS: '11..12' });
    expect(seeds).toEqual(['7', '11', '12']);
  });

  it('preserves the diff and the line of a failed assertion', async () => {
    const error = await outcome(async (sim) => {
      await sim.run('1s');
      expect({ jobs: ['a', 'b'] }).toEqual({ jobs: ['a'] });
    });
    expect(error).toMatchObject({ actual: { jobs: ['a', 'b'] }, expected: { jobs: ['a'] } });
    expect(error!.stack!.split('\n    at ')[1]).toContain('sim-test.long.test.ts');
  });

  it("points at the node code that misused the API, not at splitbrain's code", async () => {
    const mistaken = (env: NodeEnv): NodeProgram => ({
      onStart: () => {
        env.setTimer('x', Number.NaN);
      },
    });
    const error = await outcome((sim) => sim.run('1s').then(() => undefined), {
      nodes: { mistaken },
    });
    expect(error!.message).toMatch(/setTimer\(\)[^]*NaN[^]*\n\s+in .*sim-test\.long\.test\.ts/);
  });

  it('runs async handlers between events and observes their effects', async () => {
    class Slow implements NodeProgram {
      heard = 0;
      async onMessage(): Promise<void> {
        await Promise.resolve();
        this.heard += 1;
      }
    }
    const error = await outcome(
      async (sim) => {
        sim.always('at once', () => sent(sim) - heard(sim) <= 2);
        await sim.run('1s');
        expect(heard(sim)).toBeGreaterThan(150);
      },
      { nodes: { counter: Slow, s: [Sender, 2] } },
    );
    expect(error).toBeNull();
  });

  it('generates faults from each seed, spares clients, and shrinks to the required faults', async () => {
    const ON_NODES = ['kill', 'power-loss', 'pause', 'clock-step'];
    const kinds = new Set<string>();
    const hit = new Set<string>();
    const options = { faults: 'default', clients: ['s'], seeds: '12' } as const;
    const passed = await outcome(async (sim) => {
      const { faults } = await sim.run('3s');
      for (const { kind, targets } of faults) {
        kinds.add(kind);
        if (ON_NODES.includes(kind)) for (const target of targets) hit.add(target);
      }
    }, options);
    expect(passed).toBeNull();
    expect(kinds.size).toBeGreaterThan(6);
    expect([...hit]).toEqual(['counter']);

    const failed = await outcome(async (sim) => {
      sim.always('never restarts', () => heard(sim) >= sent(sim) / 4 || sent(sim) < 40);
      await sim.run('3s');
    }, options);
    expect(failed!.message).toEqual(matchMessage(/faults \d+ -> 1,/));
  });

  it('starts a fault on a trigger', async () => {
    const starts: (number | null)[] = [];
    const announcing = (env: NodeEnv): NodeProgram => ({
      onStart: () => {
        env.setTimer('lead', 300_000);
      },
      onTimer: () => {
        env.mark('leader', { term: 2 });
      },
    });
    await outcome(
      async (sim) => {
        sim.when({ mark: 'leader', where: { term: 2 } }, '5ms').kill('a', '1s');
        sim.when({ message: 'Hello', nth: 3 }).pause('s', '10ms');
        const { faults } = await sim.run('1s');
        starts.push(...faults.map(({ startUs }) => startUs));
      },
      { nodes: { counter: Counter, a: announcing, s: Sender }, seeds: '1' },
    );
    expect(starts[0]).toBe(305_000);
    expect(starts[1]).toBeGreaterThan(30_000);
    expect(starts[1]).toBeLessThan(45_000);
  });

  it('starts a fault on the nth invocation or completion of an operation', async () => {
    const asking = (env: NodeEnv, record: Recorder): NodeProgram => {
      let open: OpenOperation | null = null;
      return {
        onStart: () => {
          env.setTimer('next', 100_000);
        },
        onTimer: () => {
          open?.ok(1);
          open = open === null ? record('count', 'x') : null;
          env.setTimer('next', 50_000);
        },
      };
    };
    const starts: (number | null)[] = [];
    await outcome(
      async (sim) => {
        sim.when({ operation: 'count', nth: 2 }).pause('counter', '10ms');
        sim.when({ operation: 'count', on: 'completed' }, '5ms').pause('counter', '10ms');
        const { faults } = await sim.run('1s');
        starts.push(...faults.map(({ startUs }) => startUs));
      },
      { nodes: { counter: Counter, a: asking }, seeds: '1' },
    );
    expect(starts.slice(0, 2)).toEqual([200_000, 155_000]);
  });

  it('reports how many seeds ran, and fails in CI if most did not', async () => {
    const run = (sim: SimWorld): Promise<void> => sim.run('1s').then(() => undefined);
    const hurried = { seeds: 100_000, freshSeeds: 0, timeoutMs: 1 };
    expect((await outcome(run, hurried))!.message).toEqual(
      matchMessage(/^\? INCOMPLETE/, '1 of 100000', 'timeoutMs'),
    );
    const said = vi.spyOn(console, 'warn').mockReturnValue();
    expect(await outcome(run, hurried, {})).toBeNull();
    expect(said).toHaveBeenCalledWith(matchMessage(1, 100000));
    said.mockRestore();
  });
});
