import type { Call } from '../../../sim/calls/call.ts';
import type { CallDecoder, CallDescription, CallSink } from '../../../sim/calls/call-decoder.ts';
import { BytesReader } from '../../wire/bytes.ts';
import { findName, formatCount, shorten } from '../../wire/calls/call-text.ts';
import {
  describePreparation,
  describeStatement,
  formatSqlValue,
  RowSample,
} from '../../wire/calls/sql-text.ts';
import { COMMANDS, PacketReader, readLengthEncoded } from './packets.ts';

const HEADER_BYTES = 4;
const RESPONSE = { ok: 0x00, eof: 0xfe, error: 0xff } as const;
const MORE_RESULTS = 0x8;
const ALL_COMMANDS = {
  ...COMMANDS,
  use: 0x02,
  ping: 0x0e,
  resetStatement: 0x1a,
  resetConnection: 0x1f,
};
const NO_RESPONSE: readonly number[] = [
  COMMANDS.quit,
  COMMANDS.sendLongData,
  COMMANDS.closeStatement,
];
/** The sizes of the integer types, by type code. */
const INTEGER_BYTES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const TYPE = { float: 4, double: 5, timestamp: 7, date: 10, dateTime: 12 } as const;

interface Statement {
  readonly sql: string;
  readonly parameterCount: number;
  /** A client sends the types only when they change. */
  types: readonly number[];
}

/** Consumes the packets of one response, and returns its text. */
type ResponseReader = Generator<undefined, string, Buffer>;

/** Decodes the calls to a MySQL server that offers the capabilities of `packets.ts`. */
export class MysqlDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new PacketReader();
  readonly #responses = new PacketReader();
  readonly #statements = new Map<number, Statement>();
  readonly #pending: { readonly call: Call; readonly reader: ResponseReader }[] = [];
  #hasLoggedIn = false;

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const packet of this.#requests.take(bytes)) {
      if (!this.#hasLoggedIn)
        this.#expect(
          { protocol: 'mysql', kind: 'handshake', text: 'login', pattern: 'login' },
          readLogin(),
        );
      // A command starts a new sequence of packets.
      else if (packet[3] === 0)
        this.#readCommand(packet[HEADER_BYTES]!, packet.subarray(HEADER_BYTES + 1));
      this.#hasLoggedIn = true;
    }
  }

  #readCommand(command: number, body: Buffer): void {
    if (command === COMMANDS.query)
      this.#expect(describeStatement('mysql', body.toString()), readResults(false));
    else if (command === COMMANDS.prepare)
      this.#expect(
        describePreparation('mysql', body.toString()),
        this.#readPrepared(body.toString()),
      );
    else if (command === COMMANDS.execute) {
      const statement = this.#statements.get(body.readUInt32LE(0));
      const parameters = statement === undefined ? [] : readParameters(statement, body);
      this.#expect(
        describeStatement('mysql', statement?.sql ?? 'execute', parameters),
        readResults(true),
      );
    } else {
      const text = findName(ALL_COMMANDS, command);
      const description = { protocol: 'mysql', text, pattern: text } as const;
      if (NO_RESPONSE.includes(command)) this.#sink.add({ ...description, expectsResponse: false });
      else this.#expect(description, readUntilEnd());
    }
  }

  #expect(description: CallDescription, reader: ResponseReader): void {
    reader.next();
    this.#pending.push({ call: this.#sink.add(description), reader });
  }

  fromServer(bytes: Buffer): void {
    for (const packet of this.#responses.take(bytes)) {
      const [next] = this.#pending;
      if (next === undefined) continue;
      const payload = packet.subarray(HEADER_BYTES);
      const isError = payload[0] === RESPONSE.error;
      const text = isError ? formatError(payload) : next.reader.next(payload).value;
      if (text === undefined) continue;
      this.#pending.shift();
      this.#sink.answer(next.call, text, isError);
    }
  }

  *#readPrepared(sql: string): ResponseReader {
    const head = yield;
    const [columnCount, parameterCount] = [head.readUInt16LE(5), head.readUInt16LE(7)];
    this.#statements.set(head.readUInt32LE(1), { sql, parameterCount, types: [] });
    for (const count of [parameterCount, columnCount]) if (count > 0) yield* readUntilEof();
    return 'OK';
  }
}

function* readLogin(): ResponseReader {
  while ((yield)[0] !== RESPONSE.ok);
  return 'OK';
}

