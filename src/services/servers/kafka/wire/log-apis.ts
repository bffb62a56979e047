import {
  array,
  bool,
  bytes,
  int8,
  int16,
  int32,
  int64,
  list,
  nullableArray,
  nullableText,
  struct,
  text,
  uuid,
} from './fields.ts';

/** The APIs that producers and consumers use to find, write and read partitions. */
export const LOG_APIS = {
  Produce: {
    key: 0,
    maxVersion: 11,
    firstFlexibleVersion: 9,
    request: {
      transactionalId: nullableText.since(3),
      acks: int16,
      timeoutMs: int32,
      topicData: list({ name: text, partitionData: list({ index: int32, records: bytes }) }),
    },
    response: {
      responses: list({
        name: text,
        partitionResponses: list({
          index: int32,
          errorCode: int16,
          baseOffset: int64,
          logAppendTimeMs: int64.since(2).or(-1),
          logStartOffset: int64.since(5).or(-1),
          recordErrors: list({ batchIndex: int32, batchIndexErrorMessage: nullableText }).since(8),
          errorMessage: nullableText.since(8),
        }),
      }),
      throttleTimeMs: int32.since(1),
    },
  },
  Fetch: {
    key: 1,
    maxVersion: 17,
    firstFlexibleVersion: 12,
    request: {
      replicaId: int32.until(14).or(-1),
      maxWaitMs: int32,
      minBytes: int32,
      maxBytes: int32.since(3).or(0x7fffffff),
      isolationLevel: int8.since(4),
      sessionId: int32.since(7),
      sessionEpoch: int32.since(7).or(-1),
      topics: list({
        topic: text.until(12),
        topicId: uuid.since(13),
        partitions: list({
          partition: int32,
          currentLeaderEpoch: int32.since(9).or(-1),
          fetchOffset: int64,
          lastFetchedEpoch: int32.since(12).or(-1),
          logStartOffset: int64.since(5).or(-1),
          partitionMaxBytes: int32,
        }),
      }),
      forgottenTopicsData: list({
        topic: text.until(12),
        topicId: uuid.since(13),
        partitions: array(int32),
      }).since(7),
      rackId: text.since(11),
    },
    response: {
      throttleTimeMs: int32.since(1),
      errorCode: int16.since(7),
      sessionId: int32.since(7),
      responses: list({
        topic: text.until(12),
        topicId: uuid.since(13),
        partitions: list({
          partitionIndex: int32,
          errorCode: int16,
          highWatermark: int64,
          lastStableOffset: int64.since(4).or(-1),
          logStartOffset: int64.since(5).or(-1),
          abortedTransactions: nullableArray(struct({ producerId: int64, firstOffset: int64 }))
            .since(4)
            .or([]),
          preferredReadReplica: int32.since(11).or(-1),
          records: bytes,
        }),
      }),
    },
  },
  ListOffsets: {
    key: 2,
    maxVersion: 9,
    firstFlexibleVersion: 6,
    request: {
      replicaId: int32,
      isolationLevel: int8.since(2),
      topics: list({
        name: text,
        partitions: list({
          partitionIndex: int32,
          currentLeaderEpoch: int32.since(4).or(-1),
          timestamp: int64,
          maxNumOffsets: int32.until(0).or(1),
        }),
      }),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: list({
        name: text,
        partitions: list({
          partitionIndex: int32,
          errorCode: int16,
          oldStyleOffsets: array(int64).until(0),
          timestamp: int64.since(1).or(-1),
          offset: int64.since(1).or(-1),
          leaderEpoch: int32.since(4).or(-1),
        }),
      }),
    },
  },
  Metadata: {
    key: 3,
    maxVersion: 12,
    firstFlexibleVersion: 9,
    request: {
      topics: nullableArray(struct({ topicId: uuid.since(10), name: nullableText })),
      allowAutoTopicCreation: bool.since(4).or(true),
      includeClusterAuthorizedOperations: bool.since(8).until(10),
      includeTopicAuthorizedOperations: bool.since(8),
    },
    response: {
      throttleTimeMs: int32.since(3),
      brokers: list({ nodeId: int32, host: text, port: int32, rack: nullableText.since(1) }),
      clusterId: nullableText.since(2),
      controllerId: int32.since(1).or(-1),
      topics: list({
        errorCode: int16,
        name: nullableText.or(''),
        topicId: uuid.since(10),
        isInternal: bool.since(1),
        partitions: list({
          errorCode: int16,
          partitionIndex: int32,
          leaderId: int32,
          leaderEpoch: int32.since(7).or(-1),
          replicaNodes: array(int32),
          isrNodes: array(int32),
          offlineReplicas: array(int32).since(5),
        }),
        topicAuthorizedOperations: int32.since(8).or(-(2 ** 31)),
      }),
      clusterAuthorizedOperations: int32
        .since(8)
        .until(10)
        .or(-(2 ** 31)),
    },
  },
  InitProducerId: {
    key: 22,
    maxVersion: 5,
    firstFlexibleVersion: 2,
    request: {
      transactionalId: nullableText,
      transactionTimeoutMs: int32,
      producerId: int64.since(3).or(-1),
      producerEpoch: int16.since(3).or(-1),
    },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      producerId: int64.or(-1),
      producerEpoch: int16,
    },
  },
  OffsetForLeaderEpoch: {
    key: 23,
    maxVersion: 4,
    firstFlexibleVersion: 4,
    request: {
      replicaId: int32.since(3).or(-2),
      topics: list({
        topic: text,
        partitions: list({
          partition: int32,
          currentLeaderEpoch: int32.since(2).or(-1),
          leaderEpoch: int32,
        }),
      }),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: list({
        topic: text,
        partitions: list({
          errorCode: int16,
          partition: int32,
          leaderEpoch: int32.since(1).or(-1),
          endOffset: int64.or(-1),
        }),
      }),
    },
  },
  ApiVersions: {
    key: 18,
    maxVersion: 4,
    firstFlexibleVersion: 3,
    request: { clientSoftwareName: text.since(3), clientSoftwareVersion: text.since(3) },
    response: {
      errorCode: int16,
      apiKeys: list({ apiKey: int16, minVersion: int16, maxVersion: int16 }),
      throttleTimeMs: int32.since(1),
    },
  },
};
