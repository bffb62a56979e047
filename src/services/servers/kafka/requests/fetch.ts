import { MS } from '../broker-context.ts';
import { OFFSETS_TOPIC } from '../controller/metadata.ts';
import { ERROR, type ErrorCode } from '../errors.ts';
import { readCommitted } from '../replication/batches.ts';
import type { Partition } from '../replication/partition.ts';
import type { KafkaRequest, KafkaResponse } from '../wire/apis.ts';
import type { Handlers } from '../wire/client-connection.ts';
import type { RequestDeps } from './request-deps.ts';

type Fetch = KafkaRequest<'Fetch'>;
type FetchedPartition = Fetch['topics'][number]['partitions'][number];

/** From this version, followers also serve consumers (KIP-392). */
const FOLLOWER_VERSION = 11;
const TOPIC_ID_VERSION = 13;
/** `fetch.max.bytes` */
const MAX_FETCH_BYTES = 57_671_680;

/** Handles the fetches of consumers. The broker declines every fetch session, as KIP-227 allows. */
export function createFetchHandlers(deps: RequestDeps): Handlers {
  /** Each waiting fetch responds if it has enough data by now. */
  const waiting = new Set<() => void>();
  deps.replicas.onProgress = () => {
    for (const retry of [...waiting]) if (waiting.has(retry)) retry();
  };
  return {
    Fetch: (request, { version, respond, reject }) => {
      if (request.sessionEpoch > 0) {
        respond({ errorCode: ERROR.fetchSessionIdNotFound });
        return;
      }
      if (request.topics.some((topic) => getName(deps, topic, version) === OFFSETS_TOPIC))
        reject(`a consumer of ${OFFSETS_TOPIC}`);
      const first = read(deps, request, version);
      if (first.isReady || request.maxWaitMs <= 0) {
        respond(first.response);
        return;
      }
      const retry = (isLate = false): void => {
        const { isReady, response } = read(deps, request, version);
        if (!isReady && !isLate) return;
        waiting.delete(retry);
        timeout.cancel();
        respond(response);
      };
      const timeout = deps.context.scheduler.after('fetch', request.maxWaitMs * MS, () => {
        retry(true);
      });
      waiting.add(retry);
    },
  };
}

function getName(
  { controller }: RequestDeps,
  { topic, topicId }: Fetch['topics'][number],
  version: number,
): string | undefined {
  if (version < TOPIC_ID_VERSION) return topic;
  return controller.metadata.topics.find(({ id }) => id === topicId)?.name;
}

/** The response is ready if it has `minBytes` or an error. Only its first batch may be oversized. */
function read(
  deps: RequestDeps,
  { topics, minBytes, maxBytes }: Fetch,
  version: number,
): { readonly isReady: boolean; readonly response: KafkaResponse<'Fetch'> } {
  let size = 0;
  let isReady = topics.length === 0;
  const responses = topics.map((topic) => ({
    topic: topic.topic,
    topicId: topic.topicId,
    partitions: topic.partitions.map((fetched) => {
      const partitionIndex = fetched.partition;
      const partition = findReadable(deps, getName(deps, topic, version), fetched, version);
      if (typeof partition === 'number') {
        isReady = true;
        return { partitionIndex, errorCode: partition, highWatermark: -1, records: '' };
      }
      const { log } = partition;
      const limit = Math.min(fetched.partitionMaxBytes, Math.min(maxBytes, MAX_FETCH_BYTES) - size);
      const records = readCommitted(log, fetched.fetchOffset, limit, size === 0);
      size += records.length;
      return {
        partitionIndex,
        highWatermark: log.highWatermark,
        lastStableOffset: log.highWatermark,
        logStartOffset: log.startOffset,
        records,
      };
    }),
  }));
  return { isReady: isReady || size >= minBytes, response: { responses } };
}

/** An offset between the high watermark and the end of the log is valid, and yields no records. */
function findReadable(
  { replicas }: RequestDeps,
  name: string | undefined,
  { partition: index, currentLeaderEpoch, fetchOffset }: FetchedPartition,
  version: number,
): Partition | ErrorCode {
  if (name === undefined) return ERROR.unknownTopicId;
  const partition = replicas.find(name, index);
  if (typeof partition === 'number') return partition;
  const errorCode = partition.checkEpoch(currentLeaderEpoch);
  if (errorCode !== ERROR.none) return errorCode;
  if (!partition.isLeader && version < FOLLOWER_VERSION) return ERROR.notLeaderOrFollower;
  const { startOffset, endOffset } = partition.log;
  return fetchOffset < startOffset || fetchOffset > endOffset ? ERROR.offsetOutOfRange : partition;
}
