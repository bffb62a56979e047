import type { Message } from './messages.ts';
import { readProperties, writeProperties } from './properties.ts';
import { readKeys } from './published-messages.ts';
import type { DeathReason } from './queue.ts';
import type { QueueSettings } from './queue-settings.ts';
import { getScalar, toTable, type Table, type Value } from './tables.ts';

/**
 * Builds the message for the dead-letter exchange. Its `x-death` header lists the most recent event
 * first.
 */
export function toDeadLetter(
  message: Message,
  { name, deadLetterExchange, deadLetterKey }: QueueSettings,
  reason: DeathReason,
  nowMs: number,
): Message {
  const { expiration, ...properties } = readProperties(message.properties);
  const headers = new Map(properties.headers);
  const earlier = readDeaths(headers);
  const isThis = (death: Table): boolean =>
    getScalar(death, 'queue') === name && getScalar(death, 'reason') === reason;
  const count = Number(getScalar(earlier.find(isThis) ?? new Map(), 'count') ?? 0) + 1;
  const keys = [message.key, ...readKeys(headers, 'CC')];
  if (deadLetterKey !== null) headers.delete('CC');
  const death = new Map<string, Value>([
    ['count', ['l', count]],
    ...toTable({ reason, queue: name }),
    ['time', ['T', Math.floor(nowMs / 1_000)]],
    ...toTable({ exchange: message.exchange }),
    ['routing-keys', ['A', keys.map((key): Value => ['S', Buffer.from(key).toString('latin1')])]],
    ...(expiration === undefined ? [] : toTable({ 'original-expiration': expiration })),
  ]);
  const deaths = [death, ...earlier.filter((one) => !isThis(one))];
  headers.set('x-death', ['A', deaths.map((one): Value => ['F', one])]);
  if (earlier.length === 0)
    for (const [field, value] of toTable({
      'x-first-death-exchange': message.exchange,
      'x-first-death-queue': name,
      'x-first-death-reason': reason,
    }))
      headers.set(field, value);
  return {
    ...message,
    exchange: deadLetterExchange!,
    key: deadLetterKey ?? message.key,
    copyKeys: deadLetterKey === null ? message.copyKeys : [],
    properties: writeProperties({ ...properties, headers }),
    ttlMs: null,
  };
}

/**
 * Detects a dead-letter cycle: the message returns to a queue that dead-lettered it, with no
 * rejection in between.
 */
export function isDeadLetterCycle(message: Message, queue: string): boolean {
  const deaths = readDeaths(readProperties(message.properties).headers ?? new Map());
  const at = deaths.findIndex((death) => getScalar(death, 'queue') === queue);
  const since = deaths.slice(0, at + 1);
  return at !== -1 && since.every((death) => getScalar(death, 'reason') !== 'rejected');
}

function readDeaths(headers: Table): readonly Table[] {
  const [type, deaths] = headers.get('x-death') ?? ['A', []];
  if (type !== 'A') return [];
  return (deaths as readonly Value[]).flatMap(([kind, death]) =>
    kind === 'F' ? [death as Table] : [],
  );
}
