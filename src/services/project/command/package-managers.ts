import { join, resolve } from 'node:path';

import { listAncestors, suggest } from '../../../util/index.ts';
import type { CommandPlan } from '../../runtime/index.ts';
import {
  checkFolder,
  findPackage,
  findWorkspace,
  getKind,
  locateValue,
  PROJECT_FILES,
  ProjectError,
  readManifest,
  showPath,
  type Manifest,
} from '../files/index.ts';
import { findBin } from './executables.ts';
import {
  checkOptions,
  parseOptions,
  quoteWord,
  type Invocation,
  type ParsedOptions,
  type Program,
  type Variables,
} from './invocation.ts';
import { chain, SUCCESS } from './plans.ts';
import { resolveScript } from './shell.ts';

const QUIET = '-s --silent -q --quiet --loglevel --no-update-notifier';
const NPM_VALUED = '-w --workspace --prefix -C --loglevel';
const PNPM_VALUED = '-F --filter -C --dir --prefix --cwd --loglevel';
const INSTALL = /^(?:install|i|ci|rebuild|prune)$/;
const BUILD_SCRIPT = /^(?:build|compile|clean)(?::|$)/;

interface ScriptRun {
  readonly name: string;
  readonly args: readonly string[];
  /** Whether the `pre` and `post` scripts run too. */
  readonly hasHooks: boolean;
  readonly isOptional: boolean;
  /** True for `node --run`, which sets other variables and has no default script. */
  readonly isNode?: boolean;
}

function skip(command: string, { skipped }: Invocation): CommandPlan {
  skipped.add(command);
  return SUCCESS;
}

function listScriptVariables(manifest: Manifest, folder: string): Variables {
  const { name, version, config = {} } = manifest;
  const fields = Object.entries({ name, version, json: join(folder, 'package.json') });
  const settings = Object.entries(config).map(([key, value]) => [`config_${key}`, value] as const);
  return Object.fromEntries(
    [...fields, ...settings]
      .filter(([, value]) => value !== undefined && typeof value !== 'object')
      .map(([key, value]) => [`npm_package_${key}`, String(value)]),
  );
}

function runScript(
  { name, args, hasHooks, isOptional, isNode = false }: ScriptRun,
  invocation: Invocation,
): CommandPlan {
  const folder = findPackage(invocation.cwd);
  if (folder === undefined)
    throw new ProjectError(
      `there is no package.json in or above ${invocation.cwd}`,
      "Set `cwd` to the project's directory.",
    );
  const manifest = readManifest(folder, PROJECT_FILES) ?? {};
  const scripts = new Map(Object.entries(manifest.scripts ?? {}));
  if (
    !isNode &&
    name === 'start' &&
    !scripts.has(name) &&
    getKind(join(folder, 'server.js')) === 'file'
  )
    scripts.set(name, 'node server.js');
  if (!scripts.has(name)) {
    if (isOptional) return SUCCESS;
    throw new ProjectError(
      `${showPath(join(folder, 'package.json'))} has no script "${name}"`,
      scripts.size === 0
        ? 'Add it, or name the program itself.'
        : `Correct the name: ${suggest(name, [...scripts.keys()])}`,
    );
  }
  if (BUILD_SCRIPT.test(name)) return skip(`npm run ${name}`, invocation);
  const events = (hasHooks ? [`pre${name}`, name, `post${name}`] : [name]).filter((event) =>
    scripts.has(event),
  );
  return chain(
    events.map((event) => {
      const script = String(scripts.get(event));
      const own = isNode
        ? { NODE_RUN_SCRIPT_NAME: name, NODE_RUN_PACKAGE_JSON_PATH: join(folder, 'package.json') }
        : {
            ...listScriptVariables(manifest, folder),
            npm_lifecycle_event: event,
            npm_lifecycle_script: script,
          };
      const env = { ...invocation.env, ...own };
      const text = [script, ...(event === name ? args.map(quoteWord) : [])].join(' ');
      return resolveScript(
        { text, locate: () => locateValue(join(folder, 'package.json'), ['scripts', event]) },
        { ...invocation, cwd: folder, env },
      );
    }),
  );
}

/** Resolves `node --run`. */
export function runNodeScript(
  name: string,
  args: readonly string[],
  invocation: Invocation,
): CommandPlan {
  return runScript({ name, args, hasHooks: false, isOptional: false, isNode: true }, invocation);
}

/** Applies the options that select a directory or a workspace. */
function enter(
  { get }: ParsedOptions,
  workspaces: readonly string[],
  invocation: Invocation,
): Invocation[] {
  const cwd = checkFolder(
    resolve(invocation.cwd, get('--prefix', '-C', '--dir', '--cwd').at(-1) ?? '.'),
  );
  const folders =
    workspaces.length === 0 ? [cwd] : workspaces.map((name) => findWorkspace(name, cwd));
  return folders.map((folder) => ({ ...invocation, cwd: folder }));
}

