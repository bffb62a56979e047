// Programs that compile a script or restart it when files change. The module loader compiles
// TypeScript itself, and project files never change during a run, so the script is started directly.

import { extname, join, resolve } from 'node:path';

import type { CommandPlan } from '../../runtime/index.ts';
import { PROJECT_FILES, ProjectError, readJson, readManifest } from '../files/index.ts';
import {
  checkOptions,
  parseOptions,
  quoteWord,
  type Invocation,
  type ParsedOptions,
  type Program,
  type Variables,
} from './invocation.ts';
import { VALUED_NODE_FLAGS } from './node-flags.ts';
import { startScript } from './node-program.ts';
import { resolveScript } from './shell.ts';

interface RunnerOptions {
  /** The runner's own options that take a value. */
  readonly valued: string;
  readonly switches: string;
  /** The options that name the `tsconfig.json`, and the variable that does the same. */
  readonly project?: readonly [options: string, variable: string];
}

const COMPILED = { isCompiled: true };

const TSX: RunnerOptions = {
  valued: '--tsconfig --include --exclude --ignore',
  switches: '--no-cache --clear-screen',
  project: ['--tsconfig', 'TSX_TSCONFIG_PATH'],
};
const TS_NODE: RunnerOptions = {
  valued: '-P --project --watch --ignore-watch --debounce --interval',
  switches:
    '-T --transpile-only --transpileOnly --files --swc --esm --prefer-ts-exts --prefer-ts --log-error --pretty ' +
    '--respawn --exit-child --rs --poll --clear --cls --quiet --no-notify --notify --no-deps --all-deps --tree-kill --debug',
  project: ['-P --project', 'TS_NODE_PROJECT'],
};
const NODEMON: RunnerOptions = {
  valued:
    '-w --watch -e --ext -i --ignore -d --delay -s --signal -x --exec --config -P --polling-interval',
  switches:
    '-L --legacy-watch -q --quiet -V --verbose -I --no-stdin --exitcrash --no-colors -C --on-change-only',
};

/** Returns the options that the runner passes on to `node`. */
function listNodeFlags(
  { options }: ParsedOptions,
  { valued, switches }: RunnerOptions,
): ParsedOptions['options'] {
  const own = `${valued} ${switches}`.split(' ');
  return options.filter(([name]) => !own.includes(name));
}

function withEnv(invocation: Invocation, env: Variables): Invocation {
  return { ...invocation, env: { ...invocation.env, ...env } };
}

function createRunner(runner: RunnerOptions): Program {
  return (args, invocation) => {
    const parsed = parseOptions(args, `${runner.valued} ${VALUED_NODE_FLAGS}`);
    const [options, variable] = runner.project!;
    const project = parsed.get(...options.split(' ')).at(-1);
    const env = project === undefined ? {} : { [variable]: project };
    return startScript(
      listNodeFlags(parsed, runner),
      parsed.operands,
      withEnv(invocation, env),
      COMPILED,
    );
  };
}

interface NodemonConfig {
  readonly exec?: string;
  readonly execMap?: Readonly<Record<string, string>>;
  readonly script?: string;
  readonly env?: Readonly<Record<string, unknown>>;
}

function resolveNodemon(args: readonly string[], invocation: Invocation): CommandPlan {
  const { cwd } = invocation;
  const parsed = parseOptions(args, `${NODEMON.valued} ${VALUED_NODE_FLAGS}`, 'anywhere');
  const manifest = readManifest(cwd, PROJECT_FILES) ?? {};
  const config: NodemonConfig = {
    ...manifest.nodemonConfig,
    ...readJson(resolve(cwd, parsed.get('--config')[0] ?? 'nodemon.json'), PROJECT_FILES),
  };
  const exec = parsed.get('-x', '--exec')[0] ?? config.exec;
  const fallback =
    config.script ?? (exec === undefined ? (manifest.main ?? 'index.js') : undefined);
  const operands =
    parsed.operands.length > 0 || fallback === undefined ? parsed.operands : [fallback];
  // Other options go to `node` before the script, and to the script after it.
  const scriptAt = args.indexOf(operands[0] ?? '');
  const flags = listNodeFlags(parsed, NODEMON).map(([name, value]) => ({
    word: value === '' ? name : `${name}=${value}`,
    isLate: scriptAt >= 0 && args.findIndex((arg) => arg.split('=')[0] === name) > scriptAt,
  }));
  const pick = (isLate: boolean): string[] =>
    flags.filter((flag) => flag.isLate === isLate).map(({ word }) => word);
  const words = [
    ...pick(false),
    ...operands.slice(0, 1),
    ...pick(true),
    ...operands.slice(1),
    ...parsed.rest,
  ];
  const env = Object.entries(config.env ?? {}).map(
    ([name, value]) => [name, String(value)] as const,
  );
  const runner = (operands[0] ?? '').endsWith('.ts') ? 'ts-node' : 'node';
  const text = [
    exec ?? config.execMap?.[extname(operands[0] ?? '').slice(1)] ?? runner,
    ...words.map(quoteWord),
  ].join(' ');
  return resolveScript({ text }, withEnv(invocation, Object.fromEntries(env)));
}

