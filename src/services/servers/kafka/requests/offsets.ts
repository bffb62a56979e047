import { ERROR, type ErrorCode } from '../errors.ts';
import { readTimestamps } from '../replication/batches.ts';
import type { Partition } from '../replication/partition.ts';
import type { Handlers } from '../wire/client-connection.ts';
import type { RequestDeps } from './request-deps.ts';

interface Found {
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

/** The timestamps with a special meaning in ListOffsets. */
const [LATEST, EARLIEST, MAX_TIMESTAMP, EARLIEST_LOCAL, LATEST_TIERED] = [-1, -2, -3, -4, -5];
const OFFSET_NOT_AVAILABLE_VERSION = 5;
const NOT_FOUND: Found = { offset: -1, timestamp: -1, leaderEpoch: -1 };

/** Handles the requests that look up or move the offsets of a log. */
export function createOffsetHandlers({ replicas }: RequestDeps): Handlers {
  return {
    ListOffsets: (request, { version, respond, reject }) => {
      const topics = request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, currentLeaderEpoch, timestamp }) => {
          if (version === 0 && timestamp >= 0) reject('version 0 of ListOffsets with a time');
          const partition = replicas.findLeader(name, partitionIndex, currentLeaderEpoch);
          const found =
            typeof partition === 'number' ? partition : findOffset(partition, timestamp, reject);
          if (typeof found !== 'number')
            return { partitionIndex, ...found, oldStyleOffsets: [found.offset] };
          const isTooNew =
            found === ERROR.offsetNotAvailable && version < OFFSET_NOT_AVAILABLE_VERSION;
          return { partitionIndex, errorCode: isTooNew ? ERROR.leaderNotAvailable : found };
        }),
      }));
      respond({ topics });
    },

    OffsetForLeaderEpoch: (request, { respond }) => {
      const topics = request.topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map(({ partition: index, currentLeaderEpoch, leaderEpoch }) => {
          const partition = replicas.findLeader(topic, index, currentLeaderEpoch);
          if (typeof partition === 'number') return { partition: index, errorCode: partition };
          const { log, state } = partition;
          if (leaderEpoch < 0 || leaderEpoch > state.leaderEpoch) return { partition: index };
          if (leaderEpoch < state.leaderEpoch)
            return { partition: index, ...log.findEpochEnd(leaderEpoch) };
          return { partition: index, leaderEpoch, endOffset: log.endOffset };
        }),
      }));
      respond({ topics });
    },

    DeleteRecords: (request, { respond }) => {
      const topics = request.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, offset }) => {
          const partition = replicas.findLeader(name, partitionIndex);
          if (typeof partition === 'number')
            return { partitionIndex, errorCode: partition, lowWatermark: -1 };
          const errorCode = deleteRecords(partition, offset);
          const lowWatermark = errorCode === ERROR.none ? partition.log.startOffset : -1;
          return { partitionIndex, errorCode, lowWatermark };
        }),
      }));
      respond({ topics });
    },
  };
}

function deleteRecords({ log, config }: Partition, requested: number): ErrorCode {
  if (!config.deletes) return ERROR.policyViolation;
  const offset = requested === LATEST ? log.highWatermark : requested;
  if (offset < 0 || offset > log.highWatermark) return ERROR.offsetOutOfRange;
  log.deleteBefore(offset);
  return ERROR.none;
}

/** A new leader names no latest offset until its high watermark has caught up (KIP-207). */
function findOffset(
  partition: Partition,
  timestamp: number,
  reject: (feature: string) => void,
): Found | ErrorCode {
  const { log, state, epochStartOffset } = partition;
  const isLagging = epochStartOffset > log.highWatermark;
  const batches = log.batches.slice(log.indexOf(log.startOffset), log.indexOf(log.highWatermark));
  if (timestamp === LATEST_TIERED) return NOT_FOUND;
  if (timestamp === EARLIEST || timestamp === EARLIEST_LOCAL) {
    const { leaderEpoch } = batches[0] ?? state;
    return { offset: log.startOffset, timestamp: -1, leaderEpoch };
  }
  if (timestamp === LATEST)
    return isLagging
      ? ERROR.offsetNotAvailable
      : { offset: log.highWatermark, timestamp: -1, leaderEpoch: state.leaderEpoch };
  const target =
    timestamp === MAX_TIMESTAMP
      ? batches.reduce((max, { maxTimestamp }) => Math.max(max, maxTimestamp), -1)
      : timestamp;
  for (const batch of batches) {
    if (batch.maxTimestamp < target) continue;
    const records = readTimestamps(batch);
    if (records === null) reject('offsets by time in Snappy, LZ4 or Zstandard batches');
    const found = records?.find((one) => one.timestamp >= target && one.offset >= log.startOffset);
    if (found !== undefined)
      return { offset: found.offset, timestamp: found.timestamp, leaderEpoch: batch.leaderEpoch };
  }
  return isLagging ? ERROR.offsetNotAvailable : NOT_FOUND;
}
