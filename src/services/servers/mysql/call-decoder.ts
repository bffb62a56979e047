import {
  recordRollback,
  type Call,
  type CallDecoder,
  type CallDescription,
  type CallSink,
  type RequestMeaning,
} from '../../../sim/index.ts';
import {
  addPassword,
  BytesReader,
  describePreparation,
  describeStatement,
  findName,
  formatCount,
  formatSqlValue,
  indexByName,
  RowSample,
  shorten,
} from '../../wire/index.ts';
import { findWrittenPassword } from './login.ts';
import { COMMANDS, getPacketType, getPayload, PacketReader, readLengthEncoded } from './packets.ts';
import {
  AUTOCOMMIT,
  getStatus,
  isError,
  parseError,
  parseResults,
  readSized,
  ResponseReader,
  type Result,
} from './response-reader.ts';

const DEADLOCK = 1213;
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
const MEANINGS = indexByName<RequestMeaning>([
  ['ping', { routine: 'heartbeat' }],
  ['use setOption', { routine: 'setup' }],
  ['quit resetConnection changeUser', { routine: 'setup', boundaries: ['rollback'] }],
  ['fetch', { effect: 'read' }],
]);
/** The sizes of the integer types, by type code. */
const INTEGER_BYTES: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const TYPE = { float: 4, double: 5, timestamp: 7, date: 10, dateTime: 12 } as const;

interface Statement {
  readonly sql: string;
  readonly parameterCount: number;
  /** A client sends the types only when they change. */
  types: readonly number[];
}

interface Pending {
  readonly call: Call;
  readonly packets: Buffer[];
  readonly isLast: (packet: Buffer) => boolean;
  /** Returns the text of a response that is not an error. */
  readonly read: (packets: readonly Buffer[]) => string;
}

/** Decodes the calls to a MySQL server that offers the capabilities of `packets.ts`. */
export class MysqlDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new PacketReader();
  readonly #responses = new PacketReader();
  readonly #statements = new Map<number, Statement>();
  readonly #pending: Pending[] = [];
  #hasLoggedIn = false;
  #autocommits = true;

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const packet of this.#requests.take(bytes)) {
      if (!this.#hasLoggedIn) this.#readLogin(packet);
      // A command starts a new sequence of packets.
      else if (packet[3] === 0)
        this.#readCommand(getPacketType(packet), getPayload(packet).subarray(1));
    }
  }

  #readLogin(login: Buffer): void {
    addPassword(findWrittenPassword(login));
    this.#hasLoggedIn = true;
    const text = 'login';
    this.#pending.push({
      call: this.#sink.add({ protocol: 'mysql', kind: 'handshake', text, pattern: text }),
      packets: [],
      // The server may first ask for another method of authentication.
      isLast: (packet) => getPacketType(packet) === 0 || isError(packet),
      read: () => 'OK',
    });
  }

  #readCommand(command: number, body: Buffer): void {
    const add = (description: CallDescription, read: Pending['read']): void => {
      const reader = new ResponseReader(command);
      const expectsResponse = !NO_RESPONSE.includes(command);
      const call = this.#sink.add({ ...description, expectsResponse });
      if (expectsResponse)
        this.#pending.push({ call, packets: [], isLast: (one) => reader.isLast(one), read });
    };
    const run = (sql: string, parameters: readonly string[]): void => {
      const description = describeStatement('mysql', sql, parameters);
      const { data = [], boundaries = [] } = description;
      const begins = !this.#autocommits && data.length > 0;
      add(
        { ...description, boundaries: begins ? ['begin', ...boundaries] : boundaries },
        (packets) => formatResult(parseResults(packets).at(-1)!, command === COMMANDS.execute),
      );
    };
    if (command === COMMANDS.query) run(body.toString(), []);
    else if (command === COMMANDS.execute) {
      const statement = this.#statements.get(body.readUInt32LE(0));
      run(statement?.sql ?? 'execute', statement ? readParameters(statement, body) : []);
    } else if (command === COMMANDS.prepare) {
      const sql = body.toString();
      add(describePreparation('mysql', sql), ([head]) => {
        const parameterCount = head!.readUInt16LE(11);
        this.#statements.set(head!.readUInt32LE(5), { sql, parameterCount, types: [] });
        return 'OK';
      });
    } else {
      const text = findName(ALL_COMMANDS, command);
      add(
        { protocol: 'mysql', text, pattern: text, effect: 'none', ...MEANINGS.get(text) },
        () => 'OK',
      );
    }
  }

  fromServer(bytes: Buffer): void {
    for (const packet of this.#responses.take(bytes)) {
      this.#pending[0]?.packets.push(packet);
      if (this.#pending[0]?.isLast(packet) !== true) continue;
      const { call, packets, read } = this.#pending.shift()!;
      if (isError(packet)) {
        const { code, message } = parseError(packet);
        this.#sink.answer(call, shorten(`ERROR ${code}: ${message}`, 200), true, {
          code: String(code),
        });
        if (code === DEADLOCK) recordRollback(call);
        continue;
      }
      const isOk = call.effect === 'write' && packets.length === 1 && getPacketType(packet) === 0;
      const facts =
        isOk && call.data.length > 0
          ? { changedRows: readLengthEncoded(packet, 5).value! }
          : undefined;
      this.#sink.answer(call, read(packets), false, facts);
      if (call.routine === 'setup' && getPacketType(packet) === 0) this.#readMode(call, packet);
    }
  }

  /** Without autocommit, the first use of a table begins a transaction. Turning it on commits. */
  #readMode(call: Call, ok: Buffer): void {
    const autocommits = (getStatus(ok) & AUTOCOMMIT) !== 0;
    if (autocommits && !this.#autocommits && call.transaction?.end === null) {
      call.transaction.end = call;
      call.effect = 'write';
    }
    this.#autocommits = autocommits;
  }
}

function formatResult({ columns, rows, end }: Result, isBinary: boolean): string {
  if (columns === null) {
    const affected = readLengthEncoded(end, 5);
    const id = readLengthEncoded(end, affected.end).value!;
    return `OK, ${formatCount(affected.value!, 'row')}${id === 0 ? '' : `, id ${id}`}`;
  }
  const types = columns.map(({ type }) => type);
  const sample = new RowSample();
  for (const row of rows) sample.add(() => readRow(row, types, isBinary));
  return sample.format(formatCount(rows.length, 'row'));
}

function readRow(reader: BytesReader, types: readonly number[], isBinary: boolean): string[] {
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
