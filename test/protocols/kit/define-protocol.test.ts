import { describe, expect, it } from 'vitest';

import { parseSeeds, runCampaign } from '../../../src/search/index.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { configOption } from '../../../src/protocols/kit/config/config-option.ts';
import { defineProtocol } from '../../../src/protocols/kit/define-protocol.ts';
import type { ClientContext, ProtocolDefinition } from '../../../src/protocols/kit/protocol.ts';
import { recordRun } from '../../../src/report/trace/recorded-run.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import type { Message, NodeEnv } from '../../../src/sim/engine/env.ts';
import { matchMessage } from '../../message.ts';
import { shippedProtocols } from '../shipped.ts';

interface Vote extends Message {
  readonly type: 'vote' | 'count';
  readonly votes: number;
}

/** Counts votes, and stores them on disk only if it is `careful`. */
class Box {
  readonly role = 'box';
  votes: number;
  readonly env: NodeEnv;
  readonly careful: boolean;

  constructor(env: NodeEnv, careful: boolean) {
    this.env = env;
    this.careful = careful;
    this.votes = (env.disk.read('votes')[0] as number | undefined) ?? 0;
  }

  async onMessage(from: number, message: Message, replyTo: number): Promise<void> {
    if (message.type === 'vote') {
      this.votes += 1;
      if (this.careful) this.env.disk.put('votes', this.votes);
      // Simulates an asynchronous lookup before the response.
      await this.env.sleepAsync(1_000);
    }
    this.env.reply<Vote>(from, replyTo, { type: 'count', votes: this.votes });
  }
}

const client = (context: ClientContext<unknown>) => ({
  perform: ({ f }: { readonly f: string }, token: number) => {
    const { env } = context;
    env.spawnAsync(async () => {
      const type = f === 'increment' ? 'vote' : 'count';
      const response = await env.callAsync<Vote>(0, { type }, 50_000);
      if (!response.ok) context.complete(token, { type: 'info' });
      else if (type === 'vote') context.complete(token, { type: 'ok' });
      else context.complete(token, { type: 'ok', value: response.message.votes });
    });
  },
});

const ballot = (careful: boolean): ProtocolDefinition =>
  defineProtocol({
    name: 'ballot',
    nodes: { createServer: ({ env }) => new Box(env, careful), createClient: client },
    workload: { operations: ['increment', 'read'] },
    checks: { model: 'counter' },
  });

const scenario = (when: string): string => `
name: votes
title: Votes survive a crash of the box
protocol: ballot
topology: { servers: [box], clients: 3 }
duration: 1s
workload: { mix: { increment: 3, read: 2 }, keys: 1, think: [1ms, 20ms] }
faults:
  - { id: crash, when: { ${when} }, kind: kill, target: box, for: 50ms }
`;
const VOTED = 'message: vote, nth: 12';

describe('a minimal protocol with only servers, clients and operations', () => {
  it('runs from a scenario file with async handlers, and its messages work as triggers', async () => {
    const protocols = { ballot: ballot(true) };
    const compiled = compileScenario(scenario(VOTED), 'votes.yaml', protocols);
    const run = await onNextMacrotask(() => recordRun(compiled, { seed: '1' }));
    expect(getOutcome(run.result.properties)).toBe('passed');
    const { role, text } = run.states.at(0, run.result.events)!;
    expect([role, text]).toEqual(['box', expect.stringMatching(/^box votes \d+ careful true$/)]);
  });

  it('can be fuzzed like a built-in protocol', async () => {
    const subject = readSubject(scenario(VOTED), 'votes.yaml', { ballot: ballot(false) });
    const { tally } = await runCampaign({ subjects: [subject], seeds: parseSeeds('5') });
    expect([...Object.values(tally.buckets)].map(({ signature }) => signature)).toEqual([
      expect.stringMatching(/^linearizable/),
    ]);
  });
});

describe('a protocol whose clients cannot read', () => {
  const turns = (model: 'mutex' | null): ProtocolDefinition =>
    defineProtocol({
      name: 'turns',
      operations: ['acquire'],
      model,
      createServer: ({ env }) => ({
        onMessage: (from, _message, replyTo) => {
          env.reply(from, replyTo, { type: 'granted' });
        },
      }),
      createClient: (client) => ({
        perform: (_operation, token) => {
          client.env.spawnAsync(async () => {
            const { ok } = await client.env.callAsync(0, { type: 'acquire' }, 50_000);
            client.complete(token, { type: ok ? 'ok' : 'info' });
          });
        },
      }),
    });
  const text = `
name: everybody
title: The server grants every request
protocol: turns
topology: { servers: 1, clients: 2 }
duration: 1s
workload: { mix: { acquire: 1 }, keys: 1 }
`;

  it('gets no final reads and is checked against its model', async () => {
    const compiled = compileScenario(text, 'turns.yaml', { turns: turns('mutex') });
    const { properties, history } = await onNextMacrotask(() =>
      runScenario(compiled, { seed: '1' }),
    );
    expect(new Set(history.operations().map(({ f }) => f))).toEqual(new Set(['acquire']));
    expect(properties.find(({ name }) => name === 'linearizable')?.sentence).toContain(
      'Lock held twice',
    );
    expect(properties.find(({ name }) => name === 'liveness')).toBeUndefined();
  });

  it('is rejected if it names an unknown model', () => {
    expect(() => turns('mutx' as 'mutex')).toThrow(matchMessage('"mutx"', 'turns', '"mutex"'));
  });
});

async function run(protocol: ProtocolDefinition, extra = '') {
  const compiled = compileScenario(scenario(VOTED) + extra, 'votes.yaml', { ballot: protocol });
  return onNextMacrotask(() => runScenario(compiled, { seed: '1' }));
}

