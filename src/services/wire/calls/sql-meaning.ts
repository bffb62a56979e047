// Reads only as much of a statement as names its tables and rows. A full parser would have to
// follow every release of both dialects, and would reject what it does not know.
// @standard The SQL of PostgreSQL and MySQL

import {
  isWriteAccess,
  POLLING,
  type DataAccess,
  type RequestMeaning,
} from '../../../sim/index.ts';
import { tokenizeStatements, type Token } from '../sql-tokens.ts';

export type Dialect = 'postgres' | 'mysql';

/** The literals and parameters of a request. Null stands for one that cannot be a key. */
type Values = (string | null)[];

/** The first rule that matches the start of a statement applies, in its dialect if it has one. */
const RULES: readonly (readonly [RegExp, RequestMeaning, Dialect?])[] = [
  [/^(?:savepoint|release|rollback (?:\w+ )?to|prepare(?! transaction))\b/, { effect: 'none' }],
  [/^begin not atomic/, { effect: 'unknown' }],
  [/^(?:begin|start transaction)\b/, { boundaries: ['commit', 'begin'] }, 'mysql'],
  [/^(?:begin|start transaction|xa start|xa begin)\b/, { boundaries: ['begin'] }],
  [/^(?:commit|end)\b.* and chain/, { effect: 'write', boundaries: ['commit', 'begin'] }],
  [/^(?:rollback|abort)\b.* and chain/, { boundaries: ['rollback', 'begin'] }],
  [/^end\b/, {}, 'mysql'],
  // A prepared transaction no longer belongs to its connection.
  [/^(?:commit|end|prepare|xa commit|xa prepare)\b/, { effect: 'write', boundaries: ['commit'] }],
  [/^(?:rollback|abort|xa rollback)\b/, { boundaries: ['rollback'] }],
  // https://mariadb.com/kb/en/sql-statements-that-cause-an-implicit-commit/
  [/^(?:create|drop) temporary /, { effect: 'write' }],
  [/^(?:create|alter|drop|truncate|rename) /, { effect: 'write', boundaries: ['commit'] }, 'mysql'],
  [/^(?:un)?lock /, { boundaries: ['commit'] }, 'mysql'],
  [/^(?:create|alter|drop|truncate|comment|grant|revoke|refresh|notify) /, { effect: 'write' }],
  [/^(?:set|reset|discard|deallocate|use) /, { routine: 'setup' }],
  // `LISTEN` counts as polling, because a job queue that has both keeps working with either.
  [/^listen /, { effect: 'read', intake: { step: 'subscribe', source: POLLING } }],
  [/^unlisten /, { intake: { step: 'unsubscribe', source: POLLING } }],
  [/^select #\d+(?!.* (?:from|\() )/, { routine: 'heartbeat' }],
  [/^(?:lock|close|xa) /, {}],
  [/^(?:select|with) .* into /, { effect: 'write' }, 'postgres'],
  // `ANALYZE` executes the statement.
  [/^explain (?:\( [^)]*)?analy[sz]e /, { effect: 'unknown' }],
  [/^(?:\(|select|with|values|table|show|explain|describe|declare|fetch) /, { effect: 'read' }],
  [/^(?:insert|replace|update|delete|merge) |^copy (?:\S+|.* \)) from /, { effect: 'write' }],
  [/^copy /, { effect: 'read' }],
  [/^/, { effect: 'unknown' }],
];

const TOUCHES_DATA = /^(?:\(|select|with|insert|replace|update|delete|merge|truncate)$/;
const CLAUSE = /^(?:select|from|using|truncate|set|where|group|order|limit|for|returning|window)$/;
/** A keyword, the table without its schema, and the word that may be its alias. */
const TABLE =
  /(?<=^| )(?<!then )(insert|replace|merge|(?<!\b(?:for|key|do) )update|delete(?: \S+)? from|truncate|from|join|using) (?:(?:ignore|into|only|table|lateral) )*(?:\S+\.)?([^ ()#]+)(?=( \()?(?: as)?(?: (\S+))?)/g;
const EQUALITY =
  /(?<=^|and |\( )(?:\S*?([^ .]+)\.)?([^ .]+) (?:= (#\d+)(?! [-+*/|])|in \( ([#\d ,]+) \))(?= |$)/g;
const MYSQL_SYNTAX =
  /'[^'\\]*(?:(?:\\[^]|'')[^'\\]*)*'|"[^"\\]*(?:\\[^][^"\\]*)*"|`[^`]*`|\/\*[^]*?\*\/|(?:#|--\s).*|\?/g;

/** `parameters` are formatted as literals. */
export function findSqlMeaning(
  dialect: Dialect,
  sql: string,
  parameters: readonly string[] = [],
): RequestMeaning {
  const statements = tokenizeStatements(dialect === 'mysql' ? toPostgresSyntax(sql) : sql);
  const all = statements.map((tokens) => readStatement(dialect, tokens, parameters));
  const effects = ['write', 'unknown', 'read'] as const;
  return {
    effect: effects.find((effect) => all.some((one) => one.effect === effect)) ?? 'none',
    data: all.flatMap(({ data = [] }) => data),
    routine: all.every(({ routine }) => routine) ? (all[0]?.routine ?? 'heartbeat') : null,
    intake: all.find(({ intake }) => intake)?.intake ?? null,
    boundaries: all.flatMap(({ boundaries = [] }) => boundaries),
  };
}

function toPostgresSyntax(sql: string): string {
  let count = 0;
  return sql.replaceAll(MYSQL_SYNTAX, (text) => {
    if (text === '?') return ` $${(count += 1)}`;
    if (text.startsWith('`')) return `"${text.slice(1, -1)}"`;
    if (text.startsWith('"')) return ` e'${text.slice(1, -1).replaceAll(/\\?'/g, "''")}'`;
    return text.startsWith("'") ? ` e${text}` : ' ';
  });
}

function readStatement(
  dialect: Dialect,
  tokens: readonly Token[],
  parameters: readonly string[],
): RequestMeaning {
  const values: Values = [];
  const queries = splitQueries(tokens).map((query) => normalize(query, parameters, values));
  const [, meaning] = RULES.find(
    ([start, , only = dialect]) => only === dialect && start.test(queries[0]!),
  )!;
  if (meaning.routine !== undefined || !TOUCHES_DATA.test(tokens[0]!.text)) return meaning;
  const text = queries.join(' ');
  const commonTables = Array.from(
    text.matchAll(/(\S+) (?:\( [^()]* \) )?as (?:(?:not )?materialized )?\( \)/g),
    ([, name]) => unquote(name!),
  );
  const data = queries
    .flatMap((query) => listAccesses(query, values))
    .filter((access) => isWriteAccess(access) || !commonTables.includes(access.table!));
  const [, lock] = /advisory_xact_lock\w* \( (\S+)/.exec(text) ?? [];
  if (lock !== undefined)
    data.push({ mode: 'lock', table: null, key: `advisory lock ${getValue(lock, values) ?? '?'}` });
  const writes = data.some(isWriteAccess) || /\b(?:nextval|setval|pg_notify) \(/.test(text);
  return {
    ...meaning,
    ...(writes && { effect: 'write' }),
    data,
    intake: text.includes(' skip locked') ? { step: 'request', source: POLLING } : null,
  };
}

/** Takes each subquery out of its parentheses, and divides a union. The outermost comes first. */
function splitQueries(tokens: readonly Token[]): Token[][] {
  const queries: Token[][] = [[]];
  const open = [queries[0]!];
  for (const [at, token] of tokens.entries()) {
    if (open.length > 1 && token.depth < (open.at(-1)![0]?.depth ?? 0)) open.pop();
    const isUnion = /^(?:union|except|intersect)$/.test(token.text);
    const isSubquery =
      tokens[at - 1]?.text === '(' &&
      tokens[at + 1]?.text !== '(' &&
      /^(?:select|with|insert|update|delete)$/.test(token.text);
    if (isUnion) open.pop();
    if (isUnion || isSubquery) open.push(queries[queries.push([]) - 1]!);
    open.at(-1)!.push(token);
  }
  return queries;
}

/** Writes a query as lower-case words with one space between them, and each value as `#index`. */
function normalize(query: readonly Token[], parameters: readonly string[], values: Values): string {
  let clause = '';
  const words = query.flatMap(({ kind, text, depth }, at) => {
    const [isNested, previous] = [depth > query[0]!.depth, query[at - 1]?.text];
    if (kind === 'string') return `#${values.push(readLiteral(text)) - 1}`;
    if (/^\d/.test(text))
      return `#${values.push(readLiteral(previous === '$' ? parameters[Number(text) - 1] : text)) - 1}`;
    // `extract(year from x)` and `is distinct from x` name no table.
    if (text === 'from' && (isNested || previous === 'distinct')) return 'of';
    if (!isNested && CLAUSE.test(text)) clause = text;
    if (text === ',' && !isNested && clause === 'truncate') return 'truncate';
    if (text === ',' && !isNested && (clause === 'from' || clause === 'using')) return 'join';
    return text === '$' ? [] : text.toLowerCase().replaceAll(/(?<=".*)[ .()#]/g, '_');
  });
  return words.join(' ').replaceAll(' . ', '.');
}

function readLiteral(text = ''): string | null {
  if (/^-?\d/.test(text)) return text;
  return /^e?'(.*)'$/is.exec(text)?.[1]!.replaceAll(/''|\\'/g, "'") ?? null;
}

function listAccesses(query: string, values: Values): DataAccess[] {
  const locks = / for (?:no key |key )?(?:update|share)\b| lock in share mode/.test(query);
  const [, condition = ''] = / where (.*)/.exec(query) ?? [];
  const equalities = condition.includes(' or ') ? [] : [...condition.matchAll(EQUALITY)];
  const tables = [...query.matchAll(TABLE)].filter(
    ([, verb, , isCall]) => isCall === undefined || verb === 'insert' || verb === 'replace',
  );
  const inserts = /^(?:insert|replace)$/.test(tables[0]?.[1] ?? '');
  return tables.flatMap(([, verb = '', name = '', , alias], index) => {
    const table = unquote(name);
    if (inserts && index === 0) {
      const isUpsert = / (?:do|key) update /.test(query);
      const mode = verb === 'replace' ? 'replace' : isUpsert ? 'update' : 'insert';
      return toAccesses(mode, table, ...findInsertedKeys(query), values);
    }
    // A column without a table is taken to belong to the first one that the condition applies to.
    const own = equalities.filter(
      ([, owner, column = '']) =>
        !column.startsWith('#') &&
        (owner === undefined ? index === Number(inserts) : owner === name || owner === alias),
    );
    const [, , column, value, list] = own.find((one) => unquote(one[2]!) === 'id') ?? own[0] ?? [];
    const deletes = /^(?:delete|truncate)/.test(verb);
    const reads = /^(?:from|join|using)$/.test(verb);
    const mode = deletes ? 'delete' : !reads ? 'update' : locks ? 'lock' : 'read';
    return toAccesses(mode, table, column, (value ?? list)?.split(' , ') ?? [], values);
  });
}

/** Returns the column that identifies the new rows, and its value in each of them. */
function findInsertedKeys(query: string): [column: string | undefined, words: string[]] {
  const [, names = '', rows = ''] = /\( ([^()]*) \) values \( (.*)/.exec(query) ?? [];
  const columns = names.split(' , ').map(unquote);
  const column = unquote(/ on conflict \( (\S+) \)/.exec(query)?.[1] ?? 'id');
  const at = columns.indexOf(column);
  // The commas of a function call do not separate columns.
  const flat = rows.replaceAll(/[a-z] \( [^()]*\)/g, '').split(' ) , ( ');
  return [column, at < 0 ? [] : flat.map((row) => row.split(/ [,)](?: |$)/)[at] ?? '')];
}

function toAccesses(
  mode: DataAccess['mode'],
  table: string,
  column: string | undefined,
  words: readonly string[],
  values: Values,
): DataAccess[] {
  const keys = words.map((word) => getValue(word, values));
  if (keys.length === 0 || keys.includes(null)) return [{ mode, table, key: null }];
  return keys.map((key) => ({ mode, table, key, column: unquote(column!) }));
}

function getValue(word: string, values: Values): string | null {
  return values[Number(/^#(\d+)(?: : : \S+)?$/.exec(word)?.[1])] ?? null;
}

function unquote(name: string): string {
  return name.replaceAll('"', '');
}
