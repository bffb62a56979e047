import { MAX_VALUE_FIELDS, VALUE_FIELD_PREFIX, type LaneValue } from '../../kit/lane.ts';
import type { KeyValueMachine } from './state-machine.ts';

const MAX_VALUE_LENGTH = 12;

/** Adds the values of a store to the fields of its server's lane, and returns the fields. */
export function addValueFields(
  fields: Record<string, LaneValue>,
  machine: KeyValueMachine,
): Record<string, LaneValue> {
  let count = 0;
  for (const key of machine.keys()) {
    fields[VALUE_FIELD_PREFIX + key] = abbreviate(machine.read(key));
    count += 1;
    if (count === MAX_VALUE_FIELDS) break;
  }
  return fields;
}

/** Keeps the end of a long value, because that is what an append changes. */
function abbreviate(value: unknown): string | number {
  if (typeof value === 'number') return value;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > MAX_VALUE_LENGTH ? `…${text.slice(-MAX_VALUE_LENGTH)}` : text;
}
