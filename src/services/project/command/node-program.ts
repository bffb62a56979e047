import { join, resolve } from 'node:path';

import { listAncestors } from '../../../util/index.ts';
import type { CommandPlan, NodeStart } from '../../runtime/index.ts';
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

type Flags = ParsedOptions['options'];

/** The flags of `node` whose value may be the next argument. */
export const VALUED_NODE_FLAGS =
  '-r --require --import --loader --experimental-loader -C --conditions --env-file --env-file-if-exists ' +
  '-e --eval -p --print --run --watch-path --disable-warning --dns-result-order --unhandled-rejections ' +
  '--inspect-port --diagnostic-dir --max-old-space-size --max_old_space_size --max-semi-space-size --stack-trace-limit';

/** Flags that only affect diagnostics or resources, not what a program does. */
const HARMLESS_FLAG = new RegExp(
  `^--(?:${[
    'max-(?:old|semi)-space-size(?:-percentage)?',
    'optimize-for-size|gc-interval|stack-size',
    'no-(?:warnings|deprecation|node-snapshot)',
    'disable-warning',
    'trace-[a-z-]+',
    'stack-trace-limit',
    'inspect(?:-port|-brk|-wait)?',
    'watch(?:-[a-z-]+)?',
    '(?:heapsnapshot|report)-[a-z-]+',
    '(?:cpu|heap)-prof[a-z-]*',
    'diagnostic-dir',
    'dns-result-order',
    'use-(?:openssl|bundled|system)-ca',
  ].join('|')})=|^--unhandled-rejections=throw$`,
);
/** Flags for what a simulated process always does. */
const IMPLIED_FLAG =
  /^--(?:enable-source-maps|experimental-(?:strip-types|transform-types|fetch|modules|json-modules|require-module|detect-module|sqlite|websocket|global-webcrypto))$/;
/** Preloads that compile TypeScript, map its paths or map stack traces, as the module loader does. */
const REPLACED_PRELOAD =
  /(?:^|node_modules\/)(?:tsx|ts-node|ts-node-maintained|@swc-node\/register|@swc\/register|@oxc-node\/core|esbuild-register|sucrase\/register|tsconfig-paths|jiti\/register|tsimp|source-map-support\/register)(?:[/.]|$)/;
/** The command that ts-node documents for registering its loader through a `data:` URL. */
const INLINE_REGISTRATION = /^data:.*register\(["'](?:ts-node|tsx)\b/;
const EXTENSIONS = ['', '.js', '.json', '.ts', '.mts', '.cts', '.tsx'];

/** Resolves `node [flags] script [arguments]`. */
export function resolveNode(args: readonly string[], invocation: Invocation): CommandPlan {
  const { options, operands, get } = parseOptions(args, VALUED_NODE_FLAGS);
  const [script] = get('--run');
  if (script !== undefined)
    return invocation.run(
      ['npm', 'run', '--ignore-scripts', script, '--', ...operands],
      invocation,
    );
  return startScript(options, operands, invocation);
}

/** Resolves a script and its arguments, for `node` or a program that stands in for it. */
export function startScript(
  flags: Flags,
  [script, ...argv]: readonly string[],
  invocation: Invocation,
): CommandPlan {
  if (script === undefined || flags.some(([name]) => /^(?:-e|-p|--eval|--print)$/.test(name)))
    throw new ProjectError('node needs a script file', 'Put the code in a file, and name it.');
  const entry = findEntry(resolve(invocation.cwd, script), invocation.cwd);
  return { kind: 'node', start: createStart(entry, argv, flags, invocation) };
}

/** Applies the flags, `NODE_OPTIONS` and env files of one process. */
export function createStart(
  entry: string,
  argv: readonly string[],
  flags: Flags,
  invocation: Invocation,
): NodeStart {
  const { cwd, ignored } = invocation;
  const env = { ...readEnvFiles(flags, cwd), ...invocation.env };
  const [unsupported] = findUnsupportedVariables(env);
  if (unsupported !== undefined) {
    const { variable, message, fix } = unsupported;
    throw Object.assign(new ProjectError(message, fix), { variable });
  }
  const inherited = annotateErrors(
    () => readFlags(splitNodeOptions(env['NODE_OPTIONS'] ?? ''), ' in NODE_OPTIONS', invocation),
    (error) => {
      error.variable = 'NODE_OPTIONS';
    },
  );
  const own = flags.filter(([name]) => !name.startsWith('--env-file'));
  const all = [...inherited, ...readFlags(own, '', invocation)];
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
  };
}

function readEnvFiles(flags: Flags, cwd: string): Variables {
  const files = flags.flatMap(([name, value]) => {
    const file = resolve(cwd, value);
    const isRead =
      name === '--env-file' || (name === '--env-file-if-exists' && getKind(file) !== null);
    return isRead ? [file] : [];
  });
  return Object.fromEntries(files.flatMap((file) => Object.entries(readEnvFile(file, 'node'))));
}

function splitNodeOptions(text: string): Flags {
  const tokens = text.match(/(?:"(?:\\.|[^"\\])*"|\S)+/g) ?? [];
  const args = tokens.map((token) => token.replaceAll('"', ''));
  return parseOptions(args, VALUED_NODE_FLAGS, 'anywhere').options;
}

/** Returns the flags that the process must apply, by their long names. */
function readFlags(flags: Flags, source: string, { cwd, ignored }: Invocation): Flags {
  return flags.flatMap(([written, value]): Flags => {
    const name = written
      .replaceAll('_', '-')
      .replace(/^-r$/, '--require')
      .replace(/^-C$/, '--conditions');
    const isPreload = name === '--require' || name === '--import';
    const isLoader = name === '--loader' || name === '--experimental-loader';
    if (
      (isPreload || isLoader) &&
      (REPLACED_PRELOAD.test(value) || INLINE_REGISTRATION.test(value))
    )
      return [];
    if (isPreload) checkPreload(value, cwd);
    if (isPreload || name === '--conditions') return [[name, value]];
    if (IMPLIED_FLAG.test(name)) return [];
    // Tracing packages use a loader to observe imports, and the service works without it.
    if (
      isLoader &&
      /^(?:@opentelemetry\/|import-in-the-middle|dd-trace|newrelic|@sentry\/)/.test(value)
    )
      ignored.add(`${name} ${value}${source}`);
    else if (HARMLESS_FLAG.test(`${name}=${value}`)) ignored.add(name + source);
    else
      throw new ProjectError(
        `the Node.js flag ${isLoader ? `${name} ${value}` : name} is not simulated`,
        isLoader
          ? 'Remove it: TypeScript needs no loader. For other file types, start the built files.'
          : `Remove it from ${source === '' ? 'the command' : 'NODE_OPTIONS'}.`,
      );
    return [];
  });
}

function checkPreload(specifier: string, cwd: string): void {
  if (/^\.{0,2}\//.test(specifier)) findEntry(resolve(cwd, specifier), cwd);
  else if (specifier.startsWith('data:'))
    throw new ProjectError('a data: URL cannot be preloaded', 'Put the code in a file.');
}

/** Finds the file that `node` would run, or explains how to build it. */
function findEntry(path: string, cwd: string): string {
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
  if (found !== undefined) return found;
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
