import {
  array,
  bool,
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

/** The APIs that administer topics and describe the cluster. */
export const ADMIN_APIS = {
  CreateTopics: {
    key: 19,
    maxVersion: 7,
    firstFlexibleVersion: 5,
    request: {
      topics: list({
        name: text,
        numPartitions: int32,
        replicationFactor: int16,
        assignments: list({ partitionIndex: int32, brokerIds: array(int32) }),
        configs: list({ name: text, value: nullableText }),
      }),
      timeoutMs: int32.or(60_000),
      validateOnly: bool.since(1),
    },
    response: {
      throttleTimeMs: int32.since(2),
      topics: list({
        name: text,
        topicId: uuid.since(7),
        errorCode: int16,
        errorMessage: nullableText.since(1),
        numPartitions: int32.since(5).or(-1),
        replicationFactor: int16.since(5).or(-1),
        configs: nullableArray(
          struct({
            name: text,
            value: nullableText,
            readOnly: bool,
            configSource: int8.or(-1),
            isSensitive: bool,
          }),
        )
          .since(5)
          .or([]),
      }),
    },
  },
  DeleteTopics: {
    key: 20,
    maxVersion: 6,
    firstFlexibleVersion: 4,
    request: {
      topics: list({ name: nullableText, topicId: uuid }).since(6),
      topicNames: array(text).until(5),
      timeoutMs: int32,
    },
    response: {
      throttleTimeMs: int32.since(1),
      responses: list({
        name: nullableText.or(''),
        topicId: uuid.since(6),
        errorCode: int16,
        errorMessage: nullableText.since(5),
      }),
    },
  },
  DeleteRecords: {
    key: 21,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    request: {
      topics: list({ name: text, partitions: list({ partitionIndex: int32, offset: int64 }) }),
      timeoutMs: int32,
    },
    response: {
      throttleTimeMs: int32,
      topics: list({
        name: text,
        partitions: list({ partitionIndex: int32, lowWatermark: int64, errorCode: int16 }),
      }),
    },
  },
  DescribeConfigs: {
    key: 32,
    maxVersion: 4,
    firstFlexibleVersion: 4,
    request: {
      resources: list({
        resourceType: int8,
        resourceName: text,
        configurationKeys: nullableArray(text),
      }),
      includeSynonyms: bool.since(1),
      includeDocumentation: bool.since(3),
    },
    response: {
      throttleTimeMs: int32,
      results: list({
        errorCode: int16,
        errorMessage: nullableText,
        resourceType: int8,
        resourceName: text,
        configs: list({
          name: text,
          value: nullableText,
          readOnly: bool,
          isDefault: bool.until(0),
          configSource: int8.since(1).or(-1),
          isSensitive: bool,
          synonyms: list({ name: text, value: nullableText, source: int8 }).since(1),
          configType: int8.since(3),
          documentation: nullableText.since(3),
        }),
      }),
    },
  },
  AlterConfigs: {
    key: 33,
    maxVersion: 2,
    firstFlexibleVersion: 2,
    request: {
      resources: list({
        resourceType: int8,
        resourceName: text,
        configs: list({ name: text, value: nullableText }),
      }),
      validateOnly: bool,
    },
    response: {
      throttleTimeMs: int32,
      responses: list({
        errorCode: int16,
        errorMessage: nullableText,
        resourceType: int8,
        resourceName: text,
      }),
    },
  },
  CreatePartitions: {
    key: 37,
    maxVersion: 3,
    firstFlexibleVersion: 2,
    request: {
      topics: list({
        name: text,
        count: int32,
        assignments: nullableArray(struct({ brokerIds: array(int32) })),
      }),
      timeoutMs: int32,
      validateOnly: bool,
    },
    response: {
      throttleTimeMs: int32,
      results: list({ name: text, errorCode: int16, errorMessage: nullableText }),
    },
  },
  IncrementalAlterConfigs: {
    key: 44,
    maxVersion: 1,
    firstFlexibleVersion: 1,
    request: {
      resources: list({
        resourceType: int8,
        resourceName: text,
        configs: list({ name: text, configOperation: int8, value: nullableText }),
      }),
      validateOnly: bool,
    },
    response: {
      throttleTimeMs: int32,
      responses: list({
        errorCode: int16,
        errorMessage: nullableText,
        resourceType: int8,
        resourceName: text,
      }),
    },
  },
  ListPartitionReassignments: {
    key: 46,
    maxVersion: 0,
    firstFlexibleVersion: 0,
    request: {
      timeoutMs: int32.or(60_000),
      topics: nullableArray(struct({ name: text, partitionIndexes: array(int32) })),
    },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      errorMessage: nullableText,
      topics: list({
        name: text,
        partitions: list({
          partitionIndex: int32,
          replicas: array(int32),
          addingReplicas: array(int32),
          removingReplicas: array(int32),
        }),
      }),
    },
  },
  DescribeCluster: {
    key: 60,
    maxVersion: 1,
    firstFlexibleVersion: 0,
    request: { includeClusterAuthorizedOperations: bool, endpointType: int8.since(1).or(1) },
    response: {
      throttleTimeMs: int32,
      errorCode: int16,
      errorMessage: nullableText,
      endpointType: int8.since(1).or(1),
      clusterId: text,
      controllerId: int32.or(-1),
      brokers: list({ brokerId: int32, host: text, port: int32, rack: nullableText }),
      clusterAuthorizedOperations: int32.or(-(2 ** 31)),
    },
  },
};
