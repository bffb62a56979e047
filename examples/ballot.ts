import { defineProtocol, type Message, type NodeEnv } from 'splitbrain';

type Count = Message & { readonly votes: number };

/** Counts votes in memory. Reports show the public fields of a node. */
class Box {
  votes = 0;
  readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  async onMessage(from: number, { type }: Message, replyTo: number): Promise<void> {
    if (type === 'increment') this.votes += 1;
    await this.env.sleepAsync(1_000);
    this.env.reply<Count>(from, replyTo, { type: 'count', votes: this.votes });
  }
}

export const ballot = defineProtocol({
  name: 'ballot',
  nodes: {
    createServer: ({ env }) => new Box(env),
    createClient: (client) => ({
      perform: ({ f }, token) => {
        client.env.spawnAsync(async () => {
          const answer = await client.env.callAsync<Count>(0, { type: f }, 50_000);
          if (!answer.ok) client.complete(token, { type: 'info' });
          else if (f === 'read')
            client.complete(token, { type: 'ok', value: answer.message.votes });
          else client.complete(token, { type: 'ok' });
        });
      },
    }),
  },
  workload: {
    operations: ['increment', 'read'],
    createFinalWrite: ({ generate }) => generate(['increment']),
  },
  checks: { model: 'counter' },
});

const votes = {
  protocol: 'ballot',
  topology: { servers: ['box'], clients: 3 },
  duration: '1s',
  workload: { mix: { increment: 3, read: 2 }, keys: 1, think: ['1ms', '20ms'] },
};

export const scenarios = [
  { ...votes, name: 'calm', title: 'No faults' },
  {
    ...votes,
    name: 'forgetful',
    title: 'The ballot box crashes and loses its votes',
    faults: [{ id: 'crash', at: '500ms', kind: 'kill', target: 'box', for: '50ms' }],
  },
];
