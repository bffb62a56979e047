// Environment variables that Node.js itself reads. A simulated process is not started by `node`, so
// they have no effect on it.

type Variables = Readonly<Record<string, string | number | boolean | undefined>>;

export interface UnsupportedVariable {
  readonly variable: string;
  readonly message: string;
  readonly fix: string;
}

/** Flags that only affect diagnostics or resources, not what a program does. */
const HARMLESS_FLAG = new RegExp(
  `^--(?:${[
    'max-(?:old|semi)-space-size(?:-percentage)?',
    'enable-source-maps',
    'no-(?:warnings|deprecation)',
    'disable-warning',
    'trace-[a-z-]+',
    'stack-trace-limit',
    'inspect(?:-port)?',
    '(?:heapsnapshot|report)-[a-z-]+',
    '(?:cpu|heap)-prof[a-z-]*',
    'diagnostic-dir',
    'dns-result-order',
    'use-(?:openssl|bundled|system)-ca',
    'experimental-(?:strip-types|fetch)',
  ].join('|')})(?:=|$)|^--unhandled-rejections=throw$`,
);
const PRELOAD_FLAG = /^(?:-r|--require|--import|--(?:experimental-)?loader)$/;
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
  [
    'TZ',
    [
      /^:?(?:Etc\/)?(?:UTC|GMT|Universal|Zulu)0?$/i,
      'Services always run in UTC; pass `timeZone` to Intl in the code',
    ],
  ],
  ['LANG', LOCALE],
  ['LC_ALL', LOCALE],
  ['NODE_PATH', [/^$/, 'Import by relative path, or from node_modules']],
  ['NODE_PRESERVE_SYMLINKS', [/^0$/, 'Symbolic links are always resolved']],
  ['NODE_USE_ENV_PROXY', [/^0$/, 'Services always connect directly']],
]);

/**
 * Finds the settings that would change what the service does under Node.js, but not in a
 * simulation.
 */
export function findUnsupportedVariables(env: Variables): UnsupportedVariable[] {
  const flags = parseFlags(env).filter((flag) => !HARMLESS_FLAG.test(flag));
  return [
    ...flags.map((flag) => {
      const name = flag.split('=')[0]!;
      return {
        variable: 'NODE_OPTIONS',
        message: `the Node.js flag ${name} is not simulated`,
        fix: PRELOAD_FLAG.test(name)
          ? 'Remove it, and use an entry file that imports the preloaded module first and then the service.'
          : 'Remove it from NODE_OPTIONS.',
      };
    }),
    ...Object.entries(env).flatMap(([variable, value]) => {
      const rule = UNSUPPORTED_VARIABLES.get(variable);
      if (rule === undefined || value === undefined || value === '' || rule[0].test(String(value)))
        return [];
      const message = `${variable}=${JSON.stringify(String(value))} is not simulated`;
      return [{ variable, message, fix: `Remove it. ${rule[1]}.` }];
    }),
  ];
}

/** Lists the flags and variables that are ignored without changing what the service does. */
export function listIgnoredSettings(env: Variables): string[] {
  return [
    ...parseFlags(env).map((flag) => `${flag.split('=')[0]!} in NODE_OPTIONS`),
    ...Object.keys(env).filter((variable) => HARMLESS_VARIABLES.has(variable)),
  ];
}

/**
 * Returns each flag as `--name` or `--name=value`. Node.js accepts underscores in names, and a
 * space before the value.
 */
function parseFlags({ NODE_OPTIONS: text }: Variables): string[] {
  const flags: string[] = [];
  for (const token of String(text ?? '').match(/(?:"(?:\\.|[^"\\])*"|\S)+/g) ?? []) {
    const bare = token.replaceAll('"', '');
    const last = flags.at(-1);
    if (!bare.startsWith('-') && last?.includes('=') === false)
      flags.splice(-1, 1, `${last}=${bare}`);
    else flags.push(bare.replace(/^[^=]*/, (name) => name.replaceAll('_', '-')));
  }
  return flags;
}
