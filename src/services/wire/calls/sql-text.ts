// @guess Chooses how a statement is shown.

import type { CallDescription } from '../../../sim/index.ts';
import { formatBytes, formatList, joinWords, shorten } from './call-text.ts';
import { addPassword } from './credentials.ts';
import { findSqlMeaning, type Dialect } from './sql-meaning.ts';
import { MASK, toOneLine } from '../../../util/index.ts';

const MAX_SQL_LENGTH = 300;
const MAX_SAMPLE_ROWS = 10;
const COMMENTS_AND_STRINGS = /--[^\n]*|\/\*[^]*?\*\/|'(?:[^'\\]|\\[^])*'/g;
/** @standard The statements of PostgreSQL and MySQL that set the password of an account. */
const ACCOUNT_STATEMENT = /\b(?:(?:create|alter) (?:user|role)|grant|set password)\b/i;
const PASSWORD =
  /(\b(?:password(?: for \S+)?(?: ?=)?|identified(?: with \S+)? by) ?')((?:[^']|'')+)/gi;
const NAME = String.raw`(?:[\p{L}\p{N}_$.]|"[^"]*"|\x60[^\x60]*\x60)+`;
/** The start of a statement up to its table. Two groups have text between them that is left out. */
const HEADS = [
  String.raw`^((?:insert|replace|merge)(?: ignore)? into ${NAME}|update(?: only)? ${NAME}|delete from ${NAME})`,
  String.raw`^(with) .*?\b(insert into ${NAME}|(?<!for |do |key )update ${NAME}|delete from ${NAME})`,
  String.raw`^(select|with)\b.*?\b(from ${NAME})`,
  String.raw`^(select ${NAME})\(`,
  String.raw`^((?:start|create|alter|drop|release|lock) \w+|rollback to|\w+)`,
].map((source) => new RegExp(source, 'iu'));

/** Describes a statement and the values of its parameters, which are formatted already. */
export function describeStatement(
  protocol: Dialect,
  sql: string,
  parameters: readonly string[] = [],
): CallDescription {
  const command = toOneLine(sql);
  const values = parameters.length === 0 ? '' : formatList(parameters);
  const text =
    joinWords(shortenStatement(hidePasswords(toOneLine(stripComments(sql)))), values) ||
    '(empty query)';
  const pattern = findPattern(sql) ?? text;
  return { protocol, text, command, pattern, ...findSqlMeaning(protocol, sql, parameters) };
}

/** Describes the preparation of a statement that is executed later. */
export function describePreparation(protocol: Dialect, sql: string): CallDescription {
  const { text, pattern } = describeStatement(protocol, sql);
  return { protocol, text: `prepare ${text}`, pattern: `prepare ${pattern}`, effect: 'none' };
}

/** Formats a value in text format as a literal. */
export function formatSqlValue(bytes: Buffer | null): string {
  if (bytes === null) return 'null';
  const text = formatBytes(bytes);
  return /^(?:-?\d+(?:\.\d+)?|<\d+ bytes?>)$/.test(text) ? text : `'${text}'`;
}

/** Keeps the first rows of a result. */
export class RowSample {
  readonly #rows: string[] = [];

  add(read: () => readonly string[]): void {
    if (this.#rows.length < MAX_SAMPLE_ROWS) this.#rows.push(formatList(read()));
    else this.#rows[MAX_SAMPLE_ROWS] = '...';
  }

  /** Returns a text such as `2 rows: [1, 'a'], [2, 'b']`. */
  format(summary: string): string {
    return this.#rows.length === 0 ? summary : `${summary}: ${this.#rows.join(', ')}`;
  }
}

function hidePasswords(sql: string): string {
  if (!ACCOUNT_STATEMENT.test(sql)) return sql;
  return sql.replaceAll(PASSWORD, (_, label: string, password: string) => {
    addPassword(password.replaceAll("''", "'"));
    return label + MASK;
  });
}

function stripComments(sql: string): string {
  return sql.replaceAll(COMMENTS_AND_STRINGS, (text) => (text.startsWith("'") ? text : ' '));
}

/** An ORM lists every column, which would push the table and the condition out of sight. */
function shortenStatement(sql: string): string {
  const short = sql.replace(/^(select) [^()]{60,}? (from) /i, '$1 ... $2 ');
  return shorten(short, MAX_SQL_LENGTH);
}

/** Reduces a statement to its verb and its table, as in `select * from orders *`. */
function findPattern(sql: string): string | null {
  const bare = toOneLine(
    sql.replaceAll(COMMENTS_AND_STRINGS, (text) => (text.startsWith("'") ? "''" : ' ')),
  );
  for (const head of HEADS) {
    const [match, first, second] = head.exec(bare) ?? [];
    if (match === undefined) continue;
    const rest = bare.slice(match.length - Number(match.endsWith('(')));
    const words = second === undefined ? first! : `${first!} * ${second}`;
    const tail = rest === '' ? '' : rest.startsWith(' ') ? ' *' : '*';
    return `${words.replaceAll(/\d{2,}/g, '*')}${tail}`;
  }
  return bare === '' ? null : `${bare[0]!}*`;
}
