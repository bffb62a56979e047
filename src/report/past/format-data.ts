import { Kind, type Message, type TraceRow } from '../../sim/index.ts';
import { isMapping } from '../../util/index.ts';
import { summarizeSegment } from '../text/segment-text.ts';
import type { StateChange } from './state-changes.ts';

/** The room for the fields of a message. */
const FIELD_LENGTHS = { type: 0, brief: 45, full: 100 };
const MAX_VALUE_LENGTH = 60;
const MAX_CHANGES = 3;

/** Formats the message of a row with the fields that fit: `Vote(gid=n1.1.2 vote=yes)`. */
export function formatMessage(
  { kind, node, peer, payload }: TraceRow,
  detail: keyof typeof FIELD_LENGTHS,
): string {
  const segment = summarizeSegment(payload);
  if (segment !== null) return segment;
  const { type, ...outer } = payload as Message & Record<string, unknown>;
  // An adapter's message travels in an envelope.
  const fields = isMapping(outer['body']) ? outer['body'] : outer;
  const sender = kind === Kind.DELIVER ? peer : node;
  const all = Object.entries(fields).filter(
    ([name, value]) => value !== type && !(name.endsWith('Id') && value === sender),
  );
  let room = FIELD_LENGTHS[detail];
  const shown = formatFields(all).filter((field) => {
    const fits = field.length <= room;
    if (fits) room -= field.length + 1;
    return fits;
  });
  return shown.length === 0 ? type : `${type}(${shown.join(' ')})`;
}

/** Formats changes as `term: 1 -> 2, +x: 5, -y`, where a sign marks an added or removed value. */
export function formatChanges(changes: readonly StateChange[]): string {
  const format = ({ path, before, after }: StateChange): string => {
    if (after == null) return `-${path.join('.')}`;
    if (before == null) return `+${path.join('.')}: ${formatValue(after)}`;
    return `${path.join('.')}: ${formatValue(before)} -> ${formatValue(after)}`;
  };
  return changes.slice(0, MAX_CHANGES).map(format).join(', ');
}

function formatFields(fields: readonly (readonly [string, unknown])[]): string[] {
  return fields
    .filter(([, value]) => value !== undefined && value !== '')
    .map(([name, value]) => `${name}=${formatValue(value)}`);
}

function formatValue(value: unknown): string {
  const text = Array.isArray(value)
    ? `[${value.map(formatValue).join(', ')}]`
    : isMapping(value)
      ? `{${formatFields(Object.entries(value)).join(' ')}}`
      : String(value).replace(/^([\da-f]{6})[\da-f]{18,}$/, '$1...');
  return text.length <= MAX_VALUE_LENGTH ? text : `${text.slice(0, MAX_VALUE_LENGTH - 3)}...`;
}
