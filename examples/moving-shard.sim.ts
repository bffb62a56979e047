import { simulation, type Message, type NodeEnv, type Recorder, type Task } from 'splitbrain';

const OWNERS = 3;

/** The counter, its owner, and the number of handovers so far. */
interface Shard {
  readonly epoch: number;
  readonly owner: number;
  readonly value: number;
}
type Request = Message & { readonly type: 'add' | 'read' };
type Take = Message & { readonly type: 'take'; readonly shard: Shard };
type Answer = Message & { readonly type: 'served' | 'moved'; readonly shard: Shard };

/** Serves the shard while it owns it, and periodically hands it to the next owner. */
class Owner {
  shard: Shard;
  protected readonly env: NodeEnv;
  readonly #waiting: (() => void)[] = [];

  constructor(env: NodeEnv) {
    this.env = env;
    const stored = env.disk.read('shard')[0] as Shard | undefined;
    this.shard = stored ?? { epoch: 0, owner: 0, value: 0 };
  }

  onStart(): void {
    this.env.setTimer('rebalance', this.env.random('rebalance').between(100_000, 400_000));
    // Repeats the handover, which the crash may have interrupted.
    if (this.shard.owner !== this.env.id) this.env.spawn(this.#handOver(this.shard));
  }

  onTimer(): void {
    this.env.setTimer('rebalance', this.env.random('rebalance').between(100_000, 400_000));
    const { epoch, owner, value } = this.shard;
    if (owner !== this.env.id) return;
    const moved = { epoch: epoch + 1, owner: (owner + 1) % OWNERS, value };
    this.#persist(moved, () => {
      this.env.spawn(this.#handOver(moved));
    });
  }

  *#handOver(shard: Shard): Task {
    const take: Take = { type: 'take', shard };
    while (!(yield* this.env.call(shard.owner, take, 50_000)).ok);
  }

  onMessage(from: number, message: Request | Take, replyTo: number): void {
    if (message.type === 'take') {
      const isNew = message.shard.epoch > this.shard.epoch;
      this.#persist(isNew ? message.shard : this.shard, () => {
        this.env.reply(from, replyTo, { type: 'taken' });
      });
      return;
    }
    const type = this.serves() ? 'served' : 'moved';
    const added = type === 'served' && message.type === 'add' ? 1 : 0;
    const shard = { ...this.shard, value: this.shard.value + added };
    this.#persist(shard, () => {
      this.env.reply<Answer>(from, replyTo, { type, shard });
    });
  }

  protected serves(): boolean {
    return this.shard.owner === this.env.id;
  }

  /** Persists the shard before any message reveals it. */
  #persist(shard: Shard, then: () => void): void {
    this.shard = shard;
    this.env.disk.put('shard', shard);
    this.#waiting.push(then);
    this.env.disk.sync(shard.epoch);
  }

  onSynced(): void {
    this.#waiting.shift()!();
  }
}

class ClingingOwner extends Owner {
  protected override serves(): boolean {
    const justMoved = this.shard.owner === (this.env.id + 1) % OWNERS;
    return super.serves() || (justMoved && this.shard.epoch > 0);
  }
}

/** Sends requests to the last known owner, and follows redirects. */
class Client {
  #owner = 0;
  readonly #env: NodeEnv;
  readonly #record: Recorder;

  constructor(env: NodeEnv, record: Recorder) {
    this.#env = env;
    this.#record = record;
  }

  onStart(): void {
    this.#env.spawn(this.#work());
  }

  *#work(): Task {
    for (let count = 0; count < 40; count += 1) {
      yield* this.#env.sleep(this.#env.random('think').between(1_000, 100_000));
      const type = this.#env.random('mix').pick(['add', 'read'] as const);
      const operation = this.#record(type, 'visits', type === 'add' ? 1 : undefined);
      let answer = yield* this.#env.call<Answer>(this.#owner, { type }, 50_000);
      while (answer.ok && answer.message.type === 'moved') {
        this.#owner = answer.message.shard.owner;
        yield* this.#env.sleep(5_000);
        answer = yield* this.#env.call<Answer>(this.#owner, { type }, 50_000);
      }
      if (answer.ok) operation.ok(type === 'read' ? answer.message.shard.value : undefined);
      else {
        operation.info('no answer');
        this.#owner = (this.#owner + 1) % OWNERS;
      }
    }
  }
}

export default simulation({
  name: 'moving-shard',
  title: 'A counter moves between owners while clients use it',
  nodes: { owner: [Owner, OWNERS], c: [Client, 3] },
  clients: ['c'],
  duration: '3s',
  faults: 'default',
  model: 'counter',
  eventually: {
    'one node has the shard': (sim) =>
      sim.nodes<Owner>('owner').filter(({ shard }, id) => shard.owner === id).length === 1,
  },
  bugs: {
    'old-owner-serves': {
      mutation: 'an owner keeps serving the shard after handing it over',
      nodes: { owner: ClingingOwner },
    },
  },
});