/** Reads an OK packet, or packets up to an EOF packet. */
function* readUntilEnd(): ResponseReader {
  let payload = yield;
  if (payload[0] !== RESPONSE.ok) while (!isEof(payload)) payload = yield;
  return 'OK';
}

/** Returns the packets, and the status flags of the EOF packet. */
function* readUntilEof(): Generator<undefined, { packets: Buffer[]; status: number }, Buffer> {
  const packets: Buffer[] = [];
  for (let payload = yield; ; payload = yield) {
    if (isEof(payload)) return { packets, status: payload.readUInt16LE(3) };
    packets.push(payload);
  }
}

function* readResults(isBinary: boolean): ResponseReader {
  for (;;) {
    const head = yield;
    let text: string;
    let status: number;
    if (head[0] === RESPONSE.ok) {
      const rows = readLengthEncoded(head, 1);
      const id = readLengthEncoded(head, rows.end);
      const inserted = id.value === 0 ? '' : `, id ${id.value!}`;
      text = `OK, ${formatCount(rows.value!, 'row')}${inserted}`;
      status = head.readUInt16LE(id.end);
    } else {
      // The type of a column is the sixth byte from the end of its definition.
      const types = (yield* readUntilEof()).packets.map((column) => column.at(-6)!);
      const rows = yield* readUntilEof();
      const sample = new RowSample();
      for (const row of rows.packets) sample.add(() => readRow(row, types, isBinary));
      text = sample.format(formatCount(rows.packets.length, 'row'));
      ({ status } = rows);
    }
    if ((status & MORE_RESULTS) === 0) return text;
  }
}

function isEof(payload: Buffer): boolean {
  return payload[0] === RESPONSE.eof && payload.length < 9;
}

function formatError(payload: Buffer): string {
  return shorten(
    `ERROR ${payload.readUInt16LE(1)}: ${payload.toString('utf8', 3).replace(/^#.{5}/, '')}`,
    200,
  );
}

function readRow(row: Buffer, types: readonly number[], isBinary: boolean): string[] {
  const reader = new BytesReader(row);
  if (!isBinary) return types.map(() => formatSqlValue(readSized(reader)));
  reader.uint8();
  // The bitmap of nulls in a row starts at the third bit.
  return readValues(reader, types, reader.piece((types.length + 9) >> 3), 2);
}

function readParameters(statement: Statement, body: Buffer): string[] {
  const { parameterCount } = statement;
  if (parameterCount === 0) return [];
  // The statement, the cursor flags and the number of iterations come first.
  const reader = new BytesReader(body.subarray(9));
  const nulls = reader.piece((parameterCount + 7) >> 3);
  if (reader.uint8() === 1)
    statement.types = Array.from({ length: parameterCount }, () => reader.piece(2)[0]!);
  return readValues(reader, statement.types, nulls, 0);
}

/** A parameter that was sent ahead with `sendLongData` is missing here. */
function readValues(
  reader: BytesReader,
  types: readonly number[],
  nulls: Buffer,
  firstBit: number,
): string[] {
  return types.map((type, index) => {
    const bit = firstBit + index;
    if ((nulls[bit >> 3]! & (1 << (bit & 7))) !== 0) return 'null';
    return reader.left === 0 ? '?' : readValue(reader, type);
  });
}

function readValue(reader: BytesReader, type: number): string {
  const size = INTEGER_BYTES[type];
  if (size === 8) return String(reader.piece(8).readBigInt64LE());
  if (size !== undefined) return String(reader.piece(size).readIntLE(0, size));
  if (type === TYPE.float) return String(reader.piece(4).readFloatLE());
  if (type === TYPE.double) return String(reader.piece(8).readDoubleLE());
  const bytes = readSized(reader);
  const isDate = type === TYPE.timestamp || type === TYPE.date || type === TYPE.dateTime;
  if (!isDate || bytes === null || bytes.length < 4) return formatSqlValue(bytes);
  const [month, day, ...time] = [...bytes.subarray(2, 7)].map((part) =>
    String(part).padStart(2, '0'),
  );
  return `'${`${bytes.readUInt16LE(0)}-${month!}-${day!} ${time.join(':')}`.trim()}'`;
}

function readSized(reader: BytesReader): Buffer | null {
  const offset = reader.bytes.length - reader.left;
  const { value, end } = readLengthEncoded(reader.bytes, offset);
  reader.piece(end - offset);
  return value === null ? null : reader.piece(value);
}
