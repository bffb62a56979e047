import { join, resolve } from 'node:path';

import { listAncestors } from '../../../util/index.ts';
import { isTypeScriptLoader, type CommandPlan, type NodeStart } from '../../runtime/index.ts';
import { findUnsupportedVariables, listIgnoredVariables } from './node-variables.ts';
import {
  annotateErrors,
  createNotFoundError,
  findPackage,
  getKind,
  PROJECT_FILES,
  ProjectError,
  readManifest,
  showPath,
} from '../files/index.ts';
import { parseOptions, type Invocation, type ParsedOptions, type Variables } from './invocation.ts';
import { readEnvFile } from './env-files.ts';
import {
  classifyFlag,
  COMMAND_LINE_FLAGS,
  negateFlag,
  normalizeFlag,
  VALUED_NODE_FLAGS,
} from './node-flags.ts';
import { runNodeScript } from './package-managers.ts';
import { isBuiltSource } from './package-starts.ts';

type Flags = ParsedOptions['options'];

/** Preloads that map paths or stack traces, as the module loader does for a compiled program. */
const PATHS_PRELOAD = /(?:^|node_modules\/)tsconfig-paths(?:[/.]|$)/;
const MAPS_PRELOAD = /(?:^|node_modules\/)source-map-support\/register(?:[/.]|$)/;
/** Tracing packages use a loader to observe imports, and the service works without it. */
const TRACING_LOADER = /^(?:@opentelemetry\/|import-in-the-middle|dd-trace|newrelic|@sentry\/)/;
const LOADING_FLAG = /^--(?:require|import|experimental-loader)$/;
const EXTENSIONS = ['', '.js', '.json', '.ts', '.mts', '.cts', '.tsx'];

/** Resolves `node [flags] script [arguments]`. */
export function resolveNode(args: readonly string[], invocation: Invocation): CommandPlan {
  const { options, operands, get } = parseOptions(args, VALUED_NODE_FLAGS);
  const script = get('--run').at(-1);
  if (script === undefined) {
    const execArgv = args.slice(0, args.length - operands.length).filter((arg) => arg !== '--');
    return startScript(options, operands, invocation, { execArgv });
  }
  // The flags do not reach the script, not even `--env-file`.
  readFlags(options, '', invocation, false);
  return runNodeScript(script, operands, invocation);
}

export interface ScriptSettings {
  /** True if a runner such as tsx compiles the script. */
  readonly isCompiled?: boolean;
  readonly execArgv?: readonly string[];
}

/** Resolves a script and its arguments, for `node` or a program that stands in for it. */
export function startScript(
  flags: Flags,
  [script, ...argv]: readonly string[],
  invocation: Invocation,
  settings: ScriptSettings = {},
): CommandPlan {
  if (script === undefined || flags.some(([name]) => /^(?:-e|-pe?|--eval|--print)$/.test(name)))
    throw new ProjectError('node needs a script file', 'Put the code in a file, and name it.');
  const { cwd } = invocation;
  // The value of an unknown flag looks like the script, so the flag must be reported first.
  const plain = flags.filter(([name]) => !LOADING_FLAG.test(normalizeFlag(name)));
  readFlags(plain, '', { ...invocation, ignored: new Set() }, true);
  const { entry, isNamed } = findEntry(resolve(cwd, script), cwd);
  // Node.js does not add or replace an extension to find TypeScript, so the command meant its output.
  const isCompiled =
    settings.isCompiled === true ||
    (/\.[cm]?tsx?$/.test(entry) && (!isNamed || isBuiltSource(entry, cwd)));
  const start = createStart(entry, argv, flags, invocation, { ...settings, isCompiled });
  return { kind: 'node', start };
}

/** Applies the flags, `NODE_OPTIONS` and env files of one process. */
export function createStart(
  entry: string,
  argv: readonly string[],
  flags: Flags,
  invocation: Invocation,
  settings: ScriptSettings,
): NodeStart {
  const { cwd, ignored } = invocation;
  const env = { ...readEnvFiles(flags, cwd), ...invocation.env };
  const [unsupported] = findUnsupportedVariables(env);
  if (unsupported !== undefined) {
    const { variable, message, fix } = unsupported;
    throw Object.assign(new ProjectError(message, fix), { variable });
  }
  const inVariable = <T>(work: () => T): T =>
    annotateErrors(work, (error) => {
      error.variable = 'NODE_OPTIONS';
    });
  const inherited = inVariable(() => splitNodeOptions(env['NODE_OPTIONS'] ?? ''));
  const isCompiled = settings.isCompiled === true || [...inherited, ...flags].some(isLoaderFlag);
  const all = [
    ...inVariable(() => readFlags(inherited, ' in NODE_OPTIONS', invocation, isCompiled)),
    ...readFlags(flags, '', invocation, isCompiled),
  ];
  const values = new Map<string, string>();
  for (const [name, value] of all) values.set(name, value).delete(negateFlag(name));
  for (const variable of listIgnoredVariables(env)) ignored.add(variable);
  const get = (flag: string): string[] =>
    all.filter(([name]) => name === flag).map(([, value]) => value);
  const preloads = { require: get('--require'), import: get('--import') };
  return {
    entry,
    argv,
    env,
    unset: invocation.unset,
    cwd,
    preloads,
    conditions: get('--conditions'),
    stripsTypes: !isCompiled,
    flags: { execArgv: settings.execArgv ?? [], values: Object.fromEntries(values) },
  };
}