describe('the groups of a protocol', () => {
  class CarelessBox extends Box {
    constructor(env: NodeEnv) {
      super(env, false);
    }
  }
  const grouped = defineProtocol({
    name: 'ballot',
    config: {
      options: {
        careful: configOption.flag(true, 'Whether votes are written to disk.'),
        lease: configOption.duration('50ms', 'The lease.'),
      },
    },
    monitor: { create: ({ config }) => ({ starts: 0, leaseUs: config.leaseUs }) },
    nodes: {
      classes: { box: Box },
      createServer: ({ env, config, monitor }, classes) => {
        if (monitor !== null) monitor.starts += 1;
        return new classes.box(env, config.careful);
      },
      createClient: client,
    },
    workload: { operations: ['increment', 'read'] },
    checks: { model: 'counter' },
    metrics: {
      definitions: {
        starts: { unit: 'count', description: 'starts of the box' },
        lease: { unit: 'us', description: 'the configured lease' },
      },
      measure: ({ starts, leaseUs }) => ({ lease: leaseUs, starts }),
    },
    bugs: {
      planted: [
        {
          id: 'careless',
          mutation: 'The box keeps its votes in memory.',
          source: 'test',
          caughtBy: ['linearizable'],
          needs: ['a crash'],
          rarity: 'easy',
          classes: { box: CarelessBox },
        },
      ],
    },
  });

  it('pass the parsed configuration to the monitor, and list metrics in order', async () => {
    const { properties, figures } = await run(grouped, 'config: { lease: 2s }');
    expect(getOutcome(properties)).toBe('passed');
    expect(figures).toEqual([
      { name: 'starts', unit: 'count', value: 2 },
      { name: 'lease', unit: 'us', value: 2_000_000 },
    ]);
  });

  it('replace the classes of a planted bug', async () => {
    const planted = await run(grouped, 'bug: careless');
    expect(getOutcome(planted.properties)).not.toBe('passed');
    expect(planted.hash).toBe((await run(grouped, 'config: { careful: false }')).hash);
    expect(grouped.bugs[0]).not.toHaveProperty('classes');
  });

  it('give the same run as the flat form', async () => {
    const flat = defineProtocol({
      name: 'ballot',
      operations: ['increment', 'read'],
      createServer: ({ env }) => new Box(env, true),
      createClient: client,
      model: 'counter',
    });
    expect((await run(flat)).hash).toBe((await run(ballot(true))).hash);
  });

  it('can be overridden by spreading, with or without defineProtocol', async () => {
    const spread: ProtocolDefinition = {
      ...ballot(true),
      createServer: ({ env }) => new Box(env, false),
    };
    const { hash } = await run(ballot(false));
    expect(hash).not.toBe((await run(ballot(true))).hash);
    expect((await run(spread)).hash).toBe(hash);
    expect((await run(defineProtocol(spread))).hash).toBe(hash);
  });
});

describe('defineProtocol', () => {
  const nodes = { createServer: () => ({}), createClient: client };
  const valid = { name: 'p', nodes, workload: { operations: [] } };
  const flat = { name: 'p', ...nodes, operations: [] };
  const bug = { id: 'b', mutation: '', source: '', caughtBy: [], needs: [], rarity: 'easy' };
  const measure = () => ({});
  const define = (definition: unknown): ProtocolDefinition => defineProtocol(definition as never);

  it.each<[unknown, RegExp]>([
    [undefined, /the definition is missing/],
    [{ ...valid, check: {} }, /"check".*"checks"/],
    [{ ...valid, checks: { invariant: [] } }, /"checks\.invariant".*"invariants"/],
    [{ ...valid, model: 'kv' }, /"model".*"checks\.model"/],
    [{ ...valid, checks: { excuse: () => null } }, /unknown key "checks\.excuse"/],
    [{ ...valid, report: { product: { says: '', lacks: '' } } }, /"report\.product\.says"/],
    [{ ...flat, excuse: () => null }, /unknown key "excuse"/],
    [{ ...valid, workload: { operations: 'read' } }, /workload\.operations .*array.*string/],
    [{ ...valid, nodes: { createClient: client } }, /nodes\.createServer is missing/],
    [{ ...valid, checks: { invariants: [{ name: 'a' }] } }, /checks\.invariants\[0\]\.statement/],
    [{ ...valid, config: { options: { ttl: '1s' } } }, /config\.options\.ttl .*configOption/],
    [
      { ...valid, metrics: { definitions: { a: { unit: 'ms', description: '' } }, measure } },
      /metrics\.definitions\.a\.unit .*"us"/,
    ],
    [{ ...valid, metrics: { definitions: {}, measure } }, /monitor\.create/],
    [
      { ...valid, bugs: { planted: [{ ...bug, classes: { box: Box } }] } },
      /bugs\.planted\[0\]\.classes\.box .*nodes\.classes/,
    ],
    [{ ...flat, invariant: [] }, /"invariant".*"invariants"/],
    [{ ...flat, onEnd: true }, /onEnd .*function.*boolean/],
    [{ ...flat, checks: { model: 'kv' } }, /"checks".*createServer/],
  ])('rejects invalid definition %#', (definition, message) => {
    expect(() => define(definition)).toThrow(message);
  });

  it('rejects an unknown member of a spread that a scenario uses', async () => {
    const spread = { ...ballot(true), unfinished: () => [] };
    await expect(run(spread)).rejects.toThrow('unknown key "unfinished"');
  });

  it('returns a copy of every built-in protocol unchanged', () => {
    for (const protocol of shippedProtocols()) expect(define(protocol)).toEqual(protocol);
  });
});
