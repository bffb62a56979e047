import { Segment } from './segment.ts';

/** Matches an HTTP request line or status line. */
const HTTP = /^(?:([A-Z]+) (\S+) HTTP\/1\.[01]|HTTP\/1\.[01] (\d{3}[^\r]*))\r\n/;
/** Matches a Redis command, which is an array of bulk strings. */
const RESP_COMMAND = /^\*\d+\r\n(?:\$\d+\r\n[^\r]*\r\n)+/;
const RESP_REPLY = /^(?:[+\-:#,]([^\r]*)\r\n|\$-?\d+\r\n([^\r]*)|[*%~>_]\d*\r\n)/;
/** Matches a PostgreSQL Query or Parse message, and captures the SQL after the length prefix. */
const SQL = /^(?:Q[^]{4}|P[^]{4}[^\0]*\0)([^\0]+)\0/;
/**
 * Matches a MongoDB OP_MSG request, and captures the command name and collection. The text is
 * decoded as UTF-8, so binary fields can have varying lengths.
 */
const MONGODB =
  /^[^]{2,8}\0{4}\uFFFD\x07\0\0[^]{4}\0[^]{2,4}(?:\x02([a-zA-Z]+)\0[^]{2,4}([^\0]+)|[^]([a-zA-Z]+))\0/;

/** A readable summary of an application protocol message. */
export interface ProtocolSummary {
  /** The summary, such as `POST /seats/1`, `SET lock NX` or `201 Created`. */
  readonly summary: string;
  /** The part of an HTTP body that is in the same bytes as the headers. */
  readonly body: string;
}

/**
 * Recognizes the start of an HTTP, PostgreSQL, MongoDB or Redis message. Returns null for anything
 * else.
 */
export function sniffProtocol(text: string): ProtocolSummary | null {
  const [head, method, path, status] = HTTP.exec(text) ?? [];
  if (head !== undefined)
    return {
      summary: status ?? `${method!} ${path!}`,
      body: text.slice(text.indexOf('\r\n\r\n') + 4),
    };
  const [, sql] = SQL.exec(text) ?? [];
  if (sql !== undefined) return { summary: sql.trim().replaceAll(/\s+/g, ' '), body: '' };
  const [mongoMatch, verb, collection, other] = MONGODB.exec(text) ?? [];
  if (mongoMatch !== undefined) return { summary: other ?? `${verb!} ${collection!}`, body: '' };
  const [command] = RESP_COMMAND.exec(text) ?? [];
  if (command !== undefined) {
    const args = [...command.matchAll(/\$\d+\r\n([^\r]*)\r\n/g)].map(([, arg]) => arg);
    return { summary: args.join(' '), body: '' };
  }
  const reply = RESP_REPLY.exec(text);
  return reply === null ? null : { summary: reply[1] ?? reply[2] ?? 'array reply', body: '' };
}

/**
 * Summarizes the request that a segment starts, such as `POST /seats/1`. Returns null if it starts
 * none.
 */
export function describeRequest(message: unknown): string | null {
  if (!(message instanceof Segment) || !message.fromClient || message.length === 0) return null;
  return sniffProtocol(Buffer.from(message.bytes).toString())?.summary ?? null;
}