function readEnvFiles(flags: Flags, cwd: string): Variables {
  const files = flags.flatMap(([written, value]) => {
    const name = normalizeFlag(written);
    const file = resolve(cwd, value);
    const isRead =
      name === '--env-file' || (name === '--env-file-if-exists' && getKind(file) !== null);
    return isRead ? [file] : [];
  });
  return Object.fromEntries(files.flatMap((file) => Object.entries(readEnvFile(file, 'node'))));
}

function splitNodeOptions(text: string): Flags {
  const tokens = text.match(/(?:"(?:\\.|[^"\\])*"|\S)+/g) ?? [];
  const args = tokens.map((token) =>
    token.replaceAll(/"((?:\\.|[^"\\])*)"/g, (_, quoted: string) =>
      quoted.replaceAll(/\\(.)/g, '$1'),
    ),
  );
  const { options } = parseOptions(args, VALUED_NODE_FLAGS, 'anywhere');
  const misplaced = options.find(([name]) => COMMAND_LINE_FLAGS.includes(normalizeFlag(name)));
  if (misplaced === undefined) return options;
  throw new ProjectError(
    `Node.js does not allow ${misplaced[0]} in NODE_OPTIONS`,
    'Move it to the command.',
  );
}

function isLoaderFlag([name, value]: Flags[number]): boolean {
  return LOADING_FLAG.test(normalizeFlag(name)) && isTypeScriptLoader(value);
}

/** Returns the flags that the process may have to apply, by their long names. */
function readFlags(
  flags: Flags,
  source: string,
  { cwd, ignored }: Invocation,
  isCompiled: boolean,
): Flags {
  return flags.flatMap(([written, value]): Flags => {
    const name = normalizeFlag(written);
    const isLoader = name === '--experimental-loader';
    const isImplied = LOADING_FLAG.test(name)
      ? isTypeScriptLoader(value) ||
        MAPS_PRELOAD.test(value) ||
        (isCompiled && PATHS_PRELOAD.test(value))
      : (isCompiled && name === '--no-strip-types') ||
        (name === '--unhandled-rejections' && value === 'throw');
    if (isImplied) return [];
    const shown = isLoader ? `${written} ${value}` : written.replaceAll('_', '-');
    const kind = isLoader && TRACING_LOADER.test(value) ? 'no-effect' : classifyFlag(name, value);
    if (kind === null || kind === 'refused')
      throw new ProjectError(
        kind === null
          ? `${shown} is not a flag of Node.js 26, or is an option of V8 that is not simulated`
          : `the Node.js flag ${shown} is not simulated`,
        adviseFlag(name, source === '' ? 'the command' : 'NODE_OPTIONS'),
      );
    if (kind === 'no-effect') ignored.add(shown + source);
    if (LOADING_FLAG.test(name) && /^\.{0,2}\//.test(value)) findEntry(resolve(cwd, value), cwd);
    return [[name, value]];
  });
}

function adviseFlag(name: string, place: string): string {
  if (name === '--experimental-loader')
    return 'For TypeScript, use --import tsx. For other file types, start the built files.';
  if (name === '--config-file') return 'Write the options of the file as flags instead.';
  if (name === '--experimental-transform-types')
    return 'To run enums and other syntax that needs a compiler, use --import tsx.';
  return `Remove it from ${place}.`;
}

/**
 * Finds the file that `node` would run, or explains how to build it. `isNamed` is false if its
 * extension was added or replaced.
 */
function findEntry(path: string, cwd: string): { entry: string; isNamed: boolean } {
  const main = getKind(path) === 'folder' ? readManifest(path, PROJECT_FILES)?.main : undefined;
  const bases = [
    path,
    ...(main === undefined ? [] : [join(path, main), join(path, main, 'index')]),
    join(path, 'index'),
  ];
  const found = bases
    .flatMap((base) => [
      ...EXTENSIONS.map((end) => base + end),
      base.replace(/\.([cm]?)js$/, '.$1ts'),
    ])
    .find((file) => getKind(file) === 'file');
  if (found !== undefined) return { entry: found, isNamed: bases.includes(found) };
  const missing = main === undefined ? path : join(path, main);
  throw createNotFoundError(missing, adviseBuild(missing, cwd));
}

function adviseBuild(missing: string, cwd: string): string {
  const isOutput = /(?:^|[\\/])(?:dist|build|out|lib|\.next|\.output)(?:[\\/]|$)/.test(
    showPath(missing),
  );
  for (const folder of isOutput ? listAncestors(findPackage(missing) ?? cwd) : []) {
    const names = Object.keys(readManifest(folder, PROJECT_FILES)?.scripts ?? {});
    const script =
      names.find((name) => name === 'build') ??
      names.find((name) => /^(?:build|compile)/.test(name));
    if (script === undefined) continue;
    const where = folder === process.cwd() ? '' : ` in ${showPath(folder)}`;
    return `Run \`npm run ${script}\`${where} first, or start the TypeScript source.`;
  }
  return `Correct the path, which is relative to ${cwd === process.cwd() ? 'the working directory' : showPath(cwd)}.`;
}
