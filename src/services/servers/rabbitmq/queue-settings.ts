import { AmqpError, unsupported } from './errors.ts';
import { getScalar, type Table } from './tables.ts';

const OVERFLOWS = ['drop-head', 'reject-publish', 'reject-publish-dlx'] as const;

export interface QueueSettings {
  readonly name: string;
  readonly isDurable: boolean;
  readonly isExclusive: boolean;
  readonly isAutoDelete: boolean;
  /** TTL of every message in ms. */
  readonly ttlMs: number | null;
  /** The queue is deleted after it has been unused for this long. */
  readonly expiresMs: number | null;
  readonly maxLength: number | null;
  readonly maxBytes: number | null;
  readonly overflow: (typeof OVERFLOWS)[number] | null;
  readonly maxPriority: number | null;
  readonly deliveryLimit: number | null;
  readonly consumerTimeoutMs: number | null;
  readonly hasSingleActiveConsumer: boolean | null;
  readonly deadLetterExchange: string | null;
  readonly deadLetterKey: string | null;
  readonly isQuorum: boolean;
}

/** Maps settings to the arguments that they come from. */
export const QUEUE_ARGUMENTS = {
  ttlMs: 'x-message-ttl',
  expiresMs: 'x-expires',
  maxLength: 'x-max-length',
  maxBytes: 'x-max-length-bytes',
  overflow: 'x-overflow',
  maxPriority: 'x-max-priority',
  deliveryLimit: 'x-delivery-limit',
  consumerTimeoutMs: 'x-consumer-timeout',
  hasSingleActiveConsumer: 'x-single-active-consumer',
  deadLetterExchange: 'x-dead-letter-exchange',
  deadLetterKey: 'x-dead-letter-routing-key',
  isQuorum: 'x-queue-type',
} as const;

const KNOWN = new Set<string>([
  ...Object.values(QUEUE_ARGUMENTS),
  // These choose where a queue is stored, which a client of a single server cannot observe.
  'x-queue-mode',
  'x-queue-version',
  'x-queue-master-locator',
  'x-queue-leader-locator',
  'x-quorum-initial-group-size',
]);
const REFUSED_BY_TYPE = {
  classic: ['x-delivery-limit', 'x-quorum-initial-group-size'],
  quorum: ['x-max-priority', 'x-queue-mode', 'x-queue-version', 'x-queue-master-locator'],
};
const MAX_PRIORITY = 255;

/** Parses and validates the settings of a queue.declare. */
export function parseQueueSettings(
  name: string,
  is: Readonly<Record<'durable' | 'exclusive' | 'autoDelete', boolean>>,
  table: Table,
): QueueSettings {
  // RabbitMQ and its plugins give a meaning only to names that start with `x-`.
  for (const field of table.keys())
    if (field.startsWith('x-') && !KNOWN.has(field)) throw unsupported(`queues with ${field}`);
  const type = readText(table, 'x-queue-type') ?? 'classic';
  if (type === 'stream') throw unsupported('stream queues');
  if (type !== 'classic' && type !== 'quorum') throw invalid(name, 'x-queue-type', `: ${type}`);
  const refused = REFUSED_BY_TYPE[type].find((field) => table.has(field));
  if (refused !== undefined) throw invalid(name, refused, ` of queue type rabbit_${type}_queue`);
  if (type === 'quorum') checkQuorumFlags(name, is);
  const settings: QueueSettings = {
    name,
    isDurable: is.durable,
    isExclusive: is.exclusive,
    isAutoDelete: is.autoDelete,
    ttlMs: readCount(table, 'x-message-ttl', name),
    expiresMs: readCount(table, 'x-expires', name),
    maxLength: readCount(table, 'x-max-length', name),
    maxBytes: readCount(table, 'x-max-length-bytes', name),
    overflow: readText(table, 'x-overflow') as QueueSettings['overflow'],
    maxPriority: readCount(table, 'x-max-priority', name),
    deliveryLimit: readCount(table, 'x-delivery-limit', name),
    consumerTimeoutMs: readCount(table, 'x-consumer-timeout', name),
    hasSingleActiveConsumer: table.has('x-single-active-consumer')
      ? getScalar(table, 'x-single-active-consumer') === true
      : null,
    deadLetterExchange: readText(table, 'x-dead-letter-exchange'),
    deadLetterKey: readText(table, 'x-dead-letter-routing-key'),
    isQuorum: type === 'quorum',
  };
  checkValues(settings);
  return settings;
}

function checkQuorumFlags(
  name: string,
  { autoDelete, exclusive, durable }: Parameters<typeof parseQueueSettings>[1],
): void {
  const flags = {
    'auto-delete': autoDelete,
    'exclusive-owner': exclusive,
    'non-durable': !durable,
  };
  for (const [flag, isSet] of Object.entries(flags))
    if (isSet)
      throw new AmqpError(
        'PRECONDITION_FAILED',
        `invalid property '${flag}' for queue '${name}' in vhost '/'`,
      );
}

function checkValues(settings: QueueSettings): void {
  const { name, overflow, maxPriority } = settings;
  if (settings.expiresMs === 0) throw invalid(name, 'x-expires', ': {value_zero,0}');
  if (overflow !== null && !OVERFLOWS.includes(overflow))
    throw invalid(name, 'x-overflow', ': invalid_overflow');
  if (maxPriority !== null && maxPriority > MAX_PRIORITY)
    throw invalid(name, 'x-max-priority', `: {max_value_exceeded,${maxPriority}}`);
  if (settings.deadLetterKey !== null && settings.deadLetterExchange === null)
    throw invalid(name, 'x-dead-letter-routing-key', ': routing_key_but_no_dlx_defined');
}

export function readText(table: Table, field: string): string | null {
  const value = getScalar(table, field);
  return value === null ? null : Buffer.from(String(value), 'latin1').toString('utf8');
}

function readCount(table: Table, field: string, queue: string): number | null {
  const value = getScalar(table, field);
  if (value === null) return null;
  if (typeof value !== 'number') {
    const type = { S: 'longstr', t: 'bool', f: 'float' }[table.get(field)![0]] ?? 'double';
    throw invalid(queue, field, `: "expected integer, got ${type}"`);
  }
  if (value < 0) throw invalid(queue, field, `: {value_negative,${value}}`);
  return value;
}

function invalid(queue: string, field: string, detail: string): AmqpError {
  const text = `invalid arg '${field}' for queue '${queue}' in vhost '/'${detail}`;
  return new AmqpError('PRECONDITION_FAILED', text);
}
