import { keyNumber } from '../../resilience/key-number.ts';
import { nextDelivery, REDELIVERY_PRESETS } from '../../resilience/redelivery.ts';
import type { RedeliveryOptions } from '../../resilience/redelivery.ts';
import type { Message, NodeEnv, NodeId, NodeProgram, Task } from '../../sim/engine/env.ts';
import type { TierConfig } from './config.ts';
import type { DirectSource } from './direct-source.ts';
import type { Meetings } from './meetings.ts';
import {
  refused,
  type Answer,
  type Join,
  type Read,
  type Request,
  type Write,
} from './messages.ts';
import type { TiersMonitor } from './monitor.ts';
import { RecentRequests } from './recent-requests.ts';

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
  readonly #meetings: Meetings;
  readonly #monitor: TiersMonitor | null;
  /** One partition for each consumer. */
  readonly #lines: Queued[][];
  readonly #writing: { readonly write: Write; readonly from: NodeId; readonly replyTo: number }[] =
    [];
  /** Deduplicates reads. The database deduplicates writes by id. */
  readonly #reads = new RecentRequests();
  #waiting = 0;
  #isOpen = false;

  constructor(
    env: NodeEnv,
    { consumers, redelivery }: TierConfig,
    data: DirectSource,
    meetings: Meetings,
    monitor: TiersMonitor | null,
  ) {
    this.#env = env;
    this.#data = data;
    this.#redelivery = REDELIVERY_PRESETS[redelivery];
    this.#meetings = meetings;
    this.#monitor = monitor;
    this.#lines = Array.from({ length: consumers }, () => []);
  }

  get role(): string {
    return 'queue';
  }

  describe(): unknown {
    return { waiting: this.#waiting };
  }

  onStart(): void {
    for (const write of this.promised(this.#env.disk.read(FILE) as readonly Write[]))
      this.#take(write);
    this.#env.disk.sync(START);
  }

  /**
   * Returns the writes to deliver after a restart. Progress is not persisted, so that is all of
   * them.
   */
  protected promised(onDisk: readonly Write[]): readonly Write[] {
    return onDisk;
  }

  onMessage(from: NodeId, message: Message, replyTo: number): void {
    if (message.type === 'Join') {
      this.#meetings.joined(message as Join, from, replyTo);
      return;
    }
    const request = message as Request;
    if (!this.#isOpen) this.#env.reply(from, replyTo, refused('server'));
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
    this.#monitor?.promised(write.id, this.#redelivery.keepsPlace ? write.key : null);
    this.#take(write);
    const answer: Answer = {
      type: 'Answer',
      status: 'ok',
      value: write.value,
      exists: true,
      reason: null,
    };
    this.#env.reply(from, replyTo, answer);
  }

  *#read(from: NodeId, { key, cause }: Read, replyTo: number): Task {
    this.#env.reply(from, replyTo, yield* this.#data.read(key, cause));
  }

  #take(write: Write): void {
    this.#count(1);
    this.#add({ write, sinceUs: this.#env.monotonicUs(), failed: 0 });
  }

  #add(queued: Queued): void {
    const line = this.#lines[this.lineOf(queued.write) % this.#lines.length]!;
    line.push(queued);
    if (line.length === 1) this.#env.spawn(this.#consume(line));
  }

  /** All writes to one key go to the same consumer. */
  protected lineOf({ key }: Write): number {
    return keyNumber(key);
  }

  *#consume(line: Queued[]): Task {
    while (line.length > 0) {
      const first = line[0]!;
      const { write, sinceUs } = first;
      const { status } = yield* this.#data.write(write);
      if (status !== 'ok') {
        yield* this.#failed(line, first);
        continue;
      }
      line.shift();
      this.#count(-1);
      this.#monitor?.passedOn(this.#env.id, write.id, this.#env.monotonicUs() - sinceUs);
    }
  }

  *#failed(line: Queued[], first: Queued): Task {
    first.failed += 1;
    const next = nextDelivery(this.#redelivery, first.failed);
    if (next.kind !== 'again') {
      line.shift();
      this.#count(-1);
      if (next.kind === 'set-aside') this.#monitor?.setAside(first.write.id);
    } else if (this.#redelivery.keepsPlace) yield* this.#env.sleep(next.pauseUs);
    else {
      line.shift();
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
