import { simulation, type Message, type NodeEnv, type Task } from 'splitbrain';

const [QUEUE, STORE] = [0, 1];
const JOBS = 15;
const LEASE_MS = 300;

/** The jobs of an account are numbered from 1 and run in that order. */
interface Job extends Message {
  readonly account: string;
  readonly job: number;
  /**
   * Increases with each delivery. The queue uses it as a receipt, and the store as a fencing token.
   */
  readonly delivery: number;
}

class Program {
  protected readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }
}

/** Replies only after all earlier writes are durable. */
class Durable extends Program {
  readonly #answers: [to: number, replyTo: number, message: Message][] = [];

  protected reply(to: number, replyTo: number, message: Message): void {
    this.#answers.push([to, replyTo, message]);
    this.env.disk.sync(0);
  }

  onSynced(): void {
    this.env.reply(...this.#answers.shift()!);
  }
}

/** Leases one job per account at a time, and redelivers a job that is not acknowledged in time. */
class Queue extends Durable {
  /** The last enqueued and the last acknowledged job of each account. */
  readonly enqueued = new Map(this.env.disk.read('enqueued') as [string, number][]);
  readonly acknowledged = new Map(this.env.disk.read('acknowledged') as [string, number][]);
  readonly leases = new Map<string, Job & { readonly untilUs: number }>();
  /** Leases are not persisted, so a restarted queue waits until the old ones have expired. */
  readonly #opensUs = this.clockUs() + LEASE_MS * 1_000;
  #deliveries = (this.env.disk.read('deliveries')[0] as number | undefined) ?? 0;

  onMessage(from: number, message: Job, replyTo: number): void {
    const lent = message.type === 'take' ? this.#lease() : null;
    if (message.type === 'enqueue') this.#record('enqueued', message);
    if (message.type === 'acknowledge') this.acknowledge(message);
    this.reply(from, replyTo, lent ?? { type: 'done' });
  }

  #lease(): Job | null {
    const nowUs = this.clockUs();
    for (const [account, last] of this.enqueued) {
      const job = (this.acknowledged.get(account) ?? 0) + 1;
      const freeUs = this.leases.get(account)?.untilUs ?? this.#opensUs;
      if (job > last || nowUs < freeUs) continue;
      const delivery = (this.#deliveries += 1);
      this.env.disk.put('deliveries', delivery);
      const lent: Job = { type: 'deliver', account, job, delivery };
      this.leases.set(account, { ...lent, untilUs: nowUs + LEASE_MS * 1_000 });
      return lent;
    }
    return null;
  }

  /** Ignores a stale receipt: a slow worker can acknowledge after the next job was leased. */
  protected acknowledge({ account, delivery }: Job): void {
    const lease = this.leases.get(account);
    if (lease?.delivery !== delivery) return;
    this.leases.delete(account);
    this.#record('acknowledged', lease);
  }

  /** Keeps the maximum, because an enqueue request can be duplicated or delayed. */
  #record(what: 'enqueued' | 'acknowledged', { account, job }: Job): void {
    const last = Math.max(job, this[what].get(account) ?? 0);
    this[what].set(account, last);
    this.env.disk.append(what, [account, last]);
  }

  protected clockUs(): number {
    return this.env.monotonicUs();
  }
}

class AnyReceiptQueue extends Queue {
  protected override acknowledge(job: Job): void {
    super.acknowledge({ ...job, delivery: this.leases.get(job.account)?.delivery ?? 0 });
  }
}
class UnsyncedQueue extends Queue {
  protected override reply(to: number, replyTo: number, message: Message): void {
    if (message.type === 'deliver') this.env.reply(to, replyTo, message);
    else super.reply(to, replyTo, message);
  }
}
class WallClockQueue extends Queue {
  protected override clockUs(): number {
    return this.env.wallUs();
  }
}

/** Stores the last job of each account, and rejects a write with an old fencing token. */
class Store extends Durable {
  onMessage(from: number, job: Job, replyTo: number): void {
    const refused = job.delivery < (this.lastOf(job.account)?.delivery ?? 0);
    if (!refused) this.env.disk.put(job.account, job);
    this.reply(from, replyTo, { type: refused ? 'refused' : 'stored' });
  }

