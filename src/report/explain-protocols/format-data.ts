import { Kind, type Message, type TraceRow } from '../../sim/index.ts';
import { isMapping, omit } from '../../util/index.ts';
import type { StateChange } from './state-changes.ts';
import { NODE_FIELDS, toNodeNames } from '../text/node-fields.ts';

/** The room for the fields of a message. `whole` shows all of them or none. */
const FIELD_LENGTHS = { type: 0, whole: 50, brief: 45, full: 110 };
const MAX_VALUE_LENGTH = 70;
const MAX_CHANGES = 3;

type Fields = Readonly<Record<string, unknown>>;

export interface ValueFormat {
  /** The names for {@link NODE_FIELDS}. In a user's message, a number may mean anything. */
  readonly names?: readonly string[] | undefined;
  readonly maxLength?: number;
}

export type Detail = keyof typeof FIELD_LENGTHS;

/** Returns the fields of a message. Those of an adapter travel in an envelope. */
export function getFields(message: unknown): Fields {
  if (!isMapping(message)) return {};
  const { body, attempt } = message;
  if (!isMapping(body)) return message;
  if (attempt === undefined) return body;
  // The suite checks the position in the log itself.
  if (!('f' in body)) return omit(body, 'place', 'isByAdapter');
  // The type of a request to a participant names the call, which leaves only its branch.
  if (body['f'] === 'participant') return getFields(getFields(body['value'])['branch']);
  return body['value'] === null ? omit(body, 'value') : body;
}

/** A field such as `$raft` holds an encoded message. A bare buffer has nothing else to show. */
const isOpaque = (name: string): boolean => name.startsWith('$') && name !== '$bytes';

/** Formats the message of a row with the fields that fit: `Vote(gid=n1.1.2 vote=yes)`. */
export function formatMessage(
  { kind, node, peer, payload }: TraceRow,
  detail: Detail,
  format: ValueFormat,
): string {
  const { type } = payload as Message;
  const sender = kind === Kind.DELIVER ? peer : node;
  const all = Object.entries(getFields(payload)).filter(
    ([name, value]) =>
      !isOpaque(name) && value !== type && !(name.endsWith('Id') && value === sender),
  );
  let room = FIELD_LENGTHS[detail];
  const fields = formatFields(all, format);
  // In a user's message, a long list must not displace the numbers that follow it.
  const isCrowded = format.names === undefined && fields.join(' ').length > room;
  const shown = (isCrowded ? formatFields(all.map(countItems), format) : fields).filter((field) => {
    const fits = field.length <= room;
    if (fits) room -= field.length + 1;
    return fits;
  });
  if (shown.length === 0 || (detail === 'whole' && shown.length < fields.length)) return type;
  return `${type}(${shown.join(' ')}${shown.length < fields.length ? ' ...' : ''})`;
}

function countItems([name, value]: readonly [string, unknown]): [string, unknown] {
  const isLong = Array.isArray(value) && value.some((item) => typeof item === 'object');
  return [name, isLong ? `[${value.length} ${value.length === 1 ? 'item' : 'items'}]` : value];
}

/** Formats changes as `term: 1 -> 2, +x: 5, -y`, where a sign marks an added or removed value. */
export function formatChanges(changes: readonly StateChange[]): string {
  const format = ({ path, before, after }: StateChange): string => {
    if (after == null) return `-${path.join('.')}`;
    if (before == null || before === '') return `+${path.join('.')}: ${formatValue(after)}`;
    return `${path.join('.')}: ${formatValue(before)} -> ${formatValue(after)}`;
  };
  return changes.slice(0, MAX_CHANGES).map(format).join(', ');
}

function formatFields(
  fields: readonly (readonly [string, unknown])[],
  format: ValueFormat,
): string[] {
  return fields
    .filter(([, value]) => value !== undefined && value !== '')
    .map(
      ([name, value]) =>
        `${name}=${formatValue(NODE_FIELDS.has(name) ? toNodeNames(value, format.names) : value, format)}`,
    );
}

export function formatValue(value: unknown, format: ValueFormat = {}): string {
  const { maxLength = MAX_VALUE_LENGTH } = format;
  if (!Array.isArray(value))
    return shorten(
      isMapping(value)
        ? `{${formatFields(Object.entries(value), format).join(' ')}}`
        : String(value),
      maxLength,
    );
  let room = maxLength;
  const items = value
    .map((item) => formatValue(item, format))
    .filter((item, index) => (room -= item.length + 2) >= 0 || index === 0);
  const rest = items.length < value.length ? [`+${value.length - items.length} more`] : [];
  return `[${[...items, ...rest].join(', ')}]`;
}

/** Also cuts random ids down to their start, which is enough to tell them apart. */
export function shorten(text: string, maxLength: number): string {
  const line = text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(
      /\b(?:([\da-f]{6})[\da-f]{18,}|(0\.\d{4})\d{8,}|([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12})\b/g,
      '$1$2$3...',
    );
  return line.length <= maxLength ? line : `${line.slice(0, maxLength - 3)}...`;
}
