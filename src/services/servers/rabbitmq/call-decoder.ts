import type {
  Call,
  CallDecoder,
  CallDescription,
  CallSink,
  Intake,
  RequestMeaning,
} from '../../../sim/index.ts';
import {
  addPlainLogin,
  formatBytes,
  joinWords,
  maskIdentifiers,
  MAX_BODY_LENGTH,
  MessageBuffer,
} from '../../wire/index.ts';
import { findMethod, getMethodName } from './methods.ts';
import { AmqpReader } from './tables.ts';

const FRAME = { method: 1, header: 2, body: 3 } as const;
const PROTOCOL_HEADER = 'AMQP';
const PROTOCOL_HEADER_BYTES = 8;
const FRAME_HEADER_BYTES = 7;
const HAS_CONTENT = /^basic\.(?:publish|return|deliver|getOk)$/;
const NO_RESPONSE = /^basic\.(?:publish|ack|nack|reject|recoverAsync)$|(?<!start)Ok$/;
const SETUP = /^(?:connection|channel|confirm)\.|^basic\.qos$/;
const PUSH = /^basic\.(?:deliver|return)$/;

/** The fields of a method that say what it is about. */
interface Fields {
  readonly name?: string;
  readonly queue?: string;
  readonly exchange?: string;
  readonly key?: string;
  readonly delivery?: number;
  readonly code?: number;
  readonly text?: string;
  readonly response?: string;
  readonly secret?: string;
  readonly is?: Readonly<Record<string, boolean>>;
}

/** A method with its content, if it has any. */
interface Command {
  readonly channel: number;
  readonly name: string;
  readonly fields: Fields;
  readonly chunks: Buffer[];
  missingBytes: number;
}

/** Assembles the commands in one direction of a connection. */
class CommandReader {
  readonly #frames = new MessageBuffer(measureFrame);
  readonly #incomplete = new Map<number, Command>();

  *push(bytes: Buffer): Generator<Command> {
    for (const frame of this.#frames.push(bytes)) {
      const command = this.#readFrame(frame);
      if (command?.missingBytes === 0) yield command;
    }
  }

  #readFrame(frame: Buffer): Command | undefined {
    const empty = { channel: 0, fields: {}, chunks: [], missingBytes: 0 };
    if (isProtocolHeader(frame)) return { ...empty, name: 'connection.header' };
    const channel = frame.readUInt16BE(1);
    const payload = frame.subarray(FRAME_HEADER_BYTES, -1);
    if (frame[0] === FRAME.method) {
      const reader = new AmqpReader(payload);
      const id = reader.uint32();
      const name = getMethodName(id);
      const fields = (findMethod(id)?.read(reader) ?? {}) as Fields;
      const missingBytes = HAS_CONTENT.test(name) ? Infinity : 0;
      this.#incomplete.set(channel, { channel, name, fields, chunks: [], missingBytes });
    }
    const command = this.#incomplete.get(channel);
    if (command === undefined) return undefined;
    if (frame[0] === FRAME.header) command.missingBytes = Number(payload.readBigUInt64BE(4));
    if (frame[0] === FRAME.body) {
      command.chunks.push(payload);
      command.missingBytes -= payload.length;
    }
    if (command.missingBytes === 0) this.#incomplete.delete(channel);
    return command;
  }
}

/** The calls that wait for a response on one channel. */
interface Channel {
  readonly pending: Call[];
  readonly subscriptions: Intake[];
  /** The publishes by sequence number. */
  readonly unconfirmed: Map<number, Call>;
  /** Null unless the channel is in confirm mode. */
  published: number | null;
}