  lastOf(account: string): Job | undefined {
    return this.env.disk.read(account)[0] as Job | undefined;
  }
}

class Worker extends Program {
  job: Job | null = null;

  onStart(): void {
    this.env.spawn(this.#work(this.env));
  }

  *#work(env: NodeEnv): Task {
    for (;;) {
      const taken = yield* env.call<Job>(QUEUE, { type: 'take' }, 100_000);
      this.job = taken.ok && taken.message.type === 'deliver' ? taken.message : null;
      yield* env.sleep(env.random('work').between(5_000, 60_000));
      if (this.job === null) continue;
      const stored = yield* env.call(STORE, { ...this.job, type: 'store' }, 100_000);
      if (!stored.ok || stored.message.type === 'refused') continue;
      while (!(yield* env.call(QUEUE, { ...this.job, type: 'acknowledge' }, 100_000)).ok);
    }
  }
}

class Producer extends Program {
  onStart(): void {
    this.env.spawn(this.#produce(this.env));
  }

  *#produce(env: NodeEnv): Task {
    for (let job = 1; job <= JOBS; job += 1) {
      yield* env.sleep(env.random('think').between(10_000, 200_000));
      const message: Job = { type: 'enqueue', account: env.name, job, delivery: 0 };
      while (!(yield* env.call(QUEUE, message, 100_000)).ok);
    }
  }
}

export default simulation({
  name: 'job-queue',
  title: 'Workers lease jobs from a queue',
  nodes: { queue: Queue, store: Store, w: [Worker, 3], p: [Producer, 3] },
  clients: ['p'],
  duration: '3s',
  disk: { unsynced: 'none' },
  faults: 'default',
  always: () => {
    let store: Store | undefined;
    const delivered = new Map<number, Job>();
    const lent = new Map<string, { readonly delivery: number; readonly atUs: number }>();
    return {
      'an acknowledged job is in the store': (sim) => {
        store = sim.nodes<Store>('store')[0] ?? store;
        const completed = sim
          .nodes<Queue>('queue')
          .flatMap(({ acknowledged }) => [...acknowledged]);
        const lost = completed.find(([account, job]) => job > (store!.lastOf(account)?.job ?? 0));
        return (
          lost === undefined ||
          `job ${lost[1]} of ${lost[0]} was acknowledged but is not in the store`
        );
      },
      'delivery numbers are unique': (sim) => {
        const jobs = sim.nodes<Worker>('w').flatMap(({ job }) => job ?? []);
        const again = jobs.find((job) => (delivered.get(job.delivery) ?? job) !== job);
        for (const job of jobs) delivered.set(job.delivery, job);
        return again === undefined || `delivery number ${again.delivery} was used twice`;
      },
      'no job is redelivered before its lease expires': (sim) => {
        for (const [account, { job, delivery }] of sim.nodes<Queue>('queue')[0]?.leases ?? []) {
          const before = lent.get(`${account} ${job}`);
          if (before?.delivery === delivery) continue;
          lent.set(`${account} ${job}`, { delivery, atUs: sim.nowUs });
          const ms = (sim.nowUs - (before?.atUs ?? -Infinity)) / 1_000;
          // The queue's clock can run up to 10% fast.
          if (ms < 0.9 * LEASE_MS) return `job ${job} of ${account} was redelivered after ${ms} ms`;
        }
        return true;
      },
    };
  },
  eventually: {
    'every job is done': (sim) =>
      ['p1', 'p2', 'p3'].every((p) => sim.nodes<Store>('store')[0]!.lastOf(p)?.job === JOBS),
  },
  bugs: {
    'any-receipt': { nodes: { queue: AnyReceiptQueue } },
    'number-not-synced': { nodes: { queue: UnsyncedQueue } },
    'lease-by-wall-clock': { nodes: { queue: WallClockQueue } },
  },
});
