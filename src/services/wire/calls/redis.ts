// @standard Redis's commands

import { createHash } from 'node:crypto';

import {
  recordRollback,
  type Call,
  type CallDecoder,
  type CallDescription,
  type CallSink,
} from '../../../sim/index.ts';
import { MASK } from '../../../util/index.ts';
import { isError, listItems, measureValue, parseValue, type Value } from '../resp.ts';
import { formatBytes, formatList, maskIdentifiers, shorten } from './call-text.ts';
import { addPassword } from './credentials.ts';
import { findRedisMeaning } from './redis-meaning.ts';
import { MessageBuffer, type WireProtocol } from './wire-protocol.ts';

/** Commands whose first argument is a subcommand. */
const CONTAINERS =
  /^(?:ACL|CLIENT|CLUSTER|COMMAND|CONFIG|FUNCTION|MEMORY|OBJECT|PUBSUB|SCRIPT|SENTINEL|XGROUP|XINFO)$/;
const SUBSCRIPTION = /^[ps]?(?:un)?subscribe$/i;
const MESSAGE = /^[ps]?message$/;
const SCRIPT_ID_LENGTH = 8;
const MAX_ARGUMENTS = 40;

export const REDIS: WireProtocol = {
  recognize: (start) => {
    const text = start.toString('latin1', 0, 16);
    return /^\*\d+\r\n\$/.test(text) || (/^\*(?:\d+(?:\r\n?)?)?$/.test(text) && 'maybe');
  },
  createDecoder: (sink) => new RedisDecoder(sink),
};

class RedisDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #commands = new MessageBuffer(measureValue);
  readonly #replies = new MessageBuffer(measureValue);
  /** A command that changes subscriptions gets one reply for each channel. */
  readonly #pending: { readonly call: Call; readonly name: string; replies: number }[] = [];
  /** The `SSUBSCRIBE` of each sharded channel, which the server ends when it gives up the slot. */
  readonly #shardSubscriptions = new Map<string, Call>();
  #isSubscribed = false;

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const message of this.#commands.push(bytes)) {
      const args = listItems(parseValue(message)).map(({ content }) => content as Buffer);
      const name = String(args[0]).toLowerCase();
      // Without arguments, the number of replies is unknown, and none of them is a cancellation.
      if (name === 'sunsubscribe' && args.length === 1) this.#shardSubscriptions.clear();
      const replies = SUBSCRIPTION.test(name) ? Math.max(1, args.length - 1) : 1;
      this.#pending.push({ call: this.#sink.add(describeCommand(args)), name, replies });
    }
  }

  fromServer(bytes: Buffer): void {
    for (const message of this.#replies.push(bytes)) this.#readReply(parseValue(message));
  }

  #readReply(reply: Value): void {
    // Attributes precede the reply that they describe.
    if (reply.type === '|') return;
    const items = listItems(reply);
    const word = items[0] === undefined ? '' : formatValue(items[0]);
    const [next] = this.#pending;
    const mayBePush = reply.type === '>' || this.#isSubscribed;
    if (SUBSCRIPTION.test(word) && (mayBePush || word === next?.name)) {
      this.#isSubscribed = items[2] !== undefined && formatValue(items[2]) !== '0';
      const channel = items[1] === undefined ? '' : formatValue(items[1]);
      if (word === 'ssubscribe' && word === next?.name)
        this.#shardSubscriptions.set(channel, next.call);
      else if (word === 'sunsubscribe' && word !== next?.name) this.#cancelSubscription(channel);
      if (word !== next?.name || --next.replies > 0) return;
    } else if (reply.type === '>' || (mayBePush && MESSAGE.test(word))) {
      const words = items.map(formatValue);
      const pattern = MESSAGE.test(word) ? `${word} ${maskIdentifiers(words[1] ?? '')}` : word;
      const text = words.join(' ');
      this.#sink.add({ protocol: 'redis', kind: 'push', text, pattern: `${pattern} *` });
      return;
    }
    if (next === undefined) return;
    this.#pending.shift();
    // A watched key has changed, or a command could not be queued.
    if (next.name === 'exec' && (reply.content === null || isError(reply)))
      recordRollback(next.call);
    const error = [reply, ...items].find(isError);
    const isScript = next.name.startsWith('eval');
    const facts =
      error !== undefined
        ? { code: formatValue(error).split(' ', 1)[0]! }
        : reply.content === null && !isScript
          ? { changedRows: 0 }
          : undefined;
    this.#sink.answer(next.call, formatValue(reply), error !== undefined, facts);
  }

  #cancelSubscription(channel: string): void {
    const intake = this.#shardSubscriptions.get(channel)?.intake;
    if (intake == null) return;
    intake.cancelledBy = this.#sink.add({
      protocol: 'redis',
      kind: 'push',
      text: `sunsubscribe ${channel}`,
      pattern: 'sunsubscribe *',
      effect: 'none',
    });
  }
}

