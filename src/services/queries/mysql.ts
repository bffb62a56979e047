// https://mariadb.com/kb/en/clientserver-protocol/
import { types } from 'node:util';

import {
  buildLoginPacket,
  CAPABILITIES,
  COMMANDS,
  getStatus,
  IN_TRANSACTION,
  isError,
  measurePacket,
  packet,
  parseError,
  parseResults,
  readSized,
  ResponseReader,
  type Column,
  type DatabaseEndpoint,
} from '../servers/index.ts';
import { QueryError, type ServerSocket } from './server-socket.ts';
import { createOpenTransactionError, parseExactNumber, parseTimestamp } from './sql-values.ts';

type Row = Record<string, unknown>;

const CHARSETS = { utf8mb4: 45, binary: 63 } as const;
/** The numbers of the column types. */
const TYPES = {
  exact: [0, 1, 2, 3, 8, 9, 13, 246],
  float: [4, 5],
  timestamp: [7, 12],
  dayOrTime: [10, 11],
};

/** Returns the rows of the last statement that has a result. */
export async function queryMysql(
  socket: ServerSocket,
  endpoint: DatabaseEndpoint,
  text: string,
  parameters: readonly unknown[],
): Promise<Row[]> {
  // The server finds the placeholders, so a `?` in a string or a comment is not one.
  const statement =
    parameters.length === 0
      ? text
      : `execute immediate ${formatLiteral(text)} using ${parameters.map(formatLiteral).join(', ')}`;
  await logInToMysql(socket, endpoint);
  return (await runMysql(socket, statement)).at(-1) ?? [];
}

export async function logInToMysql(
  socket: ServerSocket,
  { database }: DatabaseEndpoint,
): Promise<void> {
  const capabilities = CAPABILITIES.multiStatements | CAPABILITIES.multiResults;
  await readPacket(socket);
  socket.write(
    buildLoginPacket({ capabilities, charset: CHARSETS.utf8mb4, database: database ?? null }),
  );
  await readPacket(socket);
}

/** Returns the rows of each statement that has a result. */
export async function runMysql(socket: ServerSocket, statement: string): Promise<Row[][]> {
  socket.write(packet(0, Buffer.from([COMMANDS.query]), Buffer.from(statement)));
  const reader = new ResponseReader(COMMANDS.query);
  const packets: Buffer[] = [];
  do packets.push(await readPacket(socket));
  while (!reader.isLast(packets.at(-1)!));
  if ((getStatus(packets.at(-1)!) & IN_TRANSACTION) !== 0) throw createOpenTransactionError();
  return parseResults(packets)
    .filter((one) => one.columns)
    .map(({ columns, rows }) =>
      rows.map((row) =>
        Object.fromEntries(
          columns!.map((column) => [column.name, parseValue(column, readSized(row))]),
        ),
      ),
    );
}

export function formatLiteral(value: unknown): string {
  if (typeof value === 'string') return `'${value.replace(/['\\]/g, '$&$&')}'`;
  if (Array.isArray(value))
    throw new TypeError('MySQL has no array parameters: write one `?` for each value');
  if (types.isDate(value)) return formatLiteral(value.toISOString().replace('T', ' ').slice(0, -1));
  if (types.isUint8Array(value)) return `x'${Buffer.from(value).toString('hex')}'`;
  if (value === null) return 'null';
  return typeof value === 'object'
    ? formatLiteral(JSON.stringify(value))
    : (value as number).toString();
}

async function readPacket(socket: ServerSocket): Promise<Buffer> {
  const one = await socket.read(measurePacket);
  if (!isError(one)) return one;
  const { message, state } = parseError(one);
  throw new QueryError(message, state);
}

function parseValue({ type, charset }: Column, bytes: Buffer | null): unknown {
  if (bytes === null) return null;
  if (TYPES.exact.includes(type)) return parseExactNumber(bytes.toString());
  if (TYPES.float.includes(type)) return Number(bytes.toString());
  if (TYPES.timestamp.includes(type)) return parseTimestamp(bytes.toString());
  const isBinary = charset === CHARSETS.binary && !TYPES.dayOrTime.includes(type);
  return isBinary ? Buffer.from(bytes) : bytes.toString();
}
