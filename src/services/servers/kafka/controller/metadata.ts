// Overview: The controller, following KRaft in Kafka 3.9. This file defines the cluster's metadata
// and its changes, which `elections.ts` and `topic-changes.ts` apply. In a cluster, the changes go
// through a Raft log (`quorum.ts`). A single broker applies them at once (`standalone.ts`).

import type { BrokerId } from '../broker-context.ts';
import type { Outcome } from '../errors.ts';

export const NO_LEADER = -1;
export const OFFSETS_TOPIC = '__consumer_offsets';

export interface Registration {
  readonly id: BrokerId;
  /** Identifies one process of the broker. */
  readonly incarnation: number;
  /** The index of the change that registered this incarnation. */
  readonly epoch: number;
  /** A `fenced` broker becomes active with its next heartbeat, but a `stopped` one does not. */
  readonly state: 'active' | 'fenced' | 'stopped';
}

export interface PartitionState {
  /** The first replica is the preferred leader. */
  readonly replicas: readonly BrokerId[];
  /** The in-sync replicas. Never empty: the last one stays even while it is down. */
  readonly isr: readonly BrokerId[];
  readonly leader: BrokerId;
  readonly leaderEpoch: number;
  /** Increases with each change of the leader or the in-sync replicas. */
  readonly partitionEpoch: number;
}

export type TopicOverrides = Readonly<Record<string, string>>;

export interface Topic {
  readonly name: string;
  /** Distinguishes a topic from a deleted one of the same name. */
  readonly id: string;
  readonly partitions: readonly PartitionState[];
  readonly overrides: TopicOverrides;
}

/** Immutable, so an unchanged part is the same object after a change. */
export interface Metadata {
  readonly brokers: readonly Registration[];
  readonly topics: readonly Topic[];
}

/** One term of a partition's leader. A change that names an earlier term has no effect. */
export interface Leadership {
  readonly topicId: string;
  readonly index: number;
  readonly leaderEpoch: number;
}

export interface AlterPartition extends Leadership {
  readonly type: 'AlterPartition';
  readonly partitionEpoch: number;
  readonly isr: readonly BrokerId[];
  /** The incarnation that the leader has seen catch up, if the change adds a replica. */
  readonly added: Pick<Registration, 'id' | 'epoch'> | null;
}

export interface CreateTopic {
  readonly type: 'CreateTopic';
  readonly name: string;
  readonly id: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The replicas of each partition, if the client chose them. */
  readonly assignments: readonly (readonly BrokerId[])[] | null;
  /** The position in the list of brokers at which the placement of replicas starts. */
  readonly firstBroker: number;
  readonly overrides: TopicOverrides;
}

export interface CreatePartitions {
  readonly type: 'CreatePartitions';
  readonly name: string;
  readonly count: number;
  readonly assignments: readonly (readonly BrokerId[])[] | null;
}

export interface ConfigureTopic {
  readonly type: 'ConfigureTopic';
  readonly name: string;
  /** A null value restores the default. */
  readonly values: Readonly<Record<string, string | null>>;
  readonly keepsOthers: boolean;
}

export interface BrokerChange {
  readonly type: 'RegisterBroker' | 'UnfenceBroker' | 'FenceBroker' | 'StopBroker';
  readonly id: BrokerId;
  readonly incarnation: number;
}

export type Change =
  | BrokerChange
  | AlterPartition
  | CreateTopic
  | CreatePartitions
  | ConfigureTopic
  | { readonly type: 'DeleteTopic'; readonly name: string }
  | { readonly type: 'MoveLeaders'; readonly partitions: readonly Leadership[] }
  | { readonly type: 'ElectPreferredLeaders' };

/** A broker's connection to the controller. */
export interface Controller {
  /** The metadata as far as this broker knows it. */
  readonly metadata: Metadata;
  /** Registers this broker. `publish` is called after each change, once the broker is registered. */
  start(publish: () => void): void;
  /**
   * Requests a change, and calls `done` after the result was published. The request is repeated
   * until then, or until the returned function is called.
   */
  submit(change: Change, done: (outcome: Outcome) => void): () => void;
  /** Hands this broker's partitions to other replicas, and then calls `done`. */
  shutDown(done: () => void): void;
}

export function findTopic({ topics }: Metadata, name: string | null): Topic | undefined {
  return topics.find((topic) => topic.name === name);
}

export function findBroker({ brokers }: Metadata, id: BrokerId): Registration | undefined {
  return brokers.find((broker) => broker.id === id);
}

export function isActive(metadata: Metadata, id: BrokerId): boolean {
  return findBroker(metadata, id)?.state === 'active';
}
