import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

import { findCurrentBuild, hashInputs } from '../../tools/build/stamp.mjs';
import { checkArguments, collectSuggestions, getKind, listSuggestions } from './suggestions.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
export const BIN = join(ROOT, 'bin', 'splitbrain.js');
const BUILT = join(ROOT, 'dist', 'cli', 'main.js');

let isBuilt = false;

/**
 * Throws if the build is missing or outdated, because these tests run the build, not the source.
 */
export function requireBuild(): void {
  isBuilt ||= findCurrentBuild(ROOT, hashInputs(ROOT)) !== null;
  if (!isBuilt) throw new Error('dist/ is missing or out of date: run `npm run build` first');
}

export interface CliResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CliOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Replaces the built CLI, for a command in this process. */
  readonly run?: CommandLine;
}

/** Removes the color settings of the developer's terminal from the environment. */
export function environment({ env = {} }: CliOptions): NodeJS.ProcessEnv {
  const inherited = { ...process.env };
  delete inherited['NO_COLOR'];
  delete inherited['FORCE_COLOR'];
  return { ...inherited, ...env };
}

/** Updates keys in place: worker threads and the time zone ignore a replaced `process.env`. */
function setEnvironment(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env))
    if (!(name in env)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, env);
}

/** `runInProcess` of `src/cli/main.ts`. */
type CommandLine = (args: readonly string[]) => Promise<CliResult>;

let build: { runInProcess: CommandLine; unloadUserCode(): Promise<void> } | undefined;

/** Loads the build with Node.js itself, because vitest would transform it into slower code. */
const built: CommandLine = (args) =>
  (build ??= createRequire(import.meta.url)(BUILT))!.runInProcess(args);

/** Unloads the user modules of the build and of the source. */
export async function unloadUserCode(): Promise<void> {
  await build?.unloadUserCode();
  await (await import('../../src/cli/main.ts')).unloadUserCode();
}

/**
 * The source starts no worker threads, each of which would load and compile the code again. That
 * makes a short `fuzz`, `shrink` or `corpus verify` several times cheaper.
 */
export const withoutThreads: CommandLine = async (args) =>
  (await import('../../src/cli/main.ts')).runInProcess(args);

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

let isRunning = false;

/** Runs a command in this process, with `folder` as the working directory. */
export async function cliIn(
  folder: string,
  args: readonly string[],
  { run = built, ...options }: CliOptions = {},
): Promise<CliResult> {
  if (isRunning) throw new Error('a process has one working folder: await the command before');
  const [home, env] = [process.cwd(), { ...process.env }];
  const listeners = new Set(SIGNALS.flatMap((name) => process.listeners(name)));
  isRunning = true;
  try {
    process.chdir(folder);
    setEnvironment(environment(options));
    return collectSuggestions(args, await run(args));
  } finally {
    isRunning = false;
    setEnvironment(env);
    process.chdir(home);
    // A command keeps its handlers until it exits. Node.js would warn about them in a later test.
    for (const name of SIGNALS)
      for (const listener of process.listeners(name))
        if (!listeners.has(listener)) process.off(name, listener);
  }
}

/** Returns the arguments of a line, without the name of the program. */
export function splitWords(line: string, cwd: string): string[] {
  const script = `printf '%s\\0' ${line.replace(/^(?:npx )?splitbrain /, '')}`;
  return execFileSync('bash', ['--norc', '-c', script], { cwd, encoding: 'utf8' })
    .split('\0')
    .slice(0, -1);
}

/** A temporary directory in which tests run the built CLI. */
export class Workshop {
  readonly #firstFolder = mkdtempSync(join(tmpdir(), 'splitbrain-e2e-'));
  #moves = 0;
  readonly #run: CommandLine;
  readonly #followedKinds = new Set<string>();

  /** @param run Runs the commands of `cli()`. The default is the build. */
  constructor(run: CommandLine = built) {
    requireBuild();
    this.#run = run;
  }

  get folder(): string {
    return this.#moves === 0 ? this.#firstFolder : `${this.#firstFolder}-${this.#moves}`;
  }

  /**
   * Runs a command in this process, where the code is already loaded and compiled. A string is
   * split into words as in a shell.
   */
  cli(command: string | readonly string[], options: CliOptions = {}): Promise<CliResult> {
    const args = typeof command === 'string' ? splitWords(command, this.folder) : command;
    return cliIn(this.folder, args, { run: this.#run, ...options });
  }

  /**
   * Makes later commands find and read the user's modules and services again. A process reads each
   * path only once, so this moves the folder.
   */
  async reload(): Promise<void> {
    const before = this.folder;
    this.#moves += 1;
    renameSync(before, this.folder);
    await unloadUserCode();
  }

  /** Runs a command in this process, but without the user code of earlier commands. */
  async fresh(command: string | readonly string[], options: CliOptions = {}): Promise<CliResult> {
    await this.reload();
    return this.cli(command, options);
  }

  /**
   * Runs a command, and then each kind of suggestion in its output that this workshop has not run
   * yet. Throws if one of them ends with a usage error or an internal error.
   */
  async cliAndFollow(args: readonly string[]): Promise<CliResult> {
    const result = await this.cli(args);
    for (const one of listSuggestions(args, result)) {
      if (one.isMention === true || this.#followedKinds.has(getKind(one))) continue;
      // A flag that lacks its value cannot run.
      if ((await checkArguments(one.args)).code !== 0) continue;
      this.#followedKinds.add(getKind(one));
      const { code, stderr } = await this.cli(one.args);
      if (code === 64 || code === 70) throw new Error(`"${one.text}" does not work: ${stderr}`);
    }
    return result;
  }

  /** Runs a command in a new process, to test start-up, exit and cross-process determinism. */
  spawned(args: readonly string[], options: CliOptions = {}): CliResult {
    const child = spawnSync(process.execPath, [BIN, ...args], this.#options(options));
    return collectSuggestions(args, this.#result(child));
  }

  /** Runs a shell line in which `$SPLITBRAIN` stands for the CLI. */
  shell(line: string, options: CliOptions = {}): CliResult {
    const { env, ...rest } = this.#options(options);
    const splitbrain = `'${process.execPath}' '${BIN}'`;
    const script = line.replaceAll('$SPLITBRAIN', () => splitbrain);
    return this.#result(spawnSync('bash', ['--norc', '-c', script], { ...rest, env }));
  }

  /** Writes a file and returns its name. */
  write(name: string, text: string | Uint8Array): string {
    writeFileSync(join(this.folder, name), text);
    return name;
  }

  path(...parts: readonly string[]): string {
    return join(this.folder, ...parts);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  #options(options: CliOptions) {
    return {
      cwd: this.folder,
      env: environment(options),
      encoding: 'utf8' as const,
      maxBuffer: 1 << 28,
    };
  }

  #result({
    status,
    stdout,
    stderr,
  }: (CliResult & { status: number | null }) | ReturnType<typeof spawnSync>): CliResult {
    return { code: status, stdout: String(stdout), stderr: String(stderr) };
  }
}