interface NestProject {
  readonly sourceRoot?: string;
  readonly entryFile?: string;
  readonly compilerOptions?: { readonly tsConfigPath?: string };
  readonly projects?: Readonly<Record<string, NestProject>>;
}

/** Resolves `nest start` to the source of the entry file that it would build. */
function resolveNest(args: readonly string[], invocation: Invocation): CommandPlan {
  const valued = '-c --config -p --path -b --builder --entryFile --sourceRoot --env-file';
  const parsed = parseOptions(args, valued, 'anywhere');
  checkOptions(
    'nest',
    parsed,
    `${valued} -w --watch -d --debug --watchAssets --preserveWatchOutput --webpack --tsc --type-check`,
  );
  const [command, name] = parsed.operands;
  if (command !== 'start')
    throw new ProjectError('only `nest start` can be simulated', 'Use it instead.');
  const root: NestProject =
    readJson(
      resolve(invocation.cwd, parsed.get('-c', '--config')[0] ?? 'nest-cli.json'),
      PROJECT_FILES,
    ) ?? {};
  // `--debug` may be followed by an address.
  const isNamed = name !== undefined && !/^[\d.:]+$/.test(name);
  if (isNamed && root.projects?.[name] === undefined)
    throw new ProjectError(`nest-cli.json has no project "${name}"`, 'Correct the name.');
  const project = { ...root, ...(isNamed ? root.projects![name] : {}) };
  const script = join(
    parsed.get('--sourceRoot')[0] ?? project.sourceRoot ?? 'src',
    parsed.get('--entryFile')[0] ?? project.entryFile ?? 'main',
  );
  const tsconfig = parsed.get('-p', '--path')[0] ?? project.compilerOptions?.tsConfigPath;
  return startScript(
    parsed.options.filter(([option]) => option === '--env-file'),
    [script, ...parsed.rest],
    withEnv(invocation, tsconfig === undefined ? {} : { TS_NODE_PROJECT: tsconfig }),
    COMPILED,
  );
}

function resolvePm2(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '-n --name', 'anywhere');
  const [script = '', ...others] = parsed.operands.filter((word) => word !== 'start');
  if (/\.(?:config\.[cm]?js|json|ya?ml)$/.test(script))
    throw new ProjectError(
      'a PM2 ecosystem file is not supported',
      'Set `command` to its script, and `replicas` to its number of instances.',
    );
  checkOptions('pm2', parsed, '-n --name --no-daemon --watch --raw');
  if (script === 'npm') return invocation.run([script, ...others, ...parsed.rest], invocation);
  // PM2 gives TypeScript to another interpreter than `node`.
  const isCompiled = /\.tsx?$/.test(script);
  return startScript([], [script, ...others, ...parsed.rest], invocation, { isCompiled });
}

const resolveTsx = createRunner(TSX);
const resolveTsNode = createRunner(TS_NODE);

export const SCRIPT_RUNNERS: Readonly<Record<string, Program>> = {
  tsx: (args, invocation) => resolveTsx(args[0] === 'watch' ? args.slice(1) : args, invocation),
  'ts-node': resolveTsNode,
  'ts-node-esm': resolveTsNode,
  'ts-node-transpile-only': resolveTsNode,
  'ts-node-dev': resolveTsNode,
  tsnd: resolveTsNode,
  'node-dev': resolveTsNode,
  nodemon: resolveNodemon,
  nest: resolveNest,
  pm2: resolvePm2,
  'pm2-runtime': resolvePm2,
  'pm2-docker': resolvePm2,
};
