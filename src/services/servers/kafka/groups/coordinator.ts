// Overview: Consumer groups. A group belongs to one partition of the offsets topic, whose leader is
// its coordinator. The coordinator writes offsets and assignments to that partition, so they move
// with its leadership. `group.ts` has the rebalance protocol.

import { MS, type BrokerContext } from '../broker-context.ts';
import { OFFSETS_TOPIC } from '../controller/metadata.ts';
import { ERROR, type ErrorCode } from '../errors.ts';
import { ACKS_ALL, type Partition } from '../replication/partition.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';
import { Group, type StoredGroup } from './group.ts';

export interface OffsetKey {
  /** Offsets belong to a topic's ID, so they end with the topic. */
  readonly topicId: string;
  readonly partitionIndex: number;
}

export interface Committed extends OffsetKey {
  readonly committedOffset: number;
  readonly committedLeaderEpoch: number;
  readonly metadata: string;
}

/** A record of the offsets topic. */
type Entry = { readonly groupId: string } & (
  | { readonly type: 'group'; readonly group: StoredGroup }
  | { readonly type: 'commit'; readonly offsets: readonly Committed[] }
  | { readonly type: 'delete-offsets'; readonly offsets: readonly OffsetKey[] }
  | { readonly type: 'delete-group' }
);

/** `offsets.commit.timeout.ms` */
const COMMIT_TIMEOUT_US = 5_000 * MS;
const [MIN_LOAD_US, MAX_LOAD_US] = [5 * MS, 100 * MS];

const getKey = ({ topicId, partitionIndex }: OffsetKey): string => `${topicId}/${partitionIndex}`;

/** Returns a group's partition of the offsets topic, from Java's String.hashCode. */
export function getGroupPartition(groupId: string, partitionCount: number): number {
  let hash = 0;
  for (let at = 0; at < groupId.length; at += 1) hash = (hash * 31 + groupId.charCodeAt(at)) | 0;
  return Math.abs(hash) % partitionCount;
}

/** The groups of one partition of the offsets topic, during one leader epoch. */
export class GroupShard {
  readonly leaderEpoch: number;
  readonly groups = new Map<string, Group>();
  isLoading = false;
  readonly #context: BrokerContext;
  readonly #replicas: ReplicaManager;
  readonly #partition: Partition;
  readonly #offsets = new Map<string, Map<string, Committed>>();
  #isUnloaded = false;

  constructor(context: BrokerContext, replicas: ReplicaManager, partition: Partition) {
    this.#context = context;
    this.#replicas = replicas;
    this.#partition = partition;
    this.leaderEpoch = partition.state.leaderEpoch;
    if (partition.log.endOffset === 0) return;
    this.isLoading = true;
    context.scheduler.after('load groups', context.random.between(MIN_LOAD_US, MAX_LOAD_US), () => {
      if (!this.#isUnloaded) this.#load();
    });
  }

  unload(): void {
    this.#isUnloaded = true;
    for (const group of this.groups.values()) group.unload();
  }

  getOrCreate(groupId: string): Group {
    const group =
      this.groups.get(groupId) ??
      new Group(this.#context, (stored, done) => {
        this.write({ type: 'group', groupId, group: stored }, (errorCode) => {
          done(errorCode === ERROR.requestTimedOut ? ERROR.rebalanceInProgress : errorCode);
        });
      });
    this.groups.set(groupId, group);
    return group;
  }

  getOffset(groupId: string, key: OffsetKey): Committed | undefined {
    return this.#offsets.get(groupId)?.get(getKey(key));
  }

  listOffsets(groupId: string): readonly Committed[] {
    return [...(this.#offsets.get(groupId)?.values() ?? [])];
  }

  /** Appends with `acks=all`. A commit takes effect once it is replicated, and a deletion at once. */
  write(entry: Entry, done: (errorCode: ErrorCode) => void = () => undefined): void {
    const partition = this.#partition;
    if (entry.type !== 'commit') this.#apply(entry);
    const batch = partition.append(
      { ...NOT_IDEMPOTENT, count: 1, maxTimestamp: -1, bytes: '', entry },
      ACKS_ALL,
    );
    const finish = (errorCode: ErrorCode): void => {
      if (errorCode === ERROR.none && entry.type === 'commit') this.#apply(entry);
      if (errorCode === ERROR.notLeaderOrFollower) done(ERROR.notCoordinator);
      else done(errorCode === ERROR.notEnoughReplicas ? ERROR.coordinatorNotAvailable : errorCode);
    };
    if (typeof batch === 'number') {
      finish(batch);
      return;
    }
    if (batch.firstOffset === 0) this.#replicas.reportRole(partition);
    partition.whenAcknowledged(batch, ACKS_ALL, COMMIT_TIMEOUT_US, finish);
  }

  /** Reads to the end of the log, because the high watermark of a new leader lags. */
  #load(): void {
    const stored = new Map<string, StoredGroup>();
    for (const batch of this.#partition.log.batches) {
      const entry = batch.entry as Entry;
      if (entry.type === 'group') stored.set(entry.groupId, entry.group);
      if (entry.type === 'delete-group') stored.delete(entry.groupId);
      this.#apply(entry);
    }
    for (const groupId of this.#offsets.keys()) this.getOrCreate(groupId);
    for (const [groupId, group] of stored) this.getOrCreate(groupId).load(group);
    this.isLoading = false;
  }

  #apply(entry: Entry): void {
    const { groupId } = entry;
    const offsets = this.#offsets.get(groupId) ?? new Map<string, Committed>();
    if (entry.type === 'commit') {
      this.#offsets.set(groupId, offsets);
      for (const committed of entry.offsets) offsets.set(getKey(committed), committed);
    } else if (entry.type === 'delete-offsets')
      for (const key of entry.offsets) offsets.delete(getKey(key));
    else if (entry.type === 'delete-group') {
      this.groups.get(groupId)?.unload();
      this.groups.delete(groupId);
      this.#offsets.delete(groupId);
    }
  }
}

const NOT_IDEMPOTENT = { producerId: -1, producerEpoch: -1, firstSequence: -1 };

/** Loads and unloads groups as this broker gains and loses partitions of the offsets topic. */
export class Coordinator {
  readonly shards = new Map<Partition, GroupShard>();
  readonly #context: BrokerContext;
  readonly #replicas: ReplicaManager;

  constructor(context: BrokerContext, replicas: ReplicaManager) {
    this.#context = context;
    this.#replicas = replicas;
  }

  applyMetadata(): void {
    const led = this.#replicas.partitions.filter(
      ({ topic, isLeader }) => topic === OFFSETS_TOPIC && isLeader,
    );
    for (const [partition, shard] of this.shards) {
      if (led.includes(partition) && partition.state.leaderEpoch === shard.leaderEpoch) continue;
      this.shards.delete(partition);
      shard.unload();
    }
    for (const partition of led)
      if (!this.shards.has(partition))
        this.shards.set(partition, new GroupShard(this.#context, this.#replicas, partition));
  }

  /** Returns the group's shard, or the reason why this broker cannot serve it. */
  findShard(groupId: string): GroupShard | ErrorCode {
    const index = getGroupPartition(groupId, this.#context.nodes.size);
    const partition = this.#replicas.findLeader(OFFSETS_TOPIC, index);
    if (typeof partition === 'number') return ERROR.notCoordinator;
    const shard = this.shards.get(partition);
    if (shard?.leaderEpoch !== partition.state.leaderEpoch) return ERROR.coordinatorLoadInProgress;
    return shard.isLoading ? ERROR.coordinatorLoadInProgress : shard;
  }
}
