// Overview: Names the SQL that would reach the host. The server's own settings block most of it
// (see `steps/embedded-server.ts`), but some statements then fail without a distinct error.

import { getPacketType } from './packets.ts';

const ERROR_PACKET = 0xff;
/** A comment with an exclamation mark holds code, so only its opening is matched. */
const NOT_CODE =
  /'(?:[^'\\]|\\[^])*'|"(?:[^"\\]|\\[^])*"|`[^`]*`|\/\*M?!\d*|\/\*[^]*?\*\/|(?:#|--\s).*/g;
/** The strings of such a request may be executed. */
const DYNAMIC = /\bprepare\s+\S+\s+from\b|\bexecute\s+immediate\b/i;

const FILE_STATEMENTS = 'INTO OUTFILE or LOAD DATA';
const STATEMENTS: Readonly<Record<string, RegExp>> = {
  LOAD_FILE: /\bload_file\s*\(/i,
  'DATA DIRECTORY': /\b(?:data|index)\s+directory\s*=?\s*['"]/i,
  'CHANGE MASTER': /\bchange\s+(?:master\s*(?:'\w*')?|replication\s+source)\s*to\b/i,
  'a plugin or a loadable function': /\bsoname\s*['"]/i,
  'a log file': /\b(?:general_log|slow_query_log|log_slow_query)_file\s*:?=/i,
};
const FILE_STATEMENT = /\binto\s+(?:out|dump)file\b|\bload\s+(?:data|xml)\b/i;
export const ERRORS: readonly (readonly [code: number, text: RegExp, feature: string])[] = [
  [1_290, /secure-file-priv/, FILE_STATEMENTS],
  [4_166, /local/, 'LOAD DATA LOCAL'],
  [1_126, /./, 'a plugin or a loadable function'],
  [1_286, /'(?:federated|connect|spider|sphinx|s3)'/i, 'a FEDERATED or other remote table'],
];

/** Names the host access in a request, unless the server's error will name it. */
export function findHostStatement(sql: string): string | null {
  const bare = sql.replaceAll(NOT_CODE, (text) => (/^['"`]/.test(text) ? text[0]!.repeat(2) : ' '));
  const code = DYNAMIC.test(bare) ? sql : bare;
  // A handler would hide the error.
  if (/\bhandler\s+for\b/i.test(code) && FILE_STATEMENT.test(code)) return FILE_STATEMENTS;
  return Object.entries(STATEMENTS).find(([, pattern]) => pattern.test(code))?.[0] ?? null;
}

/** Names the host access that the server refused with this packet. */
export function findHostError(one: Buffer): string | null {
  if (getPacketType(one) !== ERROR_PACKET) return null;
  const [number, message] = [one.readUInt16LE(5), one.toString('utf8', 13)];
  return ERRORS.find(([code, text]) => code === number && text.test(message))?.[2] ?? null;
}
