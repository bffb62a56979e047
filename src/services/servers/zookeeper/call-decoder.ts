import type {
  Call,
  CallDecoder,
  CallSink,
  DataAccess,
  RequestMeaning,
} from '../../../sim/index.ts';
import {
  addPassword,
  findName,
  formatBytes,
  formatList,
  indexByName,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  measureSizePrefixed,
  MessageBuffer,
} from '../../wire/index.ts';
import { JuteReader } from './jute.ts';
import { ERROR, OP, readMulti } from './operations.ts';

const WATCH_EVENT_ID = -1;
const EVENTS = { created: 1, deleted: 2, dataChanged: 3, childrenChanged: 4 } as const;
const WITHOUT_PATH =
  /^(?:ping|multi|multiRead|auth|sasl|reconfig|setWatches2?|closeSession|-?\d+)$/;

export const MODES: ReadonlyMap<string, DataAccess['mode']> = indexByName<DataAccess['mode']>([
  ['create create2 createContainer createTTL', 'insert'],
  ['setData setACL multi reconfig closeSession', 'update'],
  ['delete', 'delete'],
  ['check', 'lock'],
]);

/** Decodes the calls to a ZooKeeper server. */
export class ZookeeperDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new MessageBuffer(measureSizePrefixed);
  readonly #responses = new MessageBuffer(measureSizePrefixed);
  readonly #pending: { readonly id: number; readonly name: string; readonly call: Call }[] = [];
  #session: Call | null = null;

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#requests.push(bytes))
      if (this.#session !== null) this.#readRequest(new JuteReader(message.subarray(4)));
      else
        this.#session = this.#sink.add({
          protocol: 'zookeeper',
          kind: 'handshake',
          text: 'session',
          pattern: 'session',
        });
  }

  #readRequest(reader: JuteReader): void {
    const id = reader.int32();
    const name = findName(OP, reader.int32());
    if (name === 'auth') readLogin(reader);
    const path = WITHOUT_PATH.test(name) ? '' : reader.text();
    const call = this.#sink.add({
      protocol: 'zookeeper',
      text: joinWords(name, path),
      pattern: joinWords(name, maskIdentifiers(path)),
      ...findMeaning(name, name === 'multi' ? listOperations(reader) : [{ op: name, path }]),
      ...(/^(?:create|setData)/.test(name) ? { body: readData(reader) } : {}),
    });
    this.#pending.push({ id, name, call });
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#responses.push(bytes)) {
      const reader = new JuteReader(message.subarray(4));
      if (this.#session?.answered !== null) {
        this.#readResponse(reader);
        continue;
      }
      reader.int32();
      const isExpired = reader.int32() <= 0;
      this.#sink.answer(this.#session, isExpired ? 'SessionExpired' : 'OK', isExpired);
    }
  }

  #readResponse(reader: JuteReader): void {
    const id = reader.int32();
    reader.int64();
    const error = reader.int32();
    if (id === WATCH_EVENT_ID) {
      const event = `watch ${findName(EVENTS, reader.int32())}`;
      reader.int32();
      const path = reader.text();
      const pattern = joinWords(event, maskIdentifiers(path));
      this.#sink.add({
        protocol: 'zookeeper',
        kind: 'push',
        text: joinWords(event, path),
        pattern,
      });
      return;
    }
    const index = this.#pending.findIndex((request) => request.id === id);
    if (index < 0) return;
    const { name, call } = this.#pending.splice(index, 1)[0]!;
    if (error === ERROR.ok) this.#sink.answer(call, readResult(name, reader) || 'OK');
    else this.#sink.answer(call, findName(ERROR, error), true);
  }
}

/** The scheme `digest` sends `user:password`. */
function readLogin(reader: JuteReader): void {
  reader.int32();
  if (reader.text() === 'digest') addPassword(reader.text().replace(/^[^:]*:/, ''));
}

interface Operation {
  readonly op: string;
  readonly path: string;
}

function findMeaning(name: string, operations: readonly Operation[]): RequestMeaning {
  if (name === 'ping') return { effect: 'none', routine: 'heartbeat' };
  if (/^(?:auth|sasl|setWatches)/.test(name)) return { effect: 'none', routine: 'setup' };
  const data = operations
    .filter(({ path }) => path !== '')
    .map(({ op, path }) => ({ mode: MODES.get(op) ?? 'read', table: null, key: path }));
  return { effect: MODES.has(name) && name !== 'check' ? 'write' : 'read', data };
}

function listOperations(reader: JuteReader): Operation[] {
  try {
    return readMulti(reader).map(({ operation }) => operation);
  } catch {
    // The server rejects this request, and the connection continues.
    return [];
  }
}

function readResult(name: string, reader: JuteReader): string {
  if (name.startsWith('create')) return reader.text();
  if (name.startsWith('getChildren')) return formatList(reader.vector(() => reader.text()));
  return name === 'getData' ? readData(reader) : '';
}

function readData(reader: JuteReader): string {
  return formatBytes(Buffer.from(reader.data() ?? '', 'latin1'), MAX_BODY_LENGTH);
}
