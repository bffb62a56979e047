import { AmqpError, unsupported } from './errors.ts';
import type { QueueSettings } from './queue.ts';
import { getScalar, type Table } from './tables.ts';

const TYPES = new Set([null, 'classic', 'quorum']);
const KNOWN = new Set([
  'x-queue-type',
  'x-message-ttl',
  'x-max-length',
  'x-dead-letter-exchange',
  'x-dead-letter-routing-key',
]);

/** Parses and validates the settings of a queue.declare. */
export function parseQueueSettings(
  name: string,
  is: Readonly<Record<'durable' | 'exclusive' | 'autoDelete', boolean>>,
  table: Table,
): QueueSettings {
  for (const field of table.keys())
    if (!KNOWN.has(field)) throw unsupported(`queues with ${field}`);
  const type = readText(table, 'x-queue-type');
  if (type === 'stream') throw unsupported('stream queues');
  if (!TYPES.has(type))
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `invalid arg 'x-queue-type' for queue '${name}' in vhost '/': ${type}`,
    );
  const isQuorum = type === 'quorum';
  if (isQuorum && !is.durable)
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `invalid property 'non-durable' for queue '${name}' in vhost '/'`,
    );
  return {
    name,
    isDurable: is.durable,
    isExclusive: is.exclusive,
    isAutoDelete: is.autoDelete,
    ttlMs: readCount(table, 'x-message-ttl', name),
    maxLength: readCount(table, 'x-max-length', name),
    deadLetterExchange: readText(table, 'x-dead-letter-exchange'),
    deadLetterKey: readText(table, 'x-dead-letter-routing-key'),
    isQuorum,
  };
}

function readText(table: Table, field: string): string | null {
  const value = getScalar(table, field);
  return value === null ? null : Buffer.from(String(value), 'latin1').toString('utf8');
}

function readCount(table: Table, field: string, queue: string): number | null {
  const value = getScalar(table, field);
  if (value === null || (Number.isInteger(value) && Number(value) >= 0))
    return value as number | null;
  throw new AmqpError(
    'PRECONDITION_FAILED',
    `invalid arg '${field}' for queue '${queue}' in vhost '/': ${String(value)}`,
  );
}
