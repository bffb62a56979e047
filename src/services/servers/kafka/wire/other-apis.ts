/**
 * The other APIs of a real broker, which are rejected by name. They are advertised anyway. Otherwise
 * a client would fail without sending the request, and the run could not report what is missing.
 * Like a broker without a metrics plugin, this one does not advertise the telemetry APIs.
 */
export const OTHER_APIS: Readonly<
  Record<string, { readonly key: number; readonly maxVersion: number }>
> = {
  SaslHandshake: { key: 17, maxVersion: 1 },
  AddPartitionsToTxn: { key: 24, maxVersion: 5 },
  AddOffsetsToTxn: { key: 25, maxVersion: 4 },
  EndTxn: { key: 26, maxVersion: 4 },
  WriteTxnMarkers: { key: 27, maxVersion: 1 },
  TxnOffsetCommit: { key: 28, maxVersion: 4 },
  DescribeAcls: { key: 29, maxVersion: 3 },
  CreateAcls: { key: 30, maxVersion: 3 },
  DeleteAcls: { key: 31, maxVersion: 3 },
  AlterReplicaLogDirs: { key: 34, maxVersion: 2 },
  DescribeLogDirs: { key: 35, maxVersion: 4 },
  SaslAuthenticate: { key: 36, maxVersion: 2 },
  CreateDelegationToken: { key: 38, maxVersion: 3 },
  RenewDelegationToken: { key: 39, maxVersion: 2 },
  ExpireDelegationToken: { key: 40, maxVersion: 2 },
  DescribeDelegationToken: { key: 41, maxVersion: 3 },
  ElectLeaders: { key: 43, maxVersion: 2 },
  AlterPartitionReassignments: { key: 45, maxVersion: 0 },
  DescribeClientQuotas: { key: 48, maxVersion: 1 },
  AlterClientQuotas: { key: 49, maxVersion: 1 },
  DescribeUserScramCredentials: { key: 50, maxVersion: 0 },
  AlterUserScramCredentials: { key: 51, maxVersion: 0 },
  DescribeQuorum: { key: 55, maxVersion: 2 },
  UpdateFeatures: { key: 57, maxVersion: 1 },
  DescribeProducers: { key: 61, maxVersion: 0 },
  UnregisterBroker: { key: 64, maxVersion: 0 },
  DescribeTransactions: { key: 65, maxVersion: 0 },
  ListTransactions: { key: 66, maxVersion: 1 },
  ConsumerGroupHeartbeat: { key: 68, maxVersion: 0 },
  ConsumerGroupDescribe: { key: 69, maxVersion: 0 },
  ListClientMetricsResources: { key: 74, maxVersion: 0 },
  DescribeTopicPartitions: { key: 75, maxVersion: 0 },
};
