import { PROTOCOL_LOADERS } from '../../../protocols/catalogue.ts';
import {
  PORT_OPTION,
  toPort,
  type ClusterRole,
  type ContainerSettings,
  type ServerDescriptor,
  type ServerOptions,
} from '../descriptor.ts';
import {
  checkPartitions,
  checkReplicationFactor,
  checkTopics,
  type KafkaServerOptions,
} from './options.ts';

export const KAFKA: ServerDescriptor = {
  description:
    'a Kafka broker at <name>:9092, or with `brokers: 3` a cluster at <name>1, <name>2 and <name>3',
  lacks:
    'transactions, SASL, ACLs, quotas, log compaction, compression by the broker, reassignments, broker configuration, the consumer protocol of KIP-848',
  options: {
    flush: [
      ['system', 'always'],
      'when records are fsynced: system (default; a power loss can lose 30 s of them) or always',
    ],
    port: PORT_OPTION,
    brokers: ['count', 'number of brokers, named <name>1, <name>2, ...; default 1'],
    topics: ['names', 'topics that exist from the start, with the default settings'],
    newTopicError: [
      ['UNKNOWN_TOPIC_OR_PARTITION', 'LEADER_NOT_AVAILABLE'],
      'the error for a request that creates a topic; default UNKNOWN_TOPIC_OR_PARTITION',
    ],
    replicationFactor: ['count', 'replicas of a partition; default 1'],
    offsetsReplicationFactor: [
      'count',
      'replicas of the consumer groups; default: the number of brokers, at most 3',
    ],
    minInSyncReplicas: [
      'count',
      '`min.insync.replicas` of topics that do not set it, at most 10000; default 1',
    ],
    partitions: ['count', 'number of partitions of topics that do not set it; default 1'],
    uncleanLeaderElection: ['flag', 'true: a replica that is out of sync may lead; default false'],
    brokerSessionTimeoutMs: [
      'count',
      'time until a silent broker loses its partitions; default 9000 ms',
    ],
    replicaLagTimeMaxMs: [
      'count',
      'how long a follower may lag and stay in sync; default 30000 ms',
    ],
    initialRebalanceDelayMs: [
      'count',
      'how long an empty consumer group waits for more members; default 3000 ms',
    ],
    maxMessageBytes: ['count', 'maximum size of a record batch; default 1048588 bytes'],
  },
  minimums: {
    brokers: 1,
    replicationFactor: 1,
    offsetsReplicationFactor: 1,
    minInSyncReplicas: 1,
    partitions: 1,
    // Shorter times would remove healthy brokers between two heartbeats or fetches.
    brokerSessionTimeoutMs: 500,
    replicaLagTimeMaxMs: 1_000,
    maxMessageBytes: 1,
  },
  rules: [checkReplicationFactor, checkTopics, checkPartitions],
  port: 9092,
  loadShared: PROTOCOL_LOADERS['raft']!,
  load: async () => (await import('./index.ts')).kafka,
  loadDecoder: async () => {
    const { KafkaDecoder } = await import('./call-decoder.ts');
    const topicNames = new WeakMap<object, Map<string, string>>();
    return (sink, run) => {
      if (!topicNames.has(run)) topicNames.set(run, new Map());
      return new KafkaDecoder(sink, topicNames.get(run));
    };
  },
  losesDataOn: 'power-loss',
  isRestorable: ({ brokers = 1 }: KafkaServerOptions) => brokers === 1,
  describeCluster: (options: KafkaServerOptions) => ({
    isSharded: true,
    canFailOver: (options.replicationFactor ?? 1) > 1,
  }),
  image: {
    names: /^(kafka|kafka-native|cp-kafka|cp-server|confluent-local|redpanda)$/,
    program: /^(redpanda|rpk|run|run\.sh|start-kafka\.sh|kafka-server-start(\.sh)?)$/,
    variables: {
      prefix: /^KAFKA_(CFG_)?/,
      harmless: [
        /^(NODE_ID|BROKER_(ID|RACK)|(KRAFT_)?CLUSTER_ID|ENABLE_KRAFT|PROCESS_ROLES|CONTROLLER_\w+|ZOOKEEPER_\w+)=/,
        /^(LISTENERS|LISTENER_SECURITY_PROTOCOL_MAP|ADVERTISED_\w+|INTER_BROKER_\w+)=/,
        /^(LOG_DIRS?|METADATA_LOG_DIR|NUM_\w*THREADS\w*|SOCKET_\w+|\w*METRIC\w*|CONFLUENT_\w+|REST_\w+)=/,
        // Transactions and share groups are refused when a client uses them.
        /^(TRANSACTION|SHARE_COORDINATOR)_\w+=/,
        // No run lasts for hours.
        /^(LOG_(RETENTION|ROLL)_HOURS|LOG_RETENTION_CHECK_INTERVAL_MS|LOG_SEGMENT_BYTES|OFFSETS_TOPIC_NUM_PARTITIONS|REPLICA_FETCH_MAX_BYTES)=/,
        /^((AUTO_CREATE_TOPICS|DELETE_TOPIC)_ENABLE=true|LOG_CLEANUP_POLICY=delete$)/i,
        // Topics with one partition are created on their first use.
        /^CREATE_TOPICS=([^:,]+:1:1(,|$))+$/,
      ],
    },
    harmless:
      /addr$|^(smp|memory|reserve-memory|overprovisioned|node-id|check|mode|default-log-level)$/,
    forwardedPorts: /9\d$/,
    read: readKafka,
    readRole: readKafkaRole,
  },
  clients: { packages: ['kafkajs'], address: /kafka/i },
};

