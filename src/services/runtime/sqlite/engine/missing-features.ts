// The native drivers are compiled with some features that the WebAssembly build lacks. SQL that
// needs one must not fail as if it were wrong.

interface MissingFeature {
  readonly feature: string;
  readonly advice: string;
}

export const EXTENSION_ADVICE: string =
  'Native SQLite extensions cannot be loaded. Skip the call in simulations, for example with an environment variable.';

/** The name by which `Driver.extensions` declares `UPDATE ... LIMIT` and `DELETE ... LIMIT`. */
const WRITE_LIMIT = 'update_delete_limit';

/** Returns null if the real driver would fail with this error too. */
export function findMissingFeature(
  message: string,
  sql: string,
  extensions: RegExp,
): MissingFeature | null {
  const [, kind, name = ''] = /^no such (module|function): (\w+)$/.exec(message) ?? [];
  if (kind !== undefined && extensions.test(name.toLowerCase())) {
    const advice = /^fts/i.test(name) ? 'Use FTS5 instead.' : 'Skip this SQL in simulations.';
    return { feature: `the SQL ${kind} ${name}`, advice };
  }
  const isLimitedWrite =
    /^near "(?:limit|order)": syntax error$/i.test(message) && /^\s*(?:update|delete)\b/i.test(sql);
  if (!isLimitedWrite || !extensions.test(WRITE_LIMIT)) return null;
  return {
    feature: 'LIMIT in UPDATE or DELETE',
    advice: 'Move it into a subquery: WHERE rowid IN (SELECT rowid ... LIMIT n).',
  };
}
