import { existsSync } from 'node:fs';
import { join, posix, relative } from 'node:path';

import { ProjectError } from '../../files/index.ts';
import { quoteWord } from '../../command/invocation.ts';
import { isBuiltSource } from '../../command/package-starts.ts';
import { resolveCommand, type StartOptions } from '../../command/resolve-command.ts';
import type { Package } from '../packages.ts';
import { findSource, isBuildOutput, toProjectPath } from './build-sources.ts';
import type { Deployment, Variables } from './deployment.ts';
import { findBuildCommand, findOwner, listMissingDependencies } from './package-state.ts';
import { expandScripts, replaceFile, withVariablesOf } from './script-text.ts';

const START_SCRIPTS = ['start', 'start:dev', 'dev', 'serve', 'server', 'start:prod'];
const ENTRY_FILES = ['src', '.'].flatMap((folder) =>
  ['main', 'server', 'index', 'app'].flatMap((name) =>
    ['ts', 'js', 'mts', 'mjs', 'cjs'].map((end) => posix.join(folder, `${name}.${end}`)),
  ),
);
/** Programs that compile TypeScript. */
const RUNNER = /\b(?:tsx|ts-node|nest|tsc(?!.*--noEmit))\b/;
/** Development servers and other tools that do not start a service of the project. */
const TOOL =
  /node_modules\/(vite|vitest|jest|react-scripts|webpack[\w-]*|@angular|@vue|parcel|expo|storybook|electron|drizzle-kit|wrangler|serverless)\//;

/** A command that a simulation can run. */
export interface Start {
  readonly command: string;
  /** The script and arguments of each process, relative to the project. */
  readonly processes: readonly string[];
  /** The environment of the last process. */
  readonly env: Variables;
  /** True if it works only after an installation or a build. */
  readonly isDeferred?: boolean;
  /** The build that has to run first, and the file that is missing until then. */
  readonly build?: { readonly command: string; readonly output: string };
}

/** The reason why a command cannot be simulated. */
export interface StartProblem {
  readonly problem: string;
  /** The absolute path, if the problem is that it does not exist. */
  readonly missingPath?: string | undefined;
}

/** Returns the processes that a service starts, or the reason why it cannot be simulated. */
export function tryStart(
  folder: string,
  options: StartOptions,
): Omit<Start, 'command'> | StartProblem {
  try {
    const { processes } = resolveCommand(options);
    const tool = processes
      .map(({ entry }) => TOOL.exec(entry)?.[1])
      .find((name) => name !== undefined);
    if (tool !== undefined) return { problem: `${tool} cannot run in a simulation` };
    if (processes.some(({ argv }) => argv.includes('--daemon')))
      return { problem: 'with --daemon, it starts the service as another program' };
    const isUnbuiltNext = ({ entry, argv, cwd }: (typeof processes)[number]): boolean =>
      entry.includes('node_modules/next/') &&
      (argv[0] !== 'start' || !existsSync(join(cwd, '.next', 'BUILD_ID')));
    const next = processes.find(isUnbuiltNext);
    if (next !== undefined)
      return {
        problem: 'Next.js runs only with `next start`, after `next build`',
        missingPath: next.argv[0] === 'start' ? join(next.cwd, '.next', 'BUILD_ID') : undefined,
      };
    const missing = processes.find(({ entry }) => !existsSync(entry));
    if (missing !== undefined)
      return {
        problem: `file not found: ${relative(folder, missing.entry)}`,
        missingPath: missing.entry,
      };
    if (processes.length === 0) return { problem: 'it starts no Node.js program' };
    return {
      processes: processes.map(({ entry, argv }) => [relative(folder, entry), ...argv].join(' ')),
      env: processes.at(-1)!.env,
    };
  } catch (error) {
    if (error instanceof ProjectError) return error;
    throw error;
  }
}

/** Returns the first command that can be simulated, or the problem of the first one. */
export function chooseStart(
  deployment: Deployment,
  cwd: string,
  commands: readonly string[],
): Start | string | null {
  const { folder } = deployment;
  const problems = new Map<string, StartProblem>();
  const tryEach = (candidates: readonly string[]): Start | undefined => {
    for (const command of candidates) {
      const result = tryStart(folder, { command, cwd: join(folder, cwd) });
      if (!('problem' in result)) return { command, ...result };
      problems.set(command, result);
    }
    return undefined;
  };
  return (
    tryEach(commands) ??
    tryEach(
      [...problems].flatMap(([command, { missingPath }]) =>
        listSourceCommands(deployment, cwd, command, missingPath),
      ),
    ) ??
    [...problems].flatMap((failed) => deferStart(deployment, cwd, ...failed) ?? [])[0] ??
    [...problems.values()][0]?.problem ??
    null
  );
}

