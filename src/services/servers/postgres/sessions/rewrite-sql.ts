import { getMessageType, getSql, message } from '../messages.ts';

/**
 * The engine would enforce these in real time. It stores them as custom settings instead, which keep
 * the semantics of SET LOCAL, RESET and ALTER ROLE.
 */
export const TIMEOUTS = [
  'statement_timeout',
  'lock_timeout',
  'idle_in_transaction_session_timeout',
  'idle_session_timeout',
  'deadlock_timeout',
] as const;
export type Timeout = (typeof TIMEOUTS)[number];

const NAME = `(${TIMEOUTS.join('|')})`;
const IS_TIMEOUT = new RegExp(`^${NAME}$`, 'i');
export const MENTIONS_TIMEOUT = new RegExp(NAME, 'i');

/** Strings, quoted names and comments. Dollar quotes mostly hold code, so they are not included. */
const QUOTED = String.raw`\b[eE]'(?:[^'\\]|\\[^]|'')*'|'(?:[^']|'')*'|"[^"]*"|--.*|/\*[^]*?\*/`;

/** SQL time keywords cannot be redefined. These functions of the same names replace them. */
const KEYWORDS = 'current_timestamp|localtimestamp|current_date|current_time|localtime';
const TIME_TOKENS = new RegExp(
  String.raw`'now'\s*::\s*(?=timestamp|date|time)|\b(timestamptz|timestamp)\s+'now'|${QUOTED}|(?<!\bas\s+|\.)\b(${KEYWORDS})\b(?:\s*\(\s*(\d)\s*\))?`,
  'gi',
);
const TIMEOUT_TOKENS = new RegExp(
  String.raw`\b((?:re)?set\s+(?:local\s+|session\s+)?)"?${NAME}\b"?|\bshow\s+${NAME}\b|\b(?:pg_catalog\.)?(current_setting|set_config)\s*\(\s*'${NAME}'|${QUOTED}`,
  'gi',
);
const STATEMENT = new RegExp(String.raw`(?:${QUOTED}|(\$\w*\$)[^]*?\1|[^;])+`, 'g');

export function renameTimeout(name: string): string {
  return IS_TIMEOUT.test(name) ? `splitbrain.${name.toLowerCase()}` : name;
}

export const TIMEOUT_SETTINGS = TIMEOUTS.map(renameTimeout);

export function withSimulatedTime(sql: string): string {
  return sql.replaceAll(
    TIME_TOKENS,
    (
      token,
      type: string | undefined,
      keyword: string | undefined,
      digits: string | undefined,
      at: number,
    ) => {
      // Migration tools read column defaults back, and recognize only the usual spellings.
      if (
        /^current_timestamp/i.test(token) &&
        /default[\s(]*$/i.test(sql.slice(Math.max(0, at - 20), at))
      )
        return 'now()';
      if (keyword !== undefined) return `pg_catalog."${keyword.toLowerCase()}"(${digits ?? ''})`;
      if (type !== undefined) return `(now()::${type})`;
      return /^'now'\s*::/i.test(token) ? 'now()::' : token;
    },
  );
}

export function withSimulatedTimeouts(sql: string): string {
  if (!MENTIONS_TIMEOUT.test(sql)) return sql;
  return sql.replaceAll(TIMEOUT_TOKENS, (token, ...groups: (string | undefined)[]) => {
    const [verb, set, shown, call, argument] = groups;
    if (verb !== undefined) return verb + renameTimeout(set!);
    if (shown !== undefined)
      return `select information_schema.current_setting('${renameTimeout(shown)}') as ${shown}`;
    return call === undefined ? token : `information_schema.${call}('${renameTimeout(argument!)}'`;
  });
}

/** Returns the statements without their leading comments. */
export function splitStatements(sql: string): string[] {
  const statements = sql.includes(';') ? (sql.match(STATEMENT) ?? []) : [sql];
  return statements.map((one) => one.replace(/^(?:\s+|--.*|\/\*[^]*?\*\/)+/, '').trimEnd());
}

/** Changes the SQL of a Query or Parse message. */
export function rewriteMessage(one: Buffer, rewrite: (sql: string) => string): Buffer {
  const sql = getSql(one);
  const changed = rewrite(sql);
  if (changed === sql) return one;
  if (getMessageType(one) === 'Q') return message('Q', changed);
  const start = one.indexOf(0, 5) + 1;
  return message('P', one.subarray(5, start), changed, one.subarray(one.indexOf(0, start) + 1));
}

export const quoteLiteral = (text: string): string => `e'${text.replaceAll(/['\\]/g, '$&$&')}'`;
