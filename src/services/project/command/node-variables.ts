// Environment variables that Node.js itself reads. A simulated process is not started by `node`, so
// they have no effect on it.

import { TimeZone } from '../../../util/index.ts';

type Variables = Readonly<Record<string, string | number | boolean | undefined>>;

export interface UnsupportedVariable {
  readonly variable: string;
  readonly message: string;
  readonly fix: string;
}

const HARMLESS_VARIABLES = new Set([
  'UV_THREADPOOL_SIZE',
  'NODE_NO_WARNINGS',
  'NODE_PENDING_DEPRECATION',
  'NODE_REDIRECT_WARNINGS',
  'NODE_COMPILE_CACHE',
  'NODE_V8_COVERAGE',
]);

const LOCALE = [
  /^(?:C|POSIX|en_US)(?:\.|$)/,
  'Pass the locale to Intl and toLocaleString() in the code',
] as const;
/**
 * For each variable: the values that match the simulated behaviour, and what to do about the
 * others.
 */
const UNSUPPORTED_VARIABLES: ReadonlyMap<string, readonly [RegExp, string]> = new Map<
  string,
  readonly [RegExp, string]
>([
  ['LANG', LOCALE],
  ['LC_ALL', LOCALE],
  // An absolute path is usually one of a container.
  ['NODE_PATH', [/^(?!(?:.*:)?\/)/, 'Write its folders relative to the working directory']],
  ['NODE_PRESERVE_SYMLINKS', [/^0$/, 'Symbolic links are always resolved']],
  ['NODE_USE_ENV_PROXY', [/^0$/, 'Services always connect directly']],
]);

/**
 * Finds the settings that would change what the service does under Node.js, but not in a
 * simulation.
 */
export function findUnsupportedVariables(env: Variables): UnsupportedVariable[] {
  return Object.entries(env).flatMap(([variable, value]) => {
    if (variable === 'TZ' && TimeZone.find(String(value ?? '')) === null) {
      const message = `TZ=${JSON.stringify(String(value))} is not the name of a time zone`;
      return [{ variable, message, fix: 'Use an IANA name, such as Europe/Berlin or UTC.' }];
    }
    const rule = UNSUPPORTED_VARIABLES.get(variable);
    if (rule === undefined || value === undefined || value === '' || rule[0].test(String(value)))
      return [];
    const message = `${variable}=${JSON.stringify(String(value))} is not simulated`;
    return [{ variable, message, fix: `Remove it, or set it to '' in \`env\`. ${rule[1]}.` }];
  });
}

/** Lists the variables that are ignored without changing what the service does. */
export function listIgnoredVariables(env: Variables): string[] {
  return Object.keys(env).filter((variable) => HARMLESS_VARIABLES.has(variable));
}
