// The names, defaults and limits are those of LogConfig in Kafka 3.9.

import type { BrokerSettings } from './broker-context.ts';
import type { TopicOverrides } from './controller/metadata.ts';

/** The settings of a topic that affect the simulated broker. */
export interface TopicConfig {
  readonly minInSyncReplicas: number;
  readonly allowsUncleanElection: boolean;
  readonly maxMessageBytes: number;
  /** The log is synced whenever it has this many unsynced records. */
  readonly flushMessages: number;
  readonly usesAppendTime: boolean;
  readonly isCompacted: boolean;
  /** Whether `cleanup.policy` includes `delete`. */
  readonly deletes: boolean;
  /** -1 means no limit, as does `retentionBytes`. */
  readonly retentionMs: number;
  readonly retentionBytes: number;
  readonly segmentMs: number;
  readonly segmentBytes: number;
}

interface Setting {
  readonly initial: string | ((settings: BrokerSettings) => string | number | boolean);
  readonly isValid: (value: string) => boolean;
  /** True if only the default value is simulated. */
  readonly isFixed?: true;
}

const MAX_LONG = '9223372036854775807';
const WEEK_MS = '604800000';

const atLeast = (min: number) => (value: string) => /^[+-]?\d+$/.test(value) && +value >= min;
const matches = (pattern: RegExp) => (value: string) => pattern.test(value);
const isInteger = atLeast(-Infinity);
const isBoolean = matches(/^(?:true|false)$/i);
const fixed = (initial: string, isValid: Setting['isValid'] = () => true): Setting => ({
  initial,
  isValid,
  isFixed: true,
});

const SETTINGS: ReadonlyMap<string, Setting> = new Map<string, Setting>([
  ['min.insync.replicas', { initial: (s) => s.minInSyncReplicas, isValid: atLeast(1) }],
  [
    'unclean.leader.election.enable',
    { initial: (s) => s.uncleanLeaderElection, isValid: isBoolean },
  ],
  ['max.message.bytes', { initial: (s) => s.maxMessageBytes, isValid: atLeast(0) }],
  ['flush.messages', { initial: (s) => (s.flushesAlways ? 1 : MAX_LONG), isValid: atLeast(1) }],
  [
    'message.timestamp.type',
    { initial: 'CreateTime', isValid: matches(/^(?:CreateTime|LogAppendTime)$/) },
  ],
  [
    'cleanup.policy',
    { initial: 'delete', isValid: matches(/^(?:compact|delete)(?:\s*,\s*(?:compact|delete))*$/) },
  ],
  ['retention.ms', { initial: WEEK_MS, isValid: atLeast(-1) }],
  ['retention.bytes', { initial: '-1', isValid: isInteger }],
  ['segment.ms', { initial: WEEK_MS, isValid: atLeast(1) }],
  ['segment.bytes', { initial: '1073741824', isValid: atLeast(14) }],
  ['max.compaction.lag.ms', { initial: MAX_LONG, isValid: atLeast(1) }],
  // These tune compaction, which is rejected when it would begin.
  ['delete.retention.ms', { initial: '86400000', isValid: atLeast(0) }],
  ['min.compaction.lag.ms', { initial: '0', isValid: atLeast(0) }],
  [
    'min.cleanable.dirty.ratio',
    { initial: '0.5', isValid: (value) => value !== '' && +value >= 0 && +value <= 1 },
  ],
  // Clients cannot observe these.
  ['file.delete.delay.ms', { initial: '60000', isValid: atLeast(0) }],
  ['index.interval.bytes', { initial: '4096', isValid: atLeast(0) }],
  ['preallocate', { initial: 'false', isValid: isBoolean }],
  [
    'compression.type',
    fixed('producer', matches(/^(?:producer|uncompressed|gzip|snappy|lz4|zstd)$/)),
  ],
  ['compression.gzip.level', fixed('-1', isInteger)],
  ['compression.lz4.level', fixed('9', isInteger)],
  ['compression.zstd.level', fixed('3', isInteger)],
  ['flush.ms', fixed(MAX_LONG, atLeast(0))],
  ['follower.replication.throttled.replicas', fixed('')],
  ['leader.replication.throttled.replicas', fixed('')],
  ['local.retention.bytes', fixed('-2', atLeast(-2))],
  ['local.retention.ms', fixed('-2', atLeast(-2))],
  ['message.downconversion.enable', fixed('true', isBoolean)],
  ['message.format.version', fixed('3.0-IV1')],
  ['message.timestamp.after.max.ms', fixed(MAX_LONG, atLeast(0))],
  ['message.timestamp.before.max.ms', fixed(MAX_LONG, atLeast(0))],
  ['message.timestamp.difference.max.ms', fixed(MAX_LONG, atLeast(0))],
  ['remote.log.copy.disable', fixed('false', isBoolean)],
  ['remote.log.delete.on.disable', fixed('false', isBoolean)],
  ['remote.storage.enable', fixed('false', isBoolean)],
  ['segment.index.bytes', fixed('10485760', atLeast(4))],
  ['segment.jitter.ms', fixed('0', atLeast(0))],
]);

export const TOPIC_SETTING_NAMES: readonly string[] = [...SETTINGS.keys()].sort((a, b) =>
  a < b ? -1 : 1,
);

/** Returns the value of a known setting for a topic that does not override it. */
export function getDefault(name: string, settings: BrokerSettings): string {
  const { initial } = SETTINGS.get(name)!;
  return typeof initial === 'string' ? initial : String(initial(settings));
}

/** Returns the message with which a real broker refuses this value, or null. */
export function findSettingError(name: string, value: string | null): string | null {
  const setting = SETTINGS.get(name);
  if (setting === undefined) return `Unknown topic config name: ${name}`;
  if (value === null) return `Null value not supported for topic configs: ${name}`;
  return setting.isValid(value.trim()) ? null : `Invalid value ${value} for configuration ${name}`;
}

/** Whether the simulated broker behaves like the real one with this valid setting. */
export function isSimulated(name: string, value: string): boolean {
  const { isFixed, initial } = SETTINGS.get(name)!;
  return isFixed !== true || value.trim() === initial;
}

export function resolveTopicConfig(
  overrides: TopicOverrides,
  settings: BrokerSettings,
): TopicConfig {
  const get = (name: string): string => overrides[name]?.trim() ?? getDefault(name, settings);
  const isCompacted = get('cleanup.policy').includes('compact');
  return {
    minInSyncReplicas: Number(get('min.insync.replicas')),
    allowsUncleanElection: get('unclean.leader.election.enable').toLowerCase() === 'true',
    maxMessageBytes: Number(get('max.message.bytes')),
    flushMessages: Number(get('flush.messages')),
    usesAppendTime: get('message.timestamp.type') === 'LogAppendTime',
    isCompacted,
    deletes: get('cleanup.policy').includes('delete'),
    retentionMs: Number(get('retention.ms')),
    retentionBytes: Number(get('retention.bytes')),
    segmentMs: Math.min(
      Number(get('segment.ms')),
      isCompacted ? Number(get('max.compaction.lag.ms')) : Infinity,
    ),
    segmentBytes: Number(get('segment.bytes')),
  };
}
