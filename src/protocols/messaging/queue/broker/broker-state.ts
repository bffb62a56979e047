import type { BrokerRecord, Content, HalfEnd } from '../records.ts';

export interface Half {
  readonly half: string;
  readonly content: Content;
  /** The creation time on the owner's monotonic clock. A restart resets it. */
  readonly createdUs: number;
  checks: number;
}

/** A message in a queue. `attempt` starts at 1. */
export interface Queued {
  readonly content: Content;
  readonly attempt: number;
}

/** The progress of one consumer group. */
export interface Group {
  /** The committed offset of each queue, with the retry queue last. */
  readonly offsets: number[];
  readonly retryQueue: Queued[];
  /** The messages that are waiting for redelivery, by key and attempt. */
  readonly waiting: Map<string, Queued>;
  readonly dead: Set<string>;
}

/**
 * The broker's state machine: half messages, queues and the offsets of each group. It does no I/O,
 * so the monitor can run its own copy.
 */
export class BrokerState {
  readonly halves = new Map<string, Half>();
  readonly ended = new Map<string, HalfEnd>();
  /** Half messages that were rolled back or discarded. They remain in the log. */
  readonly withheld = new Map<string, Half>();
  readonly queues: readonly Queued[][];
  readonly groups: readonly Group[];
  /** The transfers that A must reverse, by key. */
  readonly toReverse = new Map<string, Content>();
  /** The keys of all messages that were ever queued. */
  readonly known = new Set<string>();

  constructor(queueCount: number, groupCount: number) {
    this.queues = Array.from({ length: queueCount }, () => []);
    this.groups = Array.from({ length: groupCount }, () => ({
      offsets: Array.from({ length: queueCount + 1 }, () => 0),
      retryQueue: [],
      waiting: new Map(),
      dead: new Set(),
    }));
  }

  /** The queue number of each group's retry queue. */
  get retryQueueNumber(): number {
    return this.queues.length;
  }

  /** Returns a queue by number. The retry queue is specific to `group`. */
  queue(group: number, queue: number): readonly Queued[] {
    return queue < this.queues.length ? this.queues[queue]! : this.groups[group]!.retryQueue;
  }

  /** Maps a sharding key to its queue. */
  queueOf(shardKey: string): number {
    let sum = 0;
    for (let index = 0; index < shardKey.length; index += 1) sum += shardKey.charCodeAt(index);
    return sum % this.queues.length;
  }

  apply(record: BrokerRecord, nowUs: number): void {
    switch (record.kind) {
      case 'half':
        this.halves.set(record.half, {
          half: record.half,
          content: record.content,
          createdUs: nowUs,
          checks: 0,
        });
        break;
      case 'checked': {
        const half = this.halves.get(record.half);
        if (half !== undefined) half.checks += 1;
        break;
      }
      case 'ops':
        for (const { half, end } of record.ends) this.#end(half, end);
        break;
      case 'message':
        this.queues[this.queueOf(record.content.shardKey)]!.push({
          content: record.content,
          attempt: 1,
        });
        this.known.add(record.content.key);
        break;
      case 'reversed':
        this.toReverse.delete(record.key);
        break;
      case 'offset':
        this.groups[record.group]!.offsets[record.queue] = record.offset;
        break;
      case 'waiting':
      case 'again':
      case 'dead':
      case 'toReverse':
        this.#applyToGroup(record, this.groups[record.group]!);
    }
  }

  #end(half: string, end: HalfEnd): void {
    if (end === 'committed') this.withheld.delete(half);
    else if (this.halves.has(half)) this.withheld.set(half, this.halves.get(half)!);
    this.halves.delete(half);
    this.ended.set(half, end);
  }

  #applyToGroup(
    record: Extract<BrokerRecord, { group: number; content: Content }>,
    group: Group,
  ): void {
    const { content } = record;
    if (record.kind === 'waiting')
      group.waiting.set(waitingKey(content.key, record.attempt), {
        content,
        attempt: record.attempt,
      });
    else if (record.kind === 'again') {
      group.waiting.delete(waitingKey(content.key, record.attempt));
      group.retryQueue.push({ content, attempt: record.attempt });
    } else if (record.kind === 'dead') group.dead.add(content.key);
    else this.toReverse.set(content.key, content);
  }
}

/** Returns the key of an entry in {@link Group.waiting}. */
export function waitingKey(key: string, attempt: number): string {
  return `${attempt}:${key}`;
}
