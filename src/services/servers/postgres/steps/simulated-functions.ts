const TIMES = ['now', 'transaction_timestamp', 'statement_timestamp', 'clock_timestamp'];

/**
 * Defines a replacement that reads the simulated time from a per-backend file. Line 1 holds the
 * transaction's start time and line 2 the statement's.
 */
const defineTimeFunction = (name: string): string => {
  const line = name === 'now' || name === 'transaction_timestamp' ? 1 : 2;
  return `alter function pg_catalog.${name}() rename to host_${name};
    create function pg_catalog.${name}() returns timestamptz language sql stable parallel safe as
    $$ select split_part(pg_read_file('clocks/' || pg_backend_pid()), e'\\n', ${line})::timestamptz $$;`;
};

/**
 * SQL that replaces the server's time and UUID functions with deterministic ones. `random()` is
 * seeded with `setseed`.
 */
export const HOST_FUNCTIONS = `${TIMES.map(defineTimeFunction).join('\n')}
  alter function pg_catalog.gen_random_uuid() rename to host_gen_random_uuid;
  create function pg_catalog.gen_random_uuid() returns uuid language sql volatile as
  $$ select overlay(overlay(md5(random()::text || random()::text) placing '4' from 13) placing '8' from 17)::uuid $$;`;

/** SQL time keywords, which cannot be redefined, and the equivalent function calls. */
const TIME_KEYWORDS: Readonly<Record<string, string>> = {
  current_timestamp: 'now()',
  localtimestamp: '(now()::timestamp)',
  current_date: '(now()::date)',
  current_time: '(now()::timetz)',
  localtime: '(now()::time)',
};
/** Also matches quoted strings and identifiers, so that they can be left unchanged. */
const TOKENS = new RegExp(
  `'(?:[^']|'')*'|"[^"]*"|\\b(${Object.keys(TIME_KEYWORDS).join('|')})\\b(?:\\s*\\(\\s*\\d\\s*\\))?`,
  'gi',
);

export function withSimulatedTime(sql: string): string {
  return sql.replaceAll(TOKENS, (token, keyword?: string) =>
    keyword === undefined ? token : TIME_KEYWORDS[keyword.toLowerCase()]!,
  );
}
