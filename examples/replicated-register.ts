// A linearizable register on three replicas, built in steps: each subclass fixes one bug. To find
// the first, pass the history of `run({ replica: Replica, client: Client }, 1)` to `check`.
import {
  simulate,
  type NodeEnv,
  type NodeProgram,
  type Recorder,
  type SimulatedRun,
  type SimulationSpec,
  type Task,
} from 'splitbrain';

/** A value and its timestamp. The higher `time` wins, and `writer` breaks ties. */
export interface Stamped {
  readonly time: number;
  readonly writer: number;
  readonly value: number | null;
}

export type Request =
  | { readonly type: 'query' }
  | { readonly type: 'store'; readonly stamped: Stamped };
interface Reply {
  readonly type: 'state';
  readonly stamped: Stamped;
}

const NOTHING: Stamped = { time: 0, writer: 0, value: null };
/** Ids follow the order of the nodes in {@link run}: the clients come first. */
const REPLICAS = [3, 4, 5];
const newer = (a: Stamped, b: Stamped): boolean =>
  a.time > b.time || (a.time === b.time && a.writer > b.writer);

/** Keeps the value with the newest timestamp, in memory. */
export class Replica implements NodeProgram {
  protected stamped: Stamped = NOTHING;
  protected readonly env: NodeEnv;

  constructor(env: NodeEnv) {
    this.env = env;
  }

  onMessage(from: number, message: Request, replyTo: number): void {
    if (message.type === 'store' && newer(message.stamped, this.stamped))
      this.store(message.stamped);
    this.reply(from, replyTo);
  }

  protected store(stamped: Stamped): void {
    this.stamped = stamped;
  }

  protected reply(to: number, replyTo: number): void {
    this.env.reply<Reply>(to, replyTo, { type: 'state', stamped: this.stamped });
  }
}

/** Reads and writes one register, one operation at a time. Each protocol rule is a method. */
export class Client implements NodeProgram {
  protected readonly env: NodeEnv;
  readonly #record: Recorder;

  constructor(env: NodeEnv, record: Recorder) {
    this.env = env;
    this.#record = record;
  }

  onStart(): void {
    this.env.spawn(this.#work());
  }

  *#work(): Task {
    for (let value = this.env.id; value < 60; value += 3) {
      yield* this.env.sleep(this.env.random('think').between(0, 20_000));
      if (this.env.random('mix').chance(600_000)) {
        const operation = this.#record('read');
        const found = yield* this.read();
        if (found === null) operation.fail('no majority');
        else operation.ok(found.value);
      } else {
        const operation = this.#record('write', undefined, value);
        if (yield* this.write(value)) operation.ok();
        else operation.info('no majority');
      }
    }
  }

  /** Reads the newest timestamp from a majority, then writes a later one to a majority. */
  *write(value: number): Task<boolean> {
    const known = yield* this.callReplicas({ type: 'query' }, 2);
    if (known === null) return false;
    const stamped = { time: this.timeAfter(known.time), writer: this.env.id, value };
    return (yield* this.callReplicas({ type: 'store', stamped }, 2)) !== null;
  }

  protected timeAfter(time: number): number {
    return time + 1;
  }

  /** Reads from a single replica. */
  *read(): Task<Stamped | null> {
    return yield* this.callReplicas({ type: 'query' }, 1);
  }

  /** Tries replicas in random order until `count` respond. Returns the newest value, or null. */
  protected *callReplicas(request: Request, count: number): Task<Stamped | null> {
    let newest = NOTHING;
    let responses = 0;
    for (const replica of this.env.random('order').shuffle(REPLICAS)) {
      const result = yield* this.env.call<Reply>(replica, request, 50_000);
      if (!result.ok) continue;
      if (newer(result.message.stamped, newest)) newest = result.message.stamped;
      responses += 1;
      if (responses === count) return newest;
    }
    return null;
  }
}

/** Reads from a majority, which includes a replica that has the last completed write. */
export class MajorityReader extends Client {
  override *read(): Task<Stamped | null> {
    return yield* this.callReplicas({ type: 'query' }, 2);
  }
}

/** Writes the value back to a majority before returning it (Attiya, Bar-Noy, Dolev 1995). */
export class WriteBackReader extends MajorityReader {
  override *read(): Task<Stamped | null> {
    const found = yield* super.read();
    if (found === null || found.time === 0) return found;
    const stored = yield* this.callReplicas({ type: 'store', stamped: found }, 2);
    return stored === null ? null : found;
  }
}

/** Never reuses a timestamp, because a write that timed out may have reached a replica. */
export class UniqueStampClient extends WriteBackReader {
  #last = 0;

  protected override timeAfter(time: number): number {
    this.#last = Math.max(this.#last, time) + 1;
    return this.#last;
  }
}

/** Replies only after the value is synced to disk. */
export class DurableReplica extends Replica {
  #syncs = 0;
  readonly #waiting: { to: number; replyTo: number }[] = [];

  onStart(): void {
    this.stamped = (this.env.disk.read('register')[0] as Stamped | undefined) ?? NOTHING;
  }

  protected override store(stamped: Stamped): void {
    super.store(stamped);
    this.env.disk.put('register', stamped);
  }

  protected override reply(to: number, replyTo: number): void {
    this.#waiting.push({ to, replyTo });
    this.env.disk.sync((this.#syncs += 1));
  }

  onSynced(): void {
    const { to, replyTo } = this.#waiting.shift()!;
    super.reply(to, replyTo);
  }
}

export interface Setup {
  readonly replica: new (env: NodeEnv) => Replica;
  readonly client: new (env: NodeEnv, record: Recorder) => Client;
  readonly faults?: SimulationSpec['faults'];
}

/** Runs three replicas and three clients for five virtual seconds, with 2% message loss. */
export function run(setup: Setup, seed: number): SimulatedRun {
  const replica = (env: NodeEnv): NodeProgram => new setup.replica(env);
  const client = (env: NodeEnv, record: Recorder): NodeProgram => new setup.client(env, record);
  return simulate({
    seed: String(seed),
    nodes: { c0: client, c1: client, c2: client, r1: replica, r2: replica, r3: replica },
    network: { latency: ['1ms', '10ms'], loss: '2%' },
    duration: '5s',
    faults: setup.faults,
  });
}