function describeCommand([first, ...args]: readonly Buffer[]): CallDescription {
  const name = shorten(String(first)).toUpperCase();
  const words = args.slice(0, MAX_ARGUMENTS).map((arg) => formatBytes(arg) || '""');
  if (args.length > MAX_ARGUMENTS) words.push('...');
  let pattern = args.length === 0 ? name : `${name} *`;
  let brief: string | undefined;
  if (args.length > 0 && name.startsWith('EVAL')) {
    const isHash = name.startsWith('EVALSHA');
    const hash = isHash ? words[0]! : createHash('sha1').update(args[0]!).digest('hex');
    const id = hash.slice(0, SCRIPT_ID_LENGTH);
    pattern = `${name} ${id}*`;
    brief = [name, id, ...words.slice(1)].join(' ');
    words[0] = isHash ? id : `${id} "${shorten(words[0]!, 40)}"`;
  } else if (args.length > 0 && CONTAINERS.test(name)) {
    pattern = `${name} ${words[0]!.toUpperCase()}${args.length > 1 ? ' *' : ''}`;
  }
  const values = args.map(String);
  // A password that is also a word would not be masked here.
  for (const at of findPasswords(name, values)) {
    addPassword(name === 'ACL' ? values[at]!.slice(1) : values[at]);
    if (at < MAX_ARGUMENTS) words[at] = MASK;
    if (at > 0 && (name === 'AUTH' || name === 'HELLO')) words.splice(at - 1, 1);
  }
  const text = [name, ...words].join(' ');
  const command = [name, ...values].join(' ');
  return { protocol: 'redis', text, brief, pattern, command, ...findRedisMeaning(name, values) };
}

/** Returns the positions of the passwords among a command's arguments. */
function findPasswords(name: string, args: readonly string[]): number[] {
  const select = (test: (at: number) => boolean): number[] => [...args.keys()].filter(test);
  const follows = (at: number, distance: number, keyword: RegExp): boolean =>
    keyword.test(args[at - distance] ?? '');
  switch (name) {
    case 'AUTH':
      return select((at) => at === args.length - 1);
    case 'HELLO':
      return select((at) => follows(at, 2, /^auth$/i));
    case 'MIGRATE':
      return select((at) => at > 5 && (follows(at, 1, /^auth$/i) || follows(at, 2, /^auth2$/i)));
    case 'CONFIG':
    case 'SENTINEL':
      return select((at) => follows(at, 1, /^(?:requirepass|masterauth|[\w-]+-pass)$/i));
    case 'ACL':
      return select((at) => at > 1 && /^[<>#!]/.test(args[at]!));
    default:
      return [];
  }
}

function formatValue(value: Value): string {
  const { content } = value;
  if (content === null) return '(nil)';
  if (Buffer.isBuffer(content)) return formatBytes(content, isError(value) ? 200 : undefined);
  return formatList(content.map(formatValue));
}
