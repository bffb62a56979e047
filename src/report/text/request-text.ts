import { isSqlStatement, type Call } from '../../sim/index.ts';

const SQL_TABLE = /^(?:\w+(?: ignore)? into|update|delete from|select\b.*?\bfrom) +([\w.]+)/i;

export function describeRequest(call: Call): string {
  return isSqlStatement(call) ? simplifySql(call.text) : getRequestText(call);
}

export function getRequestText({ text, body }: Call): string {
  return body === null ? text : `${text} ${body}`;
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
    .replace(/^(select) [^()']{60,}? (from) /i, '$1 ... $2 ')
    .replace(/^(insert into [\w.]+) \([^()]{60,}\)/i, '$1 (...)')
    .replace(/ returning [^()']{24,}$/i, '');
  const table = / join /i.test(simple) ? undefined : SQL_TABLE.exec(simple)?.[1];
  const short =
    table === undefined
      ? simple
      : simple.replaceAll(` ${table}.`, ' ').replaceAll(`(${table}.`, '(');
  // The call log cuts a long statement off, which can remove its placeholders.
  const isCut = sql.endsWith('...') || !/\$\d|\?/.test(sql);
  return list !== undefined && (isCut || !(isComplete as boolean)) ? `${short} [${list}]` : short;
}