function resolveNpm(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, NPM_VALUED, 'anywhere');
  const [command = '', ...operands] = [...parsed.operands, ...parsed.rest];
  if (INSTALL.test(command)) return skip(`npm ${command}`, invocation);
  const isRun = command === 'run' || command === 'run-script';
  if (!isRun && !['start', 'test', 'exec', 'x'].includes(command))
    throw new ProjectError(
      `"npm ${command}" does not start a program`,
      `For a script, write "npm run ${command}".`,
    );
  const known = `${NPM_VALUED} ${QUIET} --if-present --ignore-scripts -y --yes --no`;
  const settings = parsed.options.filter(([name]) => !known.split(' ').includes(name));
  checkOptions(
    'npm',
    {
      ...parsed,
      options: settings.filter(([name]) => /^(?:-[^-]|--(?:ws|workspaces)$)/.test(name)),
    },
    '',
  );
  // npm turns the options that it does not know into variables.
  const variables = settings.map(
    ([name, value]) =>
      [`npm_config_${name.slice(2).replaceAll('-', '_')}`, value || 'true'] as const,
  );
  const env = { ...invocation.env, ...Object.fromEntries(variables) };
  const [name = '', ...rest] = isRun ? operands : [command, ...operands];
  const run = {
    name,
    args: rest,
    hasHooks: parsed.get('--ignore-scripts').length === 0,
    isOptional: parsed.get('--if-present').length > 0,
  };
  return chain(
    enter(parsed, parsed.get('-w', '--workspace'), { ...invocation, env }).map((inner) =>
      command === 'exec' || command === 'x' ? resolveNpx(operands, inner) : runScript(run, inner),
    ),
  );
}

function resolveNpx(args: readonly string[], invocation: Invocation): CommandPlan {
  const valued = `${NPM_VALUED} -p --package`;
  const parsed = parseOptions(args, valued);
  checkOptions('npx', parsed, `${valued} ${QUIET} -y --yes --no --no-install`);
  const [name = '', ...rest] = parsed.operands;
  const words = [name.replace(/(?<=.)@.*/, ''), ...rest];
  return chain(
    enter(parsed, parsed.get('-w', '--workspace'), invocation).map((inner) =>
      inner.run(words, inner),
    ),
  );
}

/** pnpm and Yarn run a script or an executable by its bare name, and pass on what follows it. */
function createManager(manager: 'pnpm' | 'yarn'): Program {
  const resolveManager: Program = (args, invocation) => {
    const parsed = parseOptions(args, PNPM_VALUED);
    const [command = 'install', ...operands] = parsed.operands;
    if (INSTALL.test(command)) return skip(`${manager} ${command}`, invocation);
    checkOptions(manager, parsed, `${PNPM_VALUED} ${QUIET} --if-present --stream`);
    const isOptional = parsed.get('--if-present').length > 0;
    const resolveIn = (inner: Invocation): CommandPlan => {
      if (command === 'workspace')
        return resolveManager(operands.slice(1), {
          ...inner,
          cwd: findWorkspace(operands[0] ?? '', inner.cwd),
        });
      if (command === 'exec' || command === 'dlx') return resolveNpx(operands, inner);
      if (command === 'run' && operands.length > 0) return resolveManager(operands, inner);
      const { scripts = {} } =
        readManifest(findPackage(inner.cwd) ?? inner.cwd, PROJECT_FILES) ?? {};
      if (
        !Object.hasOwn(scripts, command) &&
        (command === 'node' || findBin(command, inner.cwd) !== null)
      )
        return inner.run([command, ...operands], inner);
      // Yarn 2 and later, which this file configures, do not run `pre` and `post` scripts.
      const hasHooks =
        manager === 'pnpm' ||
        !listAncestors(inner.cwd).some((folder) => getKind(join(folder, '.yarnrc.yml')) !== null);
      const rest = operands[0] === '--' ? operands.slice(1) : operands;
      return runScript({ name: command, args: rest, hasHooks, isOptional }, inner);
    };
    return chain(enter(parsed, parsed.get('-F', '--filter'), invocation).map(resolveIn));
  };
  return resolveManager;
}

function resolveRunAll(args: readonly string[], invocation: Invocation): CommandPlan {
  const parsed = parseOptions(args, '', 'anywhere');
  if (parsed.get('-p', '--parallel').length > 0) return invocation.run(['run-p'], invocation);
  checkOptions('npm-run-all', parsed, '-s --sequential --serial --silent -l --print-label');
  const names = Object.keys(
    readManifest(findPackage(invocation.cwd) ?? invocation.cwd, PROJECT_FILES)?.scripts ?? {},
  );
  const scripts = parsed.operands.flatMap((pattern) =>
    pattern.endsWith('*')
      ? names.filter((name) => name.startsWith(pattern.replace(/\*+$/, '')))
      : [pattern],
  );
  return chain(scripts.map((name) => resolveNpm(['run', name], invocation)));
}

export const PACKAGE_MANAGERS: Readonly<Record<string, Program>> = {
  npm: resolveNpm,
  npx: resolveNpx,
  pnpx: resolveNpx,
  pnpm: createManager('pnpm'),
  yarn: createManager('yarn'),
  'run-s': resolveRunAll,
  'npm-run-all': resolveRunAll,
};
