import { describe, expect, it } from 'vitest';

import { runTestCampaign } from '../../../src/testing/campaign-test.ts';
import { readSubject } from '../../../src/search/documents/document.ts';
import { defineProtocol } from '../../../src/protocols/kit/define-protocol.ts';
import type { ClientContext, ProtocolDefinition } from '../../../src/protocols/kit/protocol.ts';
import { recordRun } from '../../../src/report/trace/recorded-run.ts';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { outcomeOf } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/run/run.ts';
import { inHostTurn } from '../../../src/sim/engine/promise-jobs.ts';
import type { Message, NodeEnv } from '../../../src/sim/engine/env.ts';

interface Vote extends Message {
  readonly type: 'vote' | 'count';
  readonly votes: number;
}

/** Counts votes; on disk only when it is `careful`. */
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
      // As a service that looks something up before it answers.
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
      const answer = await env.callAsync<Vote>(0, { type }, 50_000);
      if (!answer.ok) context.complete(token, { type: 'info' });
      else if (type === 'vote') context.complete(token, { type: 'ok' });
      else context.complete(token, { type: 'ok', value: answer.message.votes });
    });
  },
});

const ballot = (careful: boolean): ProtocolDefinition =>
  defineProtocol({
    name: 'ballot',
    operations: ['increment', 'read'],
    createServer: ({ env }) => new Box(env, careful),
    createClient: client,
    model: 'counter',
  });

const scenario = (when: string): string => `
name: votes
title: Votes survive the death of the box
protocol: ballot
topology: { servers: [box], clients: 3 }
duration: 1s
workload: { mix: { increment: 3, read: 2 }, keys: 1, think: [1ms, 20ms] }
faults:
  - { id: crash, when: { ${when} }, kind: kill, target: box, for: 50ms }
`;
const VOTED = 'message: vote, nth: 12';

describe('a protocol with no more than servers, clients and operations', () => {
  it('runs from a scenario file, with async handlers, and its messages are triggers', async () => {
    const protocols = { ballot: ballot(true) };
    const compiled = compileScenario(scenario(VOTED), 'votes.yaml', protocols);
    const run = await inHostTurn(() => recordRun(compiled, { seed: '1' }));
    expect(outcomeOf(run.result.properties)).toBe('passed');
    const { role, text } = run.states.at(0, run.result.events)!;
    expect([role, text]).toEqual(['box', expect.stringMatching(/^box votes \d+ careful true$/)]);
  });

  it('is searched for failures as the shipped ones are', async () => {
    const subject = readSubject(scenario(VOTED), 'votes.yaml', { ballot: ballot(false) });
    const { tally } = await runTestCampaign(subject, { seeds: 5, freshSeeds: 0 }, {});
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
title: Whoever asks is let in
protocol: turns
topology: { servers: 1, clients: 2 }
duration: 1s
workload: { mix: { acquire: 1 }, keys: 1 }
`;

  it('is asked nothing after the heal, and judged by its model', async () => {
    const compiled = compileScenario(text, 'turns.yaml', { turns: turns('mutex') });
    const { properties, history } = await inHostTurn(() => runScenario(compiled, { seed: '1' }));
    expect(new Set(history.operations().map(({ f }) => f))).toEqual(new Set(['acquire']));
    expect(properties.find(({ name }) => name === 'linearizable')?.sentence).toContain(
      'Lock held twice',
    );
    expect(properties.find(({ name }) => name === 'liveness')).toBeUndefined();
  });

  it('names a model that there is', () => {
    expect(() => turns('mutx' as 'mutex')).toThrow(
      'there is no model "mutx" for what clients of turns see: did you mean "mutex"?',
    );
  });
});
