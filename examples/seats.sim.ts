import {
  simulation,
  type Message,
  type NodeEnv,
  type Recorder,
  type SimulationDefinition,
  type Task,
} from 'splitbrain';

interface Stock extends Message {
  readonly left: number;
}

/** Sells seats. It syncs each sale to disk before it replies, unless it is `hasty`. */
export class Shop {
  readonly env: NodeEnv;
  readonly hasty: boolean;
  left: number;

  constructor(env: NodeEnv, hasty = false) {
    this.env = env;
    this.hasty = hasty;
    this.left = (env.disk.read('left')[0] as number | undefined) ?? 20;
  }

  onMessage(from: number, message: Message, replyTo: number): void {
    if (message.type === 'buy') this.left -= 1;
    this.env.disk.put('left', this.left);
    const answer = (): void => {
      this.env.reply<Stock>(from, replyTo, { type: 'stock', left: this.left });
    };
    if (this.hasty) answer();
    else {
      this.env.disk.sync(replyTo);
      this.#answers.set(replyTo, answer);
    }
  }

  readonly #answers = new Map<number, () => void>();

  onSynced(token: number): void {
    this.#answers.get(token)?.();
    this.#answers.delete(token);
  }
}

export class Buyer {
  bought = 0;
  readonly #env: NodeEnv;
  readonly #record: Recorder;

  constructor(env: NodeEnv, record: Recorder) {
    this.#env = env;
    this.#record = record;
  }

  onStart(): void {
    this.#env.spawn(this.#buy());
  }

  *#buy(): Task {
    while (this.bought < 5) {
      yield* this.#env.sleep(this.#env.random('think').between(1_000, 200_000));
      const buying = this.#record('add', 'seats', -1);
      const answer = yield* this.#env.call<Stock>(0, { type: 'buy' }, 50_000);
      if (!answer.ok) buying.info('no answer');
      else {
        this.bought += 1;
        buying.ok();
      }
    }
  }
}

export const definition: SimulationDefinition = {
  name: 'shop',
  nodes: { shop: (env) => new Shop(env), b: [Buyer, 2] },
  clients: ['b'],
  duration: '2s',
  disk: { unsynced: 'none' },
  faults: 'default',
  always: {
    'seats are not sold twice': (sim) => {
      const [open] = sim.nodes<Shop>('shop');
      const sold = sim.nodes<Buyer>('b').reduce((sum, { bought }) => sum + bought, 0);
      return open === undefined || open.left + sold <= 20 || `${open.left} left after ${sold} sold`;
    },
  },
  eventually: {
    'every buyer has five seats': (sim) => sim.nodes<Buyer>('b').every((b) => b.bought > 4),
  },
  bugs: { hasty: { nodes: { shop: (env) => new Shop(env, true) } } },
};

export default simulation(definition);
