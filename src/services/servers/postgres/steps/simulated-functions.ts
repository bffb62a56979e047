const TIMES = ['now', 'transaction_timestamp', 'statement_timestamp', 'clock_timestamp'];

/** The time of the run: two lines that are written for each backend before it works, the transaction's and the statement's. */
const timeFunction = (name: string): string => {
  const line = name === 'now' || name === 'transaction_timestamp' ? 1 : 2;
  return `alter function pg_catalog.${name}() rename to host_${name};
    create function pg_catalog.${name}() returns timestamptz language sql stable parallel safe as
    $$ select split_part(pg_read_file('clocks/' || pg_backend_pid()), e'\\n', ${line})::timestamptz $$;`;
};

/** Puts functions of the run's time and chance in the place of the server's own. `random()` follows `setseed`. */
export const HOST_FUNCTIONS = `${TIMES.map(timeFunction).join('\n')}
  alter function pg_catalog.gen_random_uuid() rename to host_gen_random_uuid;
  create function pg_catalog.gen_random_uuid() returns uuid language sql volatile as
  $$ select overlay(overlay(md5(random()::text || random()::text) placing '4' from 13) placing '8' from 17)::uuid $$;`;

/** Words of SQL that are no functions, and what says the same. */
const WORDS: Readonly<Record<string, string>> = {
  current_timestamp: 'now()',
  localtimestamp: '(now()::timestamp)',
  current_date: '(now()::date)',
  current_time: '(now()::timetz)',
  localtime: '(now()::time)',
};
/** Texts and names in quotes stay as they are. */
const TOKENS = new RegExp(
  `'(?:[^']|'')*'|"[^"]*"|\\b(${Object.keys(WORDS).join('|')})\\b(?:\\s*\\(\\s*\\d\\s*\\))?`,
  'gi',
);

export function withSimulatedTime(sql: string): string {
  return sql.replaceAll(TOKENS, (token, word?: string) =>
    word === undefined ? token : WORDS[word.toLowerCase()]!,
  );
}