/** Accepts a command that will work once the project is built or its dependencies are installed. */
export function deferStart(
  deployment: Deployment,
  cwd: string,
  command: string,
  { problem, missingPath }: StartProblem,
): Start | undefined {
  const pack = findOwner(deployment, cwd);
  const needsPackage =
    problem.includes('no installed package') || missingPath?.includes('node_modules') === true;
  if (needsPackage)
    return pack !== undefined && listMissingDependencies(deployment, pack).length > 0
      ? { command, processes: [posix.join(cwd, command)], env: {}, isDeferred: true }
      : undefined;
  if (missingPath === undefined) return undefined;
  const output = toProjectPath(deployment, missingPath);
  const build = findBuildCommand(deployment, output);
  return build === undefined || !isBuildOutput(deployment, output)
    ? undefined
    : {
        command,
        processes: [output],
        env: {},
        isDeferred: true,
        build: { command: build, output },
      };
}

/** If the missing path of a command is a build output, lists the commands that run its source. */
export function listSourceCommands(
  deployment: Deployment,
  cwd: string,
  command: string,
  missingPath: string | undefined,
): string[] {
  const output = missingPath && toProjectPath(deployment, missingPath);
  const source = output && findSource(deployment, output);
  if (!output || !source) return [];
  const text = expandScripts(command, findOwner(deployment, cwd)?.manifest.scripts ?? {});
  const file = formatCompiled(join(deployment.folder, cwd), posix.relative(cwd, source));
  const replaced = replaceFile(text, posix.relative(cwd, output), file);
  // A shell script may set variables too, so such a command waits for the build.
  const isOpaque = /\.sh\b/.test(text);
  return [
    ...(replaced === text ? [] : [replaced]),
    ...(isOpaque ? [] : [withVariablesOf(text, `node ${file}`)]),
  ];
}

/** Lists the commands that start these files with the variables of the package's start script. */
export function listFileCommands(
  folder: string,
  pack: Package,
  files: readonly string[],
): string[] {
  const text = expandScripts(listStartCommands(pack)[0] ?? '', pack.manifest.scripts);
  const hasRunner = Object.values(pack.manifest.scripts).some((script) => RUNNER.test(script));
  return files.map((file) => {
    const isCompiled = hasRunner && /\.[cm]?ts$/.test(file);
    const script = isCompiled ? formatCompiled(join(folder, pack.folder), file) : quoteWord(file);
    return withVariablesOf(text, `node ${script}`);
  });
}

/** Returns the arguments with which `node` compiles a file. The package's scripts may imply that. */
function formatCompiled(cwd: string, file: string): string {
  return `${isBuiltSource(join(cwd, file), cwd) ? '' : '--import tsx '}${quoteWord(file)}`;
}

export function toScriptCommand(script: string): string {
  return script === 'start' ? 'npm start' : `npm run ${quoteWord(script)}`;
}

/** Lists the commands that may start a package, the most likely first. */
export function listStartCommands({ manifest }: Package): string[] {
  return START_SCRIPTS.filter((script) => Object.hasOwn(manifest.scripts, script)).map(
    toScriptCommand,
  );
}

/** Lists the commands that do the work of start scripts that cannot be simulated. */
export function listReplacements({ manifest: { scripts } }: Package): string[] {
  const texts = START_SCRIPTS.map((name) => scripts[name] ?? '');
  const [, root, outDir] =
    /\bbabel ([\w./]\S*) .*?(?:-d|--out-dir) (\S+)/.exec(Object.values(scripts).join('\n')) ?? [];
  const toCommand = (source: string): string[] => {
    if (root !== undefined) return [`node ${posix.join(outDir!, posix.relative(root, source))}`];
    // babel-node installs this hook itself. TypeScript needs none.
    return /\.tsx?$/.test(source) ? [] : [`node -r @babel/register ${source}`];
  };
  const replace = (pattern: RegExp, convert = (match: string): string[] => [match]): string[] =>
    texts.flatMap((text) =>
      (pattern.exec(text)?.slice(1) ?? [])
        .flatMap((match) => convert(match))
        .map((command) => withVariablesOf(text, command)),
    );
  return [
    // The last step of a script such as `prisma migrate deploy && node server.js`.
    ...replace(/^.*(?:&&|;) *(.+)$/),
    ...replace(/babel-node.* ([\w./][\w./-]*)["']?$/, toCommand),
  ];
}

/** Lists the files that may start a package whose scripts do not. */
export function listEntryFiles(folder: string, { folder: cwd, manifest }: Package): string[] {
  return [...new Set([manifest.main, ...ENTRY_FILES])].filter(
    (file) => /\.[cm]?[jt]s$/.test(file) && existsSync(join(folder, cwd, file)),
  );
}
