import { expect, it } from 'vitest';

import { explore, type ExploreProgress } from '../../../src/search/explore/explore.ts';
import { parseBounds } from '../../../src/search/explore/bounds.ts';
import { createSmallWorld } from '../../../src/search/explore/small-world.ts';
import { buildCounterexample } from '../../../src/search/explore/counterexample.ts';
import { compileDocument, withDocument } from '../../../src/search/documents/document.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import type { Message, NodeEnv, NodeId } from '../../../src/sim/engine/env.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';

/** A counter that loses its value in a crash. */
class Counter {
  count = 0;
  readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  onMessage(from: NodeId, _message: Message, replyTo: number): void {
    this.count += 1;
    this.env.reply<Counted>(from, replyTo, { type: 'counted', count: this.count });
  }
}

interface Counted extends Message {
  readonly count: number;
}

/** Sends a request at startup, and another one 10 ms after each result. */
class Caller {
  counts: number[] = [];
  readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  async onStart(): Promise<void> {
    for (;;) {
      const reply = await this.env.callAsync<Counted>(0, { type: 'count' }, 100_000);
      if (reply.ok) this.counts.push(reply.message.count);
      await this.env.sleepAsync(10_000);
    }
  }
}

const counting = simulation({
  name: 'counting',
  nodes: { counter: Counter, asker: [Caller, 2] },
  clients: ['asker'],
  always: {
    'no count is given twice': (sim) => {
      const counts = sim.nodes<Caller>('asker').flatMap((asker) => asker.counts);
      return new Set(counts).size === counts.length;
    },
  },
});

const subject = {
  document: counting.scenario,
  file: 'counting.sim.ts',
  protocols: { counting: counting.protocol },
};

function runExploration(bounds: string) {
  const world = createSmallWorld(subject, parseBounds(bounds), {
    servers: null,
    clients: 1,
    seed: '1',
  });
  const options = {
    order: 'breadth-first',
    stopAtFirst: true,
    maxStates: null,
    prune: true,
  } as const;
  return onNextMacrotask(() => {
    let reached: ExploreProgress | null = null;
    for (const progress of explore(world.exploration, options)) reached = progress;
    const counterexamples = reached!.violations.map(({ path }) =>
      buildCounterexample(world.subject.document, world.exploration, path),
    );
    return { reached: reached!, stories: counterexamples };
  });
}

it('finds a crash between two responses, and its counterexample replays', async () => {
  const { reached, stories: counterexamples } = await runExploration('crashes=1,timeouts=2');
  expect(reached.violations.map(({ property }) => property)).toEqual(['no count is given twice']);
  const counterexample = compileDocument(withDocument(subject, counterexamples[0]!));
  const { properties } = await onNextMacrotask(() => runScenario(counterexample, { seed: '1' }));
  expect(properties.find(({ verdict }) => verdict === 'violated')?.name).toBe(
    'no count is given twice',
  );
});
