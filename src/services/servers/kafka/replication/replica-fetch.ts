import { MS, type BrokerContext, type BrokerId } from '../broker-context.ts';
import type { Leadership } from '../controller/metadata.ts';
import type { Timer } from '../scheduler.ts';
import type { Batch, EpochEnd } from './partition-log.ts';
import type { Partition } from './partition.ts';

/** The end of a follower's log, under one leader. */
interface Position extends Leadership {
  readonly endOffset: number;
  /** The leader epoch of the last batch, or -1. */
  readonly lastEpoch: number;
}

export interface ReplicaFetch {
  readonly type: 'ReplicaFetch';
  readonly follower: BrokerId;
  readonly brokerEpoch: number;
  readonly id: number;
  readonly positions: readonly Position[];
}

interface FetchedPartition {
  /** The position that this responds to. The follower ignores a response to an earlier one. */
  readonly position: Position;
  readonly divergence: EpochEnd | null;
  readonly batches: readonly Batch[];
  readonly highWatermark: number;
  readonly startOffset: number;
}

export interface ReplicaFetchReply {
  readonly type: 'ReplicaFetchReply';
  readonly leader: BrokerId;
  readonly id: number;
  readonly partitions: readonly FetchedPartition[];
}

export interface FetchDeps {
  readonly context: BrokerContext;
  /** Returns the local replica, if it is in this leader epoch. */
  readonly findPartition: (leadership: Leadership) => Partition | undefined;
  readonly getBrokerEpoch: () => number;
  readonly truncate: (partition: Partition, divergence: EpochEnd) => void;
}

/** `replica.fetch.wait.max.ms` */
const MAX_WAIT_US = 500 * MS;
/** Messages between brokers can be lost, so a follower repeats a fetch that has no response. */
const RETRY_US = MAX_WAIT_US + 250 * MS;
const MAX_BATCHES_PER_FETCH = 1_000;

/** Copies the partitions that one other broker leads (ReplicaFetcherThread). */
export class ReplicaFetcher {
  readonly #deps: FetchDeps;
  readonly #leader: BrokerId;
  readonly #retry: Timer;
  #partitions: readonly Partition[] = [];
  /** The partitions and their leader epochs, as text. */
  #assignment = '';
  #lastId = 0;
  #waitsForDisk = false;

  constructor(deps: FetchDeps, leader: BrokerId) {
    this.#deps = deps;
    this.#leader = leader;
    this.#retry = deps.context.scheduler.createTimer('replica fetch', () => {
      this.#fetch();
    });
  }

  follow(partitions: readonly Partition[]): void {
    const assignment = partitions
      .map(({ topicId, index, state }) => `${topicId}/${index}/${state.leaderEpoch}`)
      .join();
    if (assignment === this.#assignment) return;
    this.#assignment = assignment;
    this.#partitions = partitions;
    this.#fetch();
  }

  onReply({ id, partitions }: ReplicaFetchReply): void {
    let hasChanged = false;
    for (const { position, divergence, batches, highWatermark, startOffset } of partitions) {
      const partition = this.#deps.findPartition(position);
      if (partition === undefined) continue;
      const { endOffset, lastEpoch } = getPosition(partition);
      if (endOffset !== position.endOffset || lastEpoch !== position.lastEpoch) continue;
      if (divergence === null) partition.replicate(batches, highWatermark, startOffset);
      else this.#deps.truncate(partition, divergence);
      hasChanged ||= partition.log.endOffset !== endOffset;
    }
    if (hasChanged || id === this.#lastId) this.#fetch();
  }

  #fetch(): void {
    const { id, nodes, env, scheduler } = this.#deps.context;
    if (this.#waitsForDisk || this.#partitions.length === 0) return;
    // A fetch acknowledges the records before its position.
    if (this.#partitions.some(({ isFlushing }) => isFlushing)) {
      this.#waitsForDisk = true;
      scheduler.whenSynced(() => {
        this.#waitsForDisk = false;
        this.#fetch();
      });
      return;
    }
    this.#lastId += 1;
    this.#retry.set(RETRY_US);
    env.send<ReplicaFetch>(nodes.get(this.#leader)!, {
      type: 'ReplicaFetch',
      follower: id,
      brokerEpoch: this.#deps.getBrokerEpoch(),
      id: this.#lastId,
      positions: this.#partitions.map(getPosition),
    });
  }
}

/** Serves the fetches of one follower. A fetch waits until there are records (DelayedFetch). */
export class FollowerSession {
  readonly #deps: FetchDeps;
  readonly #timeout: Timer;
  #latest: ReplicaFetch | null = null;
  #isWaiting = false;

  constructor(deps: FetchDeps) {
    this.#deps = deps;
    this.#timeout = deps.context.scheduler.createTimer('replica wait', () => {
      this.#respond(true);
    });
  }

  onFetch(fetch: ReplicaFetch): void {
    const latest = this.#latest;
    if (latest !== null && (fetch.brokerEpoch - latest.brokerEpoch || fetch.id - latest.id) <= 0)
      return;
    this.#latest = fetch;
    this.#isWaiting = true;
    this.#timeout.set(MAX_WAIT_US);
    this.recordPositions();
  }

  /** Also called after a change of the metadata, of which the follower may have learned first. */
  recordPositions(): void {
    if (!this.#isWaiting) return;
    const { follower, brokerEpoch, positions } = this.#latest!;
    for (const position of positions) {
      const partition = this.#deps.findPartition(position);
      if (partition?.findDivergence(position.endOffset, position.lastEpoch) === null)
        partition.recordFetch(follower, brokerEpoch, position.endOffset);
    }
    this.onProgress();
  }

  onProgress(): void {
    this.#respond(false);
  }

  #respond(isLate: boolean): void {
    if (!this.#isWaiting) return;
    const { id, follower, positions } = this.#latest!;
    const partitions = positions.flatMap((position) => this.#read(position));
    const hasNews = partitions.some((one) => one.batches.length > 0 || one.divergence !== null);
    if (!isLate && !hasNews) return;
    this.#isWaiting = false;
    this.#timeout.cancel();
    const { context } = this.#deps;
    context.env.send<ReplicaFetchReply>(context.nodes.get(follower)!, {
      type: 'ReplicaFetchReply',
      leader: context.id,
      id,
      partitions,
    });
  }

  #read(position: Position): FetchedPartition[] {
    const partition = this.#deps.findPartition(position);
    if (partition === undefined) return [];
    const { log } = partition;
    const divergence = partition.findDivergence(position.endOffset, position.lastEpoch);
    const first = divergence === null ? log.indexOf(position.endOffset) : log.batches.length;
    const batches = log.batches.slice(first, first + MAX_BATCHES_PER_FETCH);
    const { highWatermark, startOffset } = log;
    return [{ position, divergence, batches, highWatermark, startOffset }];
  }
}

function getPosition({ topicId, index, state, log }: Partition): Position {
  const lastEpoch = log.batches.at(-1)?.leaderEpoch ?? -1;
  return { topicId, index, leaderEpoch: state.leaderEpoch, endOffset: log.endOffset, lastEpoch };
}
