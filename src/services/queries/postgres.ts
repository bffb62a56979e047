// https://www.postgresql.org/docs/current/protocol-message-formats.html
import { types } from 'node:util';

import type { DatabaseEndpoint } from '../servers/index.ts';
import {
  getBody,
  getMessageType,
  int32,
  measureMessage,
  message,
  readField,
  readRow,
  type BytesReader,
} from '../wire/index.ts';
import { QueryError, type ServerSocket } from './server-socket.ts';
import { createOpenTransactionError, parseExactNumber, parseTimestamp } from './sql-values.ts';

type Parser = (text: string) => unknown;
type Row = Record<string, unknown>;
type Column = readonly [name: string, parse: Parser];

const PROTOCOL_VERSION = 0x3_0000;

/** The OID of each type, the OID of its array type, and its parser. Other types stay text. */
const TYPES: readonly (readonly [number, number, Parser])[] = [
  [16, 1000, (text) => text === 't'],
  [17, 1001, (text) => Buffer.from(text.slice(2), 'hex')],
  [19, 1003, String],
  [20, 1016, parseExactNumber],
  [21, 1005, Number],
  [23, 1007, Number],
  [25, 1009, String],
  [114, 199, JSON.parse],
  [700, 1021, Number],
  [701, 1022, Number],
  [1042, 1014, String],
  [1043, 1015, String],
  [1082, 1182, String],
  [1114, 1115, parseTimestamp],
  [1184, 1185, parseTimestamp],
  [1700, 1231, parseExactNumber],
  [2950, 2951, String],
  [3802, 3807, JSON.parse],
];

/** Returns the rows of the last statement that has a result. */
export async function queryPostgres(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
  text: string,
  parameters: readonly unknown[],
): Promise<Row[]> {
  const request = parameters.length === 0 ? [message('Q', text)] : encodeBound(text, parameters);
  await logInToPostgres(socket, endpoint);
  socket.write(...request);
  return readResult(socket);
}

/** Like {@link queryPostgres}, on a connection that has logged in. */
export function runPostgres(socket: ServerSocket, text: string): Promise<Row[]> {
  socket.write(message('Q', text));
  return readResult(socket);
}

export async function logInToPostgres(
  socket: ServerSocket,
  { password }: DatabaseEndpoint,
): Promise<void> {
  // The startup message has no type byte.
  socket.write(
    message(
      '-',
      int32(PROTOCOL_VERSION),
      'user',
      'postgres',
      'application_name',
      'splitbrain',
      '',
    ).subarray(1),
  );
  if (password != null) socket.write(message('p', password));
  await readResult(socket);
}

function int16(value: number): Buffer {
  return int32(value).subarray(2);
}

/** Parse, Bind, Describe, Execute and Sync, with every value in text format. */
function encodeBound(text: string, parameters: readonly unknown[]): Buffer[] {
  const values = parameters.flatMap((value) => {
    if (value === null) return [int32(-1)];
    const bytes = Buffer.from(formatParameter(value));
    return [int32(bytes.length), bytes];
  });
  return [
    message('P', '', text, int16(0)),
    message('B', '', '', int16(0), int16(parameters.length), ...values, int16(0)),
    message('D', 'P'),
    message('E', '', int32(0)),
    message('S'),
  ];
}

function formatParameter(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(formatElement).join()}}`;
  if (types.isDate(value)) return value.toISOString();
  if (types.isUint8Array(value)) return `\\x${Buffer.from(value).toString('hex')}`;
  return typeof value === 'object' ? JSON.stringify(value) : (value as number).toString();
}

function formatElement(value: unknown): string {
  if (value === undefined) throw new TypeError('an array parameter contains undefined');
  if (value === null) return 'NULL';
  const text = formatParameter(value);
  return Array.isArray(value) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`;
}

async function readResult(socket: ServerSocket): Promise<Row[]> {
  let columns: Column[] = [];
  let rows: Row[] = [];
  for (;;) {
    const one = await socket.read(measureMessage);
    const [type, body] = [getMessageType(one), getBody(one)];
    if (type === 'T') [columns, rows] = [readColumns(body), []];
    else if (type === 'D') rows.push(toRow(readRow(body), columns));
    else if (type === 'E') throw toError(one);
    else if (type === 'G') throw new TypeError('COPY FROM STDIN is not supported: use INSERT');
    else if (type === 'Z') {
      if (body.bytes.toString() !== 'I') throw createOpenTransactionError();
      return rows;
    }
  }
}

function readColumns(body: BytesReader): Column[] {
  // The type follows the name, the table and the column number.
  return Array.from({ length: body.int16() }, () => [
    body.cString(),
    findPostgresParser(body.piece(18).readInt32BE(6)),
  ]);
}

export function findPostgresParser(oid: number): Parser {
  const [, arrayOid, parse = String] =
    TYPES.find(([one, array]) => [one, array].includes(oid)) ?? [];
  return oid === arrayOid ? (text) => parseArray(text, parse) : parse;
}

function parseArray(text: string, parse: Parser): unknown {
  const open: unknown[][] = [[]];
  for (const [token] of text
    .slice(text.indexOf('{'))
    .matchAll(/"(?:[^"\\]|\\.)*"|[{}]|[^{},]+/gs)) {
    const current = open.at(-1)!;
    if (token === '{') open.push([]);
    else if (token === '}') open.at(-2)!.push(open.pop());
    else if (token.startsWith('"'))
      current.push(parse(token.slice(1, -1).replace(/\\(.)/gs, '$1')));
    else current.push(token === 'NULL' ? null : parse(token));
  }
  return open[0]![0];
}

function toRow(values: readonly (Buffer | null)[], columns: readonly Column[]): Row {
  return Object.fromEntries(
    columns.map(([name, parse], at) => [name, values[at] && parse(values[at].toString())]),
  );
}

function toError(one: Buffer): QueryError {
  const [text, hint] = [readField(one, 'M'), readField(one, 'H')];
  return new QueryError(hint === '' ? text : `${text}. ${hint}`, readField(one, 'C'));
}
