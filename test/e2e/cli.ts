import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
export const BIN = join(ROOT, 'bin', 'splitbrain.js');
const BUILT = join(ROOT, 'dist', 'cli', 'main.js');

/** These tests run what was built, not the sources: a missing or an old build must not pass for the present one. */
export function requireBuild(): void {
  if (!existsSync(BUILT))
    throw new Error('dist/ is missing: run `npm run build` first (npm test does it by itself)');
  const built = statSync(BUILT).mtimeMs;
  const newer = readdirSync(join(ROOT, 'src'), { recursive: true })
    .map((file) => join(ROOT, 'src', String(file)))
    .find((file) => file.endsWith('.ts') && statSync(file).mtimeMs > built);
  if (newer !== undefined)
    throw new Error(`dist/ is older than ${newer}: run \`npm run build\` first`);
}

export interface CliResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CliOptions {
  readonly env?: Readonly<Record<string, string>>;
}

/** What the terminal of the person who runs the tests wants is not what is tested. */
function environment({ env = {} }: CliOptions): NodeJS.ProcessEnv {
  const inherited = { ...process.env };
  delete inherited['NO_COLOR'];
  delete inherited['FORCE_COLOR'];
  return { ...inherited, ...env };
}

/** Key by key: threads and the time zone do not go by another object in the place of `process.env`. */
function setEnvironment(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env))
    if (!(name in env)) Reflect.deleteProperty(process.env, name);
  Object.assign(process.env, env);
}

/** `runInProcess` of `src/cli/main.ts`. */
type CommandLine = (args: readonly string[]) => Promise<CliResult>;

/** By Node itself: the test runner would compile it once more, to slower code. */
const built: CommandLine = (args) =>
  (createRequire(import.meta.url)(BUILT) as { runInProcess: CommandLine }).runInProcess(args);

let isRunning = false;

/** Runs a command in this process, as if it was typed in `folder`. `run`: the command line, if not the built one. */
export async function cliIn(
  folder: string,
  args: readonly string[],
  { run = built, ...options }: CliOptions & { readonly run?: CommandLine } = {},
): Promise<CliResult> {
  if (isRunning) throw new Error('a process has one working folder: await the command before');
  const [home, env] = [process.cwd(), { ...process.env }];
  isRunning = true;
  try {
    process.chdir(folder);
    setEnvironment(environment(options));
    return await run(args);
  } finally {
    isRunning = false;
    setEnvironment(env);
    process.chdir(home);
  }
}

/** A directory of its own to run the built command line in. */
export class Workshop {
  readonly folder = mkdtempSync(join(tmpdir(), 'splitbrain-e2e-'));

  constructor() {
    requireBuild();
  }

  /** In this process, where the code is loaded and compiled already. */
  cli(args: readonly string[], options: CliOptions = {}): Promise<CliResult> {
    return cliIn(this.folder, args, options);
  }

  /**
   * In a process of its own: where that is what is tested (its start, its end, that another one gets the same run), and for modules
   * and services of people's own, which a process loads once and for all.
   */
  spawned(args: readonly string[], options: CliOptions = {}): CliResult {
    return this.#result(spawnSync(process.execPath, [BIN, ...args], this.#options(options)));
  }

  /** A line for the shell in which `$SPLITBRAIN` is the command line. */
  shell(line: string, options: CliOptions = {}): CliResult {
    const { env, ...rest } = this.#options(options);
    const splitbrain = `'${process.execPath}' '${BIN}'`;
    const script = line.replaceAll('$SPLITBRAIN', () => splitbrain);
    return this.#result(spawnSync('bash', ['-c', script], { ...rest, env }));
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
