// Sends a recorded WebSocket message again, on a connection of its own.

import { maskIdentifiers } from '../wire/index.ts';
import type { Call, SocketOwner, TcpEnd, TcpMachine } from '../../sim/index.ts';
import { isRecord, omit } from '../../util/index.ts';
import { stripQuery } from '../activity/request-kinds.ts';
import { writeRequest, type RecordedRequest } from '../fault-tolerance/recorded-request.ts';

const MAX_PREAMBLE = 3;
const KIND = /^[\p{L}_:./-]+$/u;
const FINAL_TEXT = 0x81;
const FINAL_BINARY = 0x82;
const MASKED = 0x80;
const LONG_LENGTH = 126;

type Payload = NonNullable<Call['payload']>;

/** The context of a message. Its bytes are the upgrade request and then the payload. */
export interface Conversation {
  readonly isText: boolean;
  /** The earlier messages that the client sent only once, such as one that joins a room. */
  readonly preamble: readonly Payload[];
  /** The form of the first message that the server sent in return, if it sent one. */
  readonly replyForm: string | null;
}

export interface RecordedMessage extends RecordedRequest {
  /** `SEND /chat join` */
  readonly route: string;
  readonly conversation: Conversation;
}

/**
 * Returns null if the message cannot be sent again.
 * @param calls All calls of its connection.
 */
export function findRecordedMessage(message: Call, calls: readonly Call[]): RecordedMessage | null {
  const { payload, port } = message;
  const upgrade = calls.find(({ http }) => http?.status === 101)?.http;
  if (payload === null || upgrade?.request === undefined || upgrade.isSecure) return null;
  const sent = calls.filter((call) => call.from === message.from && call.payload !== null);
  const kinds = sent.map((call) => nameKind(call.payload!));
  const position = sent.indexOf(message);
  const preamble = sent
    .slice(0, position)
    .filter((_, at) => kinds.indexOf(kinds[at]!) === kinds.lastIndexOf(kinds[at]!));
  const next = calls.slice(calls.indexOf(message) + 1).find((call) => call.payload !== null);
  const reply = next?.kind === 'push' ? next.payload : null;
  const headers = omit(upgrade.request.headers, 'sec-websocket-extensions');
  const head = writeRequest(`GET ${upgrade.path} HTTP/1.1`, { headers, chunks: [] });
  return {
    port,
    bytes: Buffer.concat([head, Buffer.from(payload)]),
    route: `SEND ${maskIdentifiers(stripQuery(upgrade.path))} ${kinds[position]!}`.trimEnd(),
    conversation: {
      isText: typeof payload === 'string',
      preamble: preamble.slice(0, MAX_PREAMBLE).map((call) => call.payload!),
      replyForm: reply === null ? null : describeForm(reply),
    },
  };
}

/** Socket.IO puts digits before the JSON. */
export function readMessage(payload: Payload): unknown {
  const text = payload.toString();
  try {
    return JSON.parse(text.replace(/^\d+(?=[[{])/, ''));
  } catch {
    return text;
  }
}

/** Most protocols begin a message with the name of its kind. */
function nameKind(payload: Payload): string {
  const message = readMessage(payload);
  const parts: unknown[] =
    typeof message === 'string' ? message.split(' ', 1) : Object.values(message ?? {});
  return parts.find((part): part is string => typeof part === 'string' && KIND.test(part)) ?? '';
}

export function describeForm(payload: Payload): string {
  const message = readMessage(payload);
  return [nameKind(payload), ...(isRecord(message) ? Object.keys(message) : [])].join();
}

/** The call log has what the server sends, so this reads nothing. */
export class MessageSocket implements SocketOwner {
  isOpen = true;
  readonly #end: TcpEnd;
  readonly #head: Buffer;

  constructor(from: TcpMachine, to: TcpMachine, { bytes, port }: RecordedRequest) {
    this.#head = bytes.subarray(0, bytes.indexOf('\r\n\r\n') + 4);
    this.#end = from.connect(to.address, port, this);
  }

  get connection(): number {
    return this.#end.route.connection;
  }

  /** Writes one frame (RFC 6455, section 5.2), whose mask of zeros leaves the payload as it is. */
  send(payload: Payload): void {
    const bytes = Buffer.from(payload);
    const { length } = bytes;
    const lengthBytes =
      length < LONG_LENGTH ? [MASKED | length] : [MASKED | LONG_LENGTH, length >> 8, length & 0xff];
    const start = typeof payload === 'string' ? FINAL_TEXT : FINAL_BINARY;
    this.#end.write(Buffer.concat([Buffer.from([start, ...lengthBytes, 0, 0, 0, 0]), bytes]));
  }

  connected(failure: string | null): void {
    this.isOpen = failure === null;
    this.#end.read(true);
    this.#end.write(this.#head);
  }

  ended(): void {
    this.isOpen = false;
  }

  failed(): void {
    this.isOpen = false;
  }

  received(): void {}

  writable(): void {}
}
