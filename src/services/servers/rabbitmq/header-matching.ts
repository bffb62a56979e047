import { isDeepStrictEqual } from 'node:util';
import { AmqpError } from './errors.ts';
import { AmqpReader, AmqpWriter, getScalar, type Table } from './tables.ts';

const MODES = ['all', 'any', 'all-with-x', 'any-with-x'];

/** Encodes the arguments of a binding, so that equal tables give equal strings. */
export function encodeArguments(table: Table): string {
  const sorted = [...table].sort(([one], [other]) => (one < other ? -1 : 1));
  return new AmqpWriter().table(new Map(sorted)).take().toString('latin1');
}

/** Throws if the arguments are not valid for a binding to a headers exchange. */
export function checkMatchMode(encoded: string): void {
  const mode = getMode(decodeArguments(encoded));
  if (!MODES.includes(mode))
    throw new AmqpError(
      'PRECONDITION_FAILED',
      `Invalid x-match field value <<"${mode}">>; expected all, any, all-with-x, or any-with-x`,
    );
}

/** An argument without a value matches any value of that header. */
export function matchesHeaders(encoded: string, headers: Table): boolean {
  const table = decodeArguments(encoded);
  const mode = getMode(table);
  const results = [...table]
    .filter(([name]) => name !== 'x-match' && (mode.endsWith('-with-x') || !name.startsWith('x-')))
    .map(([name, [type, value]]) =>
      type === 'V' ? headers.has(name) : isDeepStrictEqual(headers.get(name)?.[1], value),
    );
  return mode.startsWith('any') ? results.includes(true) : !results.includes(false);
}

function decodeArguments(encoded: string): Table {
  return new AmqpReader(Buffer.from(encoded, 'latin1')).table();
}

function getMode(table: Table): string {
  return String(getScalar(table, 'x-match') ?? 'all');
}
