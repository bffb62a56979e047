import { getCommandName } from './command.ts';
import { isReadCommand, isWriteCommand } from './commands.ts';
import { notSimulated } from './errors.ts';
import { fromTimestamp } from './oplog.ts';
import { CommandRefused } from './validation.ts';
import { isDocument, isNumber, isSpecial, isTrue, toDocument, typeOf } from './values.ts';
import type { Document } from './values.ts';

export interface WriteConcern {
  readonly w: number | string;
  readonly isJournaled: boolean;
  /** 0 means no limit. */
  readonly timeoutMs: number;
  /** The concern as errors show it. */
  readonly document: Document;
}

export interface ReadConcern {
  readonly level: string;
  readonly afterTime: bigint | null;
  readonly atTime: bigint | null;
}

const MAX_MEMBERS = 50;
const LEVELS = ['local', 'available', 'majority', 'linearizable', 'snapshot'];
const MODES = ['primary', 'primaryPreferred', 'secondary', 'secondaryPreferred', 'nearest'];

export const invalidOptions = (text: string): CommandRefused =>
  new CommandRefused(72, 'InvalidOptions', text);
const failedToParse = (text: string): CommandRefused =>
  new CommandRefused(9, 'FailedToParse', text);

function readFields(body: Document, name: string, known: readonly string[]): Document {
  const fields = body.get(name) ?? new Map();
  if (!isDocument(fields))
    throw new CommandRefused(
      14,
      'TypeMismatch',
      `BSON field '${name}' is the wrong type '${typeOf(fields)}', expected type 'object'`,
    );
  for (const field of fields.keys())
    if (!known.includes(field))
      throw new CommandRefused(
        40_415,
        'IDLUnknownField',
        `BSON field '${name}.${field}' is an unknown field.`,
      );
  return fields;
}

export function parseWriteConcern(body: Document): WriteConcern {
  const fields = readFields(body, 'writeConcern', ['w', 'j', 'wtimeout', 'fsync', 'provenance']);
  // Only an empty concern gets the default of the replica set.
  const given = fields.get('w') ?? (fields.size === 0 ? 'majority' : 1);
  if (isDocument(given)) throw notSimulated('a write concern with tags');
  if (typeof given !== 'string' && !isNumber(given))
    throw failedToParse(`w has to be a number, string, or object; found: ${typeOf(given)}`);
  const w = typeof given === 'string' ? given : Math.trunc(Number(given));
  if (typeof w === 'number' && (w < 0 || w > MAX_MEMBERS))
    throw failedToParse(
      `w has to be a non-negative number and not greater than ${MAX_MEMBERS}; found: ${w}`,
    );
  const [j, fsync] = [isTrue(fields.get('j')), isTrue(fields.get('fsync'))];
  if (j && fsync) throw failedToParse('fsync and j options cannot be used together');
  const timeout = fields.get('wtimeout');
  const timeoutMs = isNumber(timeout) ? Math.max(0, Math.trunc(Number(timeout))) : 0;
  const provenance = fields.size === 0 ? 'implicitDefault' : 'clientSupplied';
  const document = toDocument({
    w,
    ...(fields.has('j') ? { j } : {}),
    wtimeout: timeoutMs,
    provenance,
  });
  return { w, isJournaled: j || fsync || w === 'majority', timeoutMs, document };
}

export function parseReadConcern(body: Document): ReadConcern {
  const fields = readFields(body, 'readConcern', [
    'level',
    'afterClusterTime',
    'atClusterTime',
    'provenance',
  ]);
  const level = (fields.get('level') ?? 'local') as string;
  if (!LEVELS.includes(level))
    throw new CommandRefused(
      2,
      'BadValue',
      `Enumeration value '${level}' for field 'readConcern.level' is not a valid value.`,
    );
  const [afterTime, atTime] = [
    readTime(fields, 'afterClusterTime'),
    readTime(fields, 'atClusterTime'),
  ];
  if (atTime !== null && afterTime !== null)
    throw invalidOptions(
      'Specifying a timestamp for readConcern snapshot in a causally consistent session is not allowed.',
    );
  if (atTime !== null && level !== 'snapshot')
    throw invalidOptions('atClusterTime field can be set only if level is equal to snapshot');
  if (afterTime !== null && (level === 'linearizable' || level === 'available'))
    throw invalidOptions(
      'afterClusterTime field can be set only if level is equal to majority, local, or snapshot',
    );
  if (level !== 'local') checkLevel(body, level);
  return { level, afterTime, atTime };
}

function checkLevel(body: Document, level: string): void {
  const name = getCommandName(body);
  // A cursor keeps the level of the command that opened it.
  if (name === 'getMore' || name === 'killCursors') return;
  if (body.get('autocommit') === false) {
    if (level === 'majority' || level === 'snapshot') return;
    throw invalidOptions(
      "The readConcern level must be either 'local' (default), 'majority' or 'snapshot' in order to run in a transaction",
    );
  }
  const readsDocuments =
    name === 'aggregate' ||
    (isReadCommand(body) && !isWriteCommand(body) && !name.startsWith('list'));
  if (!readsDocuments || (name === 'count' && level === 'snapshot'))
    throw invalidOptions(
      `Command ${name} does not support { readConcern: { level: "${level}", provenance: "clientSupplied" } } :: caused by :: read concern not supported`,
    );
}

function readTime(fields: Document, name: string): bigint | null {
  const time = fields.get(name);
  if (time === undefined) return null;
  if (isSpecial(time, 'timestamp')) return fromTimestamp(time);
  throw new CommandRefused(
    14,
    'TypeMismatch',
    `"${name}" had the wrong type. Expected 17, found ${typeOf(time)}`,
  );
}

/** Drivers choose the member. The server only checks that a secondary may respond. */
export function allowsSecondary(body: Document): boolean {
  const preference = body.get('$readPreference');
  const mode = (isDocument(preference) ? preference.get('mode') : 'primary') as string;
  if (!MODES.includes(mode))
    throw new CommandRefused(
      2,
      'BadValue',
      `Enumeration value '${mode}' for field 'mode' is not a valid value.`,
    );
  return mode !== 'primary';
}