/** Decodes the calls to an AMQP 0-9-1 broker. A publish has a response only in confirm mode. */
export class AmqpDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #requests = new CommandReader();
  readonly #responses = new CommandReader();
  readonly #channels = new Map<number, Channel>();

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const command of this.#requests.push(bytes)) {
      const { name, fields } = command;
      const login = fields.response ?? fields.secret;
      if (login !== undefined) addPlainLogin(Buffer.from(login, 'latin1').toString());
      if (name === 'channel.open') this.#channels.delete(command.channel);
      const channel = this.#getChannel(command.channel);
      if (name === 'confirm.select') channel.published ??= 0;
      const isConfirmed = name === 'basic.publish' && channel.published !== null;
      const isSynchronous = !NO_RESPONSE.test(name) && fields.is?.['nowait'] !== true;
      const call = this.#sink.add({
        ...describeCommand(command),
        ...findMeaning(command),
        kind: /^connection\.(?!close)/.test(name) ? 'handshake' : 'request',
        expectsResponse: isConfirmed || isSynchronous,
      });
      if (call.intake?.step === 'subscribe') channel.subscriptions.push(call.intake);
      if (isConfirmed) channel.unconfirmed.set((channel.published! += 1), call);
      else if (isSynchronous) channel.pending.push(call);
    }
  }

  fromServer(bytes: Buffer): void {
    for (const command of this.#responses.push(bytes)) {
      const { name, fields } = command;
      const channel = this.#getChannel(command.channel);
      const description = describeCommand(command);
      if (name === 'basic.ack' || name === 'basic.nack') this.#confirm(channel, name, fields);
      else if (name === 'channel.close') {
        const closing = this.#fail([channel], command);
        for (const intake of channel.subscriptions) intake.cancelledBy ??= closing;
      } else if (name === 'basic.cancel') {
        const push = this.#sink.add({ ...description, kind: 'push', effect: 'none' });
        // The decoder does not follow consumer tags, so it cannot choose among several consumers.
        const [only, other] = channel.subscriptions.filter((one) => one.cancelledBy === undefined);
        if (only !== undefined && other === undefined) only.cancelledBy = push;
      } else if (name === 'connection.close') this.#fail([...this.#channels.values()], command);
      else if (PUSH.test(name)) this.#sink.add({ ...description, kind: 'push' });
      else if (channel.pending.length > 0)
        this.#sink.answer(
          channel.pending.shift()!,
          joinWords(description.text, description.body ?? ''),
        );
    }
  }

  #confirm({ unconfirmed }: Channel, name: string, { delivery = 0, is }: Fields): void {
    for (const [number, call] of unconfirmed) {
      if (number > delivery) break;
      if (number < delivery && is?.['multiple'] !== true) continue;
      unconfirmed.delete(number);
      this.#sink.answer(call, name, name === 'basic.nack');
    }
  }

  /** The broker reports an error by closing the channel or the connection. */
  #fail(channels: readonly Channel[], command: Command): Call {
    const closing = describeCommand(command);
    const facts = { code: String(command.fields.code) };
    const calls = channels.flatMap(({ pending, unconfirmed }) => [
      ...pending.splice(0),
      ...unconfirmed.values(),
    ]);
    for (const { unconfirmed } of channels) unconfirmed.clear();
    for (const call of calls) this.#sink.answer(call, closing.text, true, facts);
    return calls[0] ?? this.#sink.add({ ...closing, kind: 'push', effect: 'none' });
  }

  #getChannel(number: number): Channel {
    if (!this.#channels.has(number))
      this.#channels.set(number, {
        pending: [],
        subscriptions: [],
        unconfirmed: new Map(),
        published: null,
      });
    return this.#channels.get(number)!;
  }
}

function findMeaning({ name, fields }: Command): RequestMeaning {
  const { queue = '', exchange = '', key = '', is } = fields;
  const source = 'basic.consume';
  if (SETUP.test(name)) return { effect: 'none', routine: 'setup' };
  if (name === 'basic.cancel') return { effect: 'none', intake: { step: 'unsubscribe', source } };
  if (name === source) {
    const data = [{ mode: 'read', table: queue, key: null }] as const;
    return { effect: 'read', data, intake: { step: 'subscribe', source } };
  }
  // The default exchange routes a message to the queue that its key names.
  if (name === 'basic.publish')
    return { effect: 'write', data: [{ mode: 'insert', table: exchange || key, key: null }] };
  if (name === 'basic.get')
    return { effect: 'write', data: [{ mode: 'update', table: queue, key: null }] };
  return { effect: is?.['passive'] === true ? 'read' : 'write' };
}

function describeCommand({ name, fields, chunks }: Command): CallDescription {
  const {
    queue = fields.name ?? '',
    exchange = '',
    key = '',
    delivery,
    code,
    text = '',
    is,
  } = fields;
  const names = [queue, exchange, key];
  const details = joinWords(
    delivery === undefined ? '' : `#${delivery}`,
    code === undefined ? '' : `${code} ${text}`,
    ...['redelivered', 'requeue'].filter((flag) => is?.[flag] === true),
  );
  const masked = names.map((part) => (part.startsWith('amq.gen-') ? '*' : maskIdentifiers(part)));
  return {
    protocol: 'amqp',
    text: joinWords(name, ...names, details),
    command: joinWords(name, ...names),
    pattern: joinWords(name, ...masked, details === '' ? '' : '*'),
    ...(HAS_CONTENT.test(name)
      ? { body: formatBytes(Buffer.concat(chunks), MAX_BODY_LENGTH) }
      : {}),
  };
}

function isProtocolHeader(start: Buffer): boolean {
  return start.toString('latin1', 0, PROTOCOL_HEADER.length) === PROTOCOL_HEADER;
}

/** A frame ends with a marker byte. */
function measureFrame(start: Buffer): number | null {
  if (start.length < FRAME_HEADER_BYTES) return null;
  return isProtocolHeader(start)
    ? PROTOCOL_HEADER_BYTES
    : FRAME_HEADER_BYTES + start.readUInt32BE(3) + 1;
}
