import type { Reply } from '../../../redis/index.ts';

/**
 * A reply with the types that only RESP3 distinguishes. RESP2 encodes the aggregates as arrays and
 * a double as a bulk string.
 */
export type TypedReply =
  | Reply
  | { readonly map: readonly (readonly [TypedReply, TypedReply])[] }
  | { readonly set: readonly TypedReply[] }
  | { readonly push: readonly TypedReply[] }
  /** Pairs, which RESP2 flattens into one array. */
  | { readonly pairs: readonly (readonly TypedReply[])[] }
  /** Entries by stream name, which RESP2 encodes as an array of pairs. */
  | { readonly streams: readonly (readonly [string, TypedReply])[] }
  /** A verbatim string. */
  | { readonly text: string }
  | { readonly double: string }
  /** A null array. */
  | { readonly nilList: true }
  | readonly TypedReply[];

export type Protocol = 2 | 3;

/** Encodes a reply as a latin1 string. */
export function encodeReply(reply: TypedReply, protocol: Protocol): string {
  if (reply === null) return protocol === 3 ? '_\r\n' : '$-1\r\n';
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (isList(reply)) return encodeAggregate('*', reply, protocol);
  if ('simple' in reply) return `+${reply.simple}\r\n`;
  if ('error' in reply) return `-${reply.error.replace(/[\r\n]/g, ' ')}\r\n`;
  if ('integer' in reply) return `:${reply.integer}\r\n`;
  if ('nilList' in reply) return protocol === 3 ? '_\r\n' : '*-1\r\n';
  if ('double' in reply)
    return protocol === 3 ? `,${reply.double}\r\n` : encodeReply(reply.double, 2);
  if ('set' in reply) return encodeAggregate(protocol === 3 ? '~' : '*', reply.set, protocol);
  if ('push' in reply) return encodeAggregate(protocol === 3 ? '>' : '*', reply.push, protocol);
  if ('pairs' in reply)
    return encodeAggregate('*', protocol === 3 ? reply.pairs : reply.pairs.flat(), protocol);
  if ('text' in reply)
    return protocol === 3
      ? `=${reply.text.length + 4}\r\ntxt:${reply.text}\r\n`
      : encodeReply(reply.text, 2);
  if ('streams' in reply) {
    if (protocol === 2) return encodeAggregate('*', reply.streams, protocol);
    return encodeReply({ map: reply.streams }, protocol);
  }
  if (protocol === 2) return encodeAggregate('*', reply.map.flat(), protocol);
  const members = reply.map.flat().map((member) => encodeReply(member, protocol));
  return `%${reply.map.length}\r\n${members.join('')}`;
}

function encodeAggregate(mark: string, items: readonly TypedReply[], protocol: Protocol): string {
  return `${mark}${items.length}\r\n${items.map((item) => encodeReply(item, protocol)).join('')}`;
}

function isList(reply: TypedReply): reply is readonly TypedReply[] {
  return Array.isArray(reply);
}
