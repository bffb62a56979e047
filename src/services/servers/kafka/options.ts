import type { OptionProblem } from '../descriptor.ts';
import { OFFSETS_TOPIC } from './controller/metadata.ts';
import { isValidTopicName } from './controller/topic-changes.ts';

/** The options of `kafka()`. */
export interface KafkaServerOptions {
  /**
   * Number of brokers. Under the name `broker` they are broker1, broker2 and so on. Each is also a
   * controller, so a majority of them must be running to elect partition leaders. Defaults to 1.
   */
  readonly brokers?: number;
  /** Topics that exist from the start, with the default settings. */
  readonly topics?: readonly string[];
  /**
   * The error for the request that makes a broker create a topic. Defaults to
   * `UNKNOWN_TOPIC_OR_PARTITION`, as with KRaft. Kafka with ZooKeeper sends `LEADER_NOT_AVAILABLE`.
   */
  readonly newTopicError?: 'UNKNOWN_TOPIC_OR_PARTITION' | 'LEADER_NOT_AVAILABLE';
  /** `default.replication.factor`. Defaults to 1, so a topic is lost or down with its broker. */
  readonly replicationFactor?: number;
  /** `offsets.topic.replication.factor`. Defaults to the number of brokers, but at most 3. */
  readonly offsetsReplicationFactor?: number;
  /**
   * `min.insync.replicas`, for topics that do not set it. A topic with fewer replicas needs only
   * those. Defaults to 1.
   */
  readonly minInSyncReplicas?: number;
  /** `num.partitions`, for topics that do not set it. Defaults to 1. */
  readonly partitions?: number;
  /**
   * `unclean.leader.election.enable`: whether a replica that is not in sync may become the leader.
   * Defaults to false.
   */
  readonly uncleanLeaderElection?: boolean;
  /**
   * `broker.session.timeout.ms`: the time without heartbeats after which a broker loses its
   * partitions. Defaults to 9000.
   */
  readonly brokerSessionTimeoutMs?: number;
  /**
   * `group.initial.rebalance.delay.ms`: the time for which an empty consumer group waits for more
   * members. Defaults to 3000.
   */
  readonly initialRebalanceDelayMs?: number;
  /**
   * `replica.lag.time.max.ms`: the time for which a follower may lag and still be in sync. Defaults
   * to 30000.
   */
  readonly replicaLagTimeMaxMs?: number;
  /** `message.max.bytes`: the maximum size of a record batch. Defaults to 1048588. */
  readonly maxMessageBytes?: number;
  /**
   * When records are fsynced. `system`, the default here and in Kafka, leaves it to the operating
   * system, so a power loss can lose up to 30 seconds of acknowledged records. `always` is
   * `log.flush.interval.messages=1`.
   */
  readonly flush?: 'system' | 'always';
  readonly port?: number;
}

export function checkTopics({ topics = [] }: KafkaServerOptions): OptionProblem | null {
  const invalid = topics.find((name) => !isValidTopicName(name) || name === OFFSETS_TOPIC);
  if (invalid !== undefined)
    return {
      key: 'topics',
      message: `${JSON.stringify(invalid)} is not a valid name for a topic`,
      fix: "use up to 249 letters, digits, '.', '_' and '-'",
    };
  const unified = topics.map((name) => name.replaceAll('.', '_'));
  const repeated = topics.find((_, at) => unified.indexOf(unified[at]!) < at);
  if (repeated === undefined) return null;
  return {
    key: 'topics',
    message: `${repeated} is listed twice (Kafka treats '.' like '_')`,
    fix: 'remove one of them',
  };
}

export function checkReplicationFactor(options: KafkaServerOptions): OptionProblem | null {
  const { brokers = 1 } = options;
  for (const key of ['replicationFactor', 'offsetsReplicationFactor'] as const) {
    const factor = options[key] ?? 1;
    if (factor > brokers)
      return {
        key,
        message: `a replication factor of ${factor} needs ${factor} brokers, got ${brokers}`,
        fix: `write \`brokers: ${factor}\`, or lower \`${key}\` to ${brokers}`,
      };
  }
  return null;
}

/** A topic creates the logs of all its partitions at once. */
export function checkPartitions({ partitions = 1 }: KafkaServerOptions): OptionProblem | null {
  if (partitions <= 10_000) return null;
  const message = `expected at most 10000 partitions, got ${partitions}`;
  return { key: 'partitions', message, fix: 'use fewer' };
}
