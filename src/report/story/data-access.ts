import type { Call } from '../../sim/calls/call.ts';

/** The data that a call reads or changes, as far as its text shows. */
interface DataAccess {
  /** The table, collection or key. */
  readonly name: string;
  /** The value that selects the row, or null if the call is not limited to one. */
  readonly row: string | null;
  readonly isWrite: boolean;
}

const SQL_TARGET =
  /^(?:(insert(?: ignore)? into|replace into|update|delete from)|select\b.*?\bfrom) +([\w.]+)/i;
const SQL_CONDITION = /\bwhere\b.*?[\w)] ?= ?('[^']*'|-?\d+)/i;
const REDIS_READS =
  /^(?:GET|MGET|EXISTS|P?TTL|STRLEN|H(?:M?GET|GETALL|EXISTS|LEN|KEYS|VALS)|L(?:INDEX|LEN|RANGE)|S(?:CARD|ISMEMBER|MEMBERS)|Z(?:CARD|COUNT|SCORE|RANK|(?:REV)?RANGE\w*))$/;
const REDIS_WITHOUT_KEY = /^(?:AUTH|CLIENT|CONFIG|ECHO|HELLO|INFO|PING|SCRIPT|SELECT|U?N?WATCH)$/;
const MONGODB_TARGET = /^(?:(insert|update|delete|findAndModify)|find|count|aggregate) (\S+)/;
const TRANSACTION_END = /^(?:commit|end|exec|commitTransaction)\b/i;

/** The search for races compares each call many times. */
const accesses = new WeakMap<Call, DataAccess | null>();

export function findAccess(call: Call): DataAccess | null {
  if (!accesses.has(call)) accesses.set(call, parseAccess(call));
  return accesses.get(call)!;
}

function parseAccess(call: Call): DataAccess | null {
  if (call.kind !== 'request') return null;
  const [first = '', second, , fourth] = call.text.split(' ');
  const { protocol, text } = call;
  if (protocol === 'postgres' || protocol === 'mysql') return findSqlAccess(simplifySql(text));
  if (protocol === 'redis') {
    const name = first.startsWith('EVAL') ? fourth : second;
    if (name === undefined || REDIS_WITHOUT_KEY.test(first)) return null;
    return { name, row: null, isWrite: !REDIS_READS.test(first) };
  }
  if (protocol === 'mongodb') {
    const [, write, name] = MONGODB_TARGET.exec(text) ?? [];
    const row = /\b_?id"?: ?("[^"]*"|'[^']*'|\w+)/.exec(call.body ?? text)?.[1] ?? null;
    return name === undefined ? null : { name, row, isWrite: write !== undefined };
  }
  if (protocol !== 'http') return null;
  return { name: second ?? '', row: null, isWrite: !/^(?:GET|HEAD|OPTIONS)$/.test(first) };
}

export function findSqlAccess(sql: string): DataAccess | null {
  const [, write, name] = SQL_TARGET.exec(sql) ?? [];
  if (name === undefined) return null;
  const row = SQL_CONDITION.exec(sql)?.[1]?.replaceAll("'", '') ?? null;
  return { name: name.toLowerCase().replace(/^.*\./, ''), row, isWrite: write !== undefined };
}

export function isWrite(call: Call): boolean {
  return findAccess(call)?.isWrite ?? isCommit(call);
}

export function isCommit({ text }: Call): boolean {
  return TRANSACTION_END.test(text);
}

/** Whether two calls go to the same row or key. An insert or a scan matches no single row. */
export function touchSameData(a: Call, b: Call): boolean {
  if (a.to !== b.to) return false;
  const [first, second] = [findAccess(a), findAccess(b)];
  if (first === null || second === null) return false;
  const isKey = a.protocol === 'redis' || a.protocol === 'http';
  return first.name === second.name && first.row === second.row && (isKey || first.row !== null);
}

/**
 * Rewrites a statement as a person would type it: with its parameters in place, and without the
 * quotes, table prefixes and column lists that an ORM adds.
 */
export function simplifySql(text: string): string {
  const [, sql = text, list] = /^(.*) \[((?:'.*'|[^[\]'])*)\]$/.exec(text) ?? [];
  const parameters = list?.match(/'.*?'(?=, |$)|[^, ][^,]*/g) ?? [];
  let position = 0;
  let isComplete = true;
  const simple = sql
    .replaceAll(/'[^']*'|["`](\w+)["`]/g, (literal, name?: string) => name ?? literal)
    .replaceAll(/'[^']*'|\$(\d+)|\?/g, (match, number?: string) => {
      if (match.startsWith("'") || list === undefined) return match;
      const parameter = parameters[number === undefined ? position++ : Number(number) - 1];
      isComplete &&= parameter !== undefined;
      return parameter ?? match;
    })
    .replace(/^(select) [^()']{24,}? (from) /i, '$1 ... $2 ')
    .replace(/^(insert into [\w.]+) \([^()]{24,}\)/i, '$1 (...)')
    .replace(/ returning [^()']{24,}$/i, '');
  const table = / join /i.test(simple) ? undefined : SQL_TARGET.exec(simple)?.[2];
  const short =
    table === undefined
      ? simple
      : simple.replaceAll(` ${table}.`, ' ').replaceAll(`(${table}.`, '(');
  // The call log cuts a long statement off, which can remove its placeholders.
  const isCut = sql.endsWith('...') || !/\$\d|\?/.test(sql);
  return list !== undefined && (isCut || !(isComplete as boolean)) ? `${short} [${list}]` : short;
}