function getSetting(settings: ContainerSettings, name: string): string | undefined {
  return settings.getVariable(`KAFKA_${name}`, `KAFKA_CFG_${name}`);
}

function getNumber(settings: ContainerSettings, name: string): number | undefined {
  const text = getSetting(settings, name);
  if (text === undefined) return undefined;
  if (!/^\d+$/.test(text))
    settings.rejectInvalid('environment', `KAFKA_${name} cannot be "${text}"`, 'write a number');
  return Number(text);
}

function readKafka(settings: ContainerSettings): ServerOptions {
  const listeners = (
    settings.getFlag('advertise-kafka-addr') ??
    getSetting(settings, 'ADVERTISED_LISTENERS') ??
    ''
  ).split(',');
  // The simulated broker has one listener. Published ports are forwarded to it.
  const internal = listeners.find(
    (listener) => !/localhost|127\.0\.0\.1|docker\.internal/.test(listener),
  );
  const listener = (internal ?? listeners[0]!).trim();
  const [name = ''] = listener.split('://');
  const protocol = new RegExp(`(?:^|,)\\s*${name.replaceAll(/\W/g, '')}:(\\w+)`).exec(
    getSetting(settings, 'LISTENER_SECURITY_PROTOCOL_MAP') ?? '',
  )?.[1];
  if (/SSL|SASL/.test(protocol ?? name))
    settings.rejectUnsupported('environment', 'Kafka listeners with TLS or SASL are not simulated');
  const isRedpanda = settings.image.includes('redpanda');
  const partitions = Number(getSetting(settings, 'NUM_PARTITIONS'));
  return {
    flush:
      getSetting(settings, 'LOG_FLUSH_INTERVAL_MESSAGES') === '1' || isRedpanda
        ? 'always'
        : undefined,
    // Only KRaft answers the first use of a topic with an error that KafkaJS does not retry.
    newTopicError:
      (getSetting(settings, 'ZOOKEEPER_CONNECT') ?? '') !== '' || isRedpanda
        ? 'LEADER_NOT_AVAILABLE'
        : undefined,
    port: toPort(listener),
    partitions: partitions > 1 ? partitions : undefined,
    offsetsReplicationFactor: getNumber(settings, 'OFFSETS_TOPIC_REPLICATION_FACTOR'),
    uncleanLeaderElection:
      getSetting(settings, 'UNCLEAN_LEADER_ELECTION_ENABLE')?.toLowerCase() === 'true' || undefined,
    brokerSessionTimeoutMs: getNumber(settings, 'BROKER_SESSION_TIMEOUT_MS'),
    initialRebalanceDelayMs: getNumber(settings, 'GROUP_INITIAL_REBALANCE_DELAY_MS'),
    replicaLagTimeMaxMs: getNumber(settings, 'REPLICA_LAG_TIME_MAX_MS'),
    maxMessageBytes: getNumber(settings, 'MESSAGE_MAX_BYTES'),
  };
}

function readKafkaRole(settings: ContainerSettings): ClusterRole {
  if (getSetting(settings, 'PROCESS_ROLES')?.trim() === 'controller')
    return { kind: 'helper', reason: 'the simulated brokers are also the controllers' };
  const options = {
    replicationFactor: Number(getSetting(settings, 'DEFAULT_REPLICATION_FACTOR') ?? 1),
    minInSyncReplicas: Number(getSetting(settings, 'MIN_INSYNC_REPLICAS') ?? 1),
  };
  return { kind: 'member', set: 'kafka', options };
}
