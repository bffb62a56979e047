import { simulation, type Message, type NodeEnv, type Task } from 'splitbrain';

const REPLICAS = 3;

type Visit = Message & { readonly type: 'visit' };
/** The visit count of each replica, as known to the sender. */
type Gossip = Message & { readonly type: 'gossip'; readonly counts: readonly number[] };

/**
 * A grow-only counter (G-Counter). Each replica counts its own visits, and the total is the sum.
 */
class Replica {
  counts: readonly number[] = Array.from({ length: REPLICAS }, () => 0);
  protected readonly env: NodeEnv;
  /** This replica's visits, including those that are not synced yet. */
  #written: number;
  readonly #visitors = new Map<number, () => void>();

  constructor(env: NodeEnv) {
    this.env = env;
    this.#written = (env.disk.read('visits')[0] as number | undefined) ?? 0;
    this.learn(env.id, this.#written);
  }

  get total(): number {
    return this.counts.reduce((sum, count) => sum + count, 0);
  }

  onStart(): void {
    this.env.setTimer('gossip', 20_000);
  }

  onTimer(): void {
    const others = this.counts.map((_, id) => id).filter((id) => id !== this.env.id);
    const peer = this.env.random('peer').pick(others);
    this.env.send<Gossip>(peer, { type: 'gossip', counts: this.counts });
    this.env.setTimer('gossip', 20_000);
  }

  onMessage(from: number, message: Visit | Gossip, replyTo: number): void {
    if (message.type === 'gossip') {
      for (const [id, count] of message.counts.entries())
        this.learn(id, this.merge(this.counts[id]!, count));
      return;
    }
    this.#written += 1;
    this.env.disk.put('visits', this.#written);
    this.#visitors.set(this.#written, () => {
      this.env.reply(from, replyTo, { type: 'counted' });
    });
    this.env.disk.sync(this.#written);
  }

  /** Publishes a visit only once it is durable. Otherwise a crash could reuse its number. */
  onSynced(count: number): void {
    this.learn(this.env.id, count);
    this.#visitors.get(count)?.();
    this.#visitors.delete(count);
  }

  /** Taking the maximum makes duplicated and reordered gossip harmless. */
  protected merge(mine: number, theirs: number): number {
    return Math.max(mine, theirs);
  }

  protected learn(replica: number, count: number): void {
    this.counts = this.counts.with(replica, count);
  }
}

class AddingReplica extends Replica {
  protected override merge(mine: number, theirs: number): number {
    return mine + theirs;
  }
}

class Visitor {
  sent = 0;
  counted = 0;
  done = false;
  readonly #env: NodeEnv;

  constructor(env: NodeEnv) {
    this.#env = env;
  }

  onStart(): void {
    this.#env.spawn(this.#visit());
  }

  *#visit(): Task {
    while (this.sent < 20) {
      yield* this.#env.sleep(this.#env.random('think').between(1_000, 200_000));
      this.sent += 1;
      const replica = this.#env.random('replica').below(REPLICAS);
      const answer = yield* this.#env.call(replica, { type: 'visit' }, 50_000);
      if (answer.ok) this.counted += 1;
    }
    this.done = true;
  }
}

const sum = (visitors: readonly Visitor[], field: 'sent' | 'counted'): number =>
  visitors.reduce((all, visitor) => all + visitor[field], 0);

export default simulation({
  name: 'visits',
  title: 'Three replicas count visits and gossip their counts',
  nodes: { r: [Replica, REPLICAS], v: [Visitor, 2] },
  clients: ['v'],
  duration: '3s',
  faults: 'default',
  always: {
    'no visit is counted twice': (sim) => {
      const sent = sum(sim.nodes<Visitor>('v'), 'sent');
      const highest = Math.max(...sim.nodes<Replica>('r').map(({ total }) => total));
      return highest <= sent || `a replica counted ${highest} visits, but only ${sent} were made`;
    },
  },
  eventually: {
    'all replicas count every confirmed visit': (sim) => {
      const visitors = sim.nodes<Visitor>('v');
      const totals = sim.nodes<Replica>('r').map(({ total }) => total);
      const counted = sum(visitors, 'counted');
      const agree = new Set(totals).size === 1 && totals[0]! >= counted;
      if (!visitors.every(({ done }) => done)) return 'visitors are still sending requests';
      return (
        agree || `the replicas counted ${totals.join(', ')} visits, but ${counted} were confirmed`
      );
    },
  },
  bugs: {
    'adds-when-merging': {
      mutation: 'a replica merges counts by adding them instead of taking the maximum',
      nodes: { r: AddingReplica },
    },
  },
});
