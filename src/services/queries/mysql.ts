// https://mariadb.com/kb/en/clientserver-protocol/
import { types } from 'node:util';

import type { DatabaseEndpoint } from '../servers/endpoints.ts';
import { buildLoginPacket } from '../servers/mysql/login.ts';
import { CAPABILITIES, COMMANDS, packet, readLengthEncoded } from '../servers/mysql/packets.ts';
import { QueryError, type ServerSocket } from './server-socket.ts';
import { createOpenTransactionError, parseExactNumber, parseTimestamp } from './sql-values.ts';

type Row = Record<string, unknown>;
type Column = readonly [name: string, parse: (bytes: Buffer) => unknown];

const CHARSETS = { utf8mb4: 45, binary: 63 } as const;
const PACKETS = { ok: 0x00, eof: 0xfe, error: 0xff } as const;
const STATUS = { inTransaction: 0x1, moreResults: 0x8 } as const;
const MAX_PAYLOAD_BYTES = 0xff_ffff;
const MAX_EOF_BYTES = 8;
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
  { database }: DatabaseEndpoint,
  text: string,
  parameters: readonly unknown[],
): Promise<Row[]> {
  // The server finds the placeholders, so a `?` in a string or a comment is not one.
  const statement =
    parameters.length === 0
      ? text
      : `execute immediate ${formatLiteral(text)} using ${parameters.map(formatLiteral).join(', ')}`;
  const capabilities = CAPABILITIES.multiStatements | CAPABILITIES.multiResults;
  await readPacket(socket);
  socket.write(
    buildLoginPacket({ capabilities, charset: CHARSETS.utf8mb4, database: database ?? null }),
  );
  await readPacket(socket);
  socket.write(packet(0, Buffer.from([COMMANDS.query]), Buffer.from(statement)));
  let rows: Row[] = [];
  for (;;) {
    const result = await readResult(socket);
    rows = result.rows ?? rows;
    if ((result.status & STATUS.moreResults) !== 0) continue;
    if ((result.status & STATUS.inTransaction) !== 0) throw createOpenTransactionError();
    return rows;
  }
}

function formatLiteral(value: unknown): string {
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
  const parts: Buffer[] = [];
  do parts.push(await socket.read((await socket.read(4)).readUIntLE(0, 3)));
  while (parts.at(-1)!.length === MAX_PAYLOAD_BYTES);
  const payload = Buffer.concat(parts);
  if (payload[0] === PACKETS.error)
    throw new QueryError(payload.toString('utf8', 9), payload.toString('latin1', 4, 9));
  return payload;
}

async function readResult(socket: ServerSocket): Promise<{ rows?: Row[]; status: number }> {
  const first = await readPacket(socket);
  if (first[0] === PACKETS.ok) {
    const { end } = readLengthEncoded(first, readLengthEncoded(first, 1).end);
    return { status: first.readUInt16LE(end) };
  }
  const isEof = (one: Buffer): boolean => one[0] === PACKETS.eof && one.length <= MAX_EOF_BYTES;
  const columns: Column[] = [];
  for (let one = await readPacket(socket); !isEof(one); one = await readPacket(socket))
    columns.push(readColumn(one));
  const rows: Row[] = [];
  for (;;) {
    const one = await readPacket(socket);
    if (isEof(one)) return { rows, status: one.readUInt16LE(3) };
    const fields = readFields(one, columns.length);
    const values = columns.map(([name, parse], at) => [name, fields[at] && parse(fields[at])]);
    rows.push(Object.fromEntries(values) as Row);
  }
}

function readFields(payload: Buffer, count: number): (Buffer | null)[] {
  let offset = 0;
  return Array.from({ length: count }, () => {
    const { value: length, end } = readLengthEncoded(payload, offset);
    offset = end + (length ?? 0);
    return length === null ? null : payload.subarray(end, offset);
  });
}

function readColumn(payload: Buffer): Column {
  // The catalog, the database, the table and the column with their aliases, then fixed fields.
  const [, , , , alias, , fixed] = readFields(payload, 7);
  const [name, charset, type] = [alias!.toString(), fixed!.readUInt16LE(0), fixed![6]!];
  if (TYPES.exact.includes(type)) return [name, (bytes) => parseExactNumber(bytes.toString())];
  if (TYPES.float.includes(type)) return [name, (bytes) => Number(bytes.toString())];
  if (TYPES.timestamp.includes(type)) return [name, (bytes) => parseTimestamp(bytes.toString())];
  const isBinary = charset === CHARSETS.binary && !TYPES.dayOrTime.includes(type);
  return [name, (bytes) => (isBinary ? Buffer.from(bytes) : bytes.toString())];
}
