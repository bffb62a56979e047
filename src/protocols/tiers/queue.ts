import {
  nextDelivery,
  REDELIVERY_PRESETS,
  type RedeliveryOptions,
} from '../../resilience/index.ts';
import type { Message, NodeEnv, NodeId, NodeProgram, Task } from '../../sim/index.ts';
import { hashKey } from '../../util/index.ts';
import type { TierConfig } from './config.ts';
import type { DirectSource } from './direct-source.ts';
import type { Rendezvous } from './rendezvous.ts';
import {
  createRejection,
  type TierResponse,
  type Join,
  type Read,
  type Request,
  type Write,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { recoverRecords } from './recover-records.ts';
import { RecentRequests } from './recent-requests.ts';
import { WriteFence } from './write-fence.ts';

interface Queued {
  readonly write: Write;
  readonly sinceUs: number;
  failed: number;
}

const FILE = 'queue';
const START = 0;
const WRITE = 1;

/**
 * A durable queue. It acknowledges a write after the fsync and delivers it as fast as the
 * downstream tier accepts it. Writes to one key stay in order, unless the redelivery policy moves a
 * failed one to the back. After a crash it redelivers everything, and the database deduplicates by
 * id.
 */
export class Queue implements NodeProgram {
  readonly #env: NodeEnv;
  readonly #data: DirectSource;
  readonly #redelivery: RedeliveryOptions;
  readonly #rendezvous: Rendezvous;
  readonly #monitor: TiersMonitor | null;
  /** One partition for each consumer. */
  readonly #partitions: Queued[][];
  readonly #writing: { readonly write: Write; readonly from: NodeId; readonly replyTo: number }[] =
    [];
  readonly #fence: WriteFence;
  readonly #reads = new RecentRequests();
  #waiting = 0;
  #isOpen = false;

  constructor(
    env: NodeEnv,
    { consumers, redelivery }: TierConfig,
    data: DirectSource,
    rendezvous: Rendezvous,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#fence = new WriteFence(env);
    this.#data = data;
    this.#redelivery = REDELIVERY_PRESETS[redelivery];
    this.#rendezvous = rendezvous;
    this.#monitor = monitor;
    this.#partitions = Array.from({ length: consumers }, () => []);
  }

  get role(): string {
    return 'queue';
  }

  describe(): unknown {
    return { waiting: this.#waiting };
  }

  onStart(): void {
    for (const write of this.selectRedeliveries(recoverRecords<Write>(this.#env.disk, FILE)))
      this.#take(write);
    // The first boot has nothing to recover, so it need not wait for the fsync.
    this.#isOpen = this.#env.incarnation === 1;
    this.#env.disk.sync(START);
  }

  /**
   * Returns the writes to deliver after a restart. Progress is not persisted, so that is all of
   * them.
   */
  protected selectRedeliveries(onDisk: readonly Write[]): readonly Write[] {
    return onDisk;
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Join') {
      this.#rendezvous.joined(message as Join, from, replyTo);
      return;
    }
    if (!this.#fence.admit(from, message, replyTo)) return;
    const request = message as Request;
    if (!this.#isOpen) this.#env.reply(from, replyTo, createRejection('server'));
    else if (request.type === 'Read') {
      if (this.#reads.isNew(from, replyTo)) this.#env.spawn(this.#read(from, request, replyTo));
    } else {
      this.#env.disk.append(FILE, request);
      this.#writing.push({ write: request, from, replyTo });
      this.#env.disk.sync(WRITE);
    }
  }

  onSynced(token: number, error: unknown): void {
    if (error !== null) this.#env.exit('a sync failed');
    if (token === START) {
      this.#isOpen = true;
      return;
    }
    const { write, from, replyTo } = this.#writing.shift()!;
    this.#monitor?.writes.acknowledged(write.id, this.#redelivery.keepsPlace ? write.key : null);
    this.#take(write);
    const response: TierResponse = {
      type: 'Answer',
      status: 'ok',
      value: write.value,
      exists: true,
      reason: null,
    };
    this.#env.reply(from, replyTo, response);
  }

  *#read(from: NodeId, { key, cause }: Read, replyTo: number): Task {
    this.#env.reply(from, replyTo, yield* this.#data.read(key, cause));
  }

  #take(write: Write): void {
    this.#count(1);
    this.#add({ write, sinceUs: this.#env.monotonicUs(), failed: 0 });
  }

  #add(queued: Queued): void {
    const partition = this.#partitions[this.getPartition(queued.write) % this.#partitions.length]!;
    partition.push(queued);
    if (partition.length === 1) this.#env.spawn(this.#consume(partition));
  }

  /** All writes to one key go to the same consumer. */
  protected getPartition({ key }: Write): number {
    return hashKey(key);
  }

  *#consume(partition: Queued[]): Task {
    while (partition.length > 0) {
      const first = partition[0]!;
      const { write, sinceUs } = first;
      const { status } = yield* this.#data.write(write);
      if (status !== 'ok') {
        yield* this.#failed(partition, first);
        continue;
      }
      partition.shift();
      this.#count(-1);
      this.#monitor?.writes.applied(this.#env.id, write.id, this.#env.monotonicUs() - sinceUs);
    }
  }

  *#failed(partition: Queued[], first: Queued): Task {
    first.failed += 1;
    const next = nextDelivery(this.#redelivery, first.failed);
    if (next.kind !== 'again') {
      partition.shift();
      this.#count(-1);
      if (next.kind === 'set-aside') this.#monitor?.writes.deadLettered(first.write.id);
    } else if (this.#redelivery.keepsPlace) yield* this.#env.sleep(next.pauseUs);
    else {
      partition.shift();
      this.#env.spawn(this.#later(first, next.pauseUs));
    }
  }

  *#later(queued: Queued, pauseUs: number): Task {
    yield* this.#env.sleep(pauseUs);
    this.#add(queued);
  }

  #count(change: number): void {
    this.#waiting += change;
    this.#monitor?.queued(this.#env.id, this.#waiting);
  }
}
