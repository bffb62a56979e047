import { AmqpError } from './errors.ts';
import type { Message, QueuedMessage } from './messages.ts';
import { readProperties, writeProperties } from './properties.ts';
import type { Table, Value } from './tables.ts';

/** RabbitMQ's `max_message_size`. */
const MAX_MESSAGE_BYTES = 134_217_728;
const PERSISTENT = 2;

export function checkMessageSize(bytes: number): void {
  if (bytes > MAX_MESSAGE_BYTES)
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `message size ${bytes} is larger than configured max size ${MAX_MESSAGE_BYTES}`,
    );
}

/** Validates the properties of a message that `userName` published, and removes its BCC header. */
export function parseMessage(
  { exchange, key, properties, body }: Pick<Message, 'exchange' | 'key' | 'properties' | 'body'>,
  userName: string,
): Message {
  const parsed = readProperties(properties);
  const { deliveryMode, expiration, priority = 0, userId = userName } = parsed;
  if (userId !== userName)
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `user_id property set to '${userId}' but authenticated user was '${userName}'`,
    );
  if (expiration !== undefined && !/^\d+$/.test(expiration))
    throw new AmqpError('PRECONDITION_FAILED', `invalid expiration '${expiration}': no_integer`);
  const headers = new Map(parsed.headers);
  const copyKeys = [...readKeys(headers, 'CC'), ...readKeys(headers, 'BCC')];
  return {
    exchange,
    key,
    copyKeys,
    properties: headers.delete('BCC') ? writeProperties({ ...parsed, headers }) : properties,
    body,
    isPersistent: deliveryMode === PERSISTENT,
    ttlMs: expiration === undefined ? null : Number(expiration),
    priority,
  };
}

/** Returns the routing keys that a header lists. */
export function readKeys(headers: Table, name: 'CC' | 'BCC'): readonly string[] {
  const [type, keys] = headers.get(name) ?? ['A', []];
  if (type !== 'A')
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `invalid message: {unacceptable_type_in_header,"${name}",${type === 'S' ? 'longstr' : type}}`,
    );
  return (keys as readonly Value[]).flatMap(([keyType, key]) =>
    keyType === 'S' ? [Buffer.from(key as string, 'latin1').toString()] : [],
  );
}

/** Adds the header with which quorum queues count earlier deliveries. */
export function addDeliveryCount({ message, deliveries }: QueuedMessage): Message {
  const properties = readProperties(message.properties);
  const headers = new Map(properties.headers).set('x-delivery-count', ['l', deliveries - 1]);
  return { ...message, properties: writeProperties({ ...properties, headers }) };
}
