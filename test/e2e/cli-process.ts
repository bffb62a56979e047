import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { afterAll } from 'vitest';

import { environment, requireBuild, splitWords, type CliOptions, type CliResult } from './cli.ts';
import { collectSuggestions } from './suggestions.ts';

export { splitWords };

const PROGRAM = new URL('cli-process.mjs', import.meta.url);
const BUILT = new URL('../../dist/cli/main.js', import.meta.url);

/**
 * A child process that runs one command after another. Most of the time of a short command goes
 * into loading and compiling code, which this process does once. Unlike `workshop.cli`, it keeps
 * user modules away from other test files.
 *
 * User modules and the files of services are read once, and a worker loads all earlier modules. So
 * use {@link restart} or `workshop.spawned` after editing a file, before reusing the name of a
 * simulation, and where a command must find a module itself.
 */
export class CliProcess {
  #child: ChildProcess | null = null;
  /** The output of user code or Node.js. A command of its own would have it on stderr. */
  #otherOutput = '';
  #unloads = false;

  /** Runs a command in the project's folder. A string is split into words as in a shell. */
  async run(
    { folder }: { readonly folder: string },
    command: string | readonly string[],
    options: CliOptions = {},
  ): Promise<CliResult> {
    const args = typeof command === 'string' ? splitWords(command, folder) : command;
    const child = (this.#child ??= this.#start());
    this.#otherOutput = '';
    const result = await new Promise<CliResult>((resolve, reject) => {
      const fail = (): void => {
        this.#child = null;
        reject(new Error(`splitbrain ${args.join(' ')} ended its process:\n${this.#otherOutput}`));
      };
      child.once('close', fail).once('message', (reply: CliResult) => {
        child.off('close', fail);
        resolve(reply);
      });
      child.send({ folder, args, env: environment(options), unloads: this.#unloads });
      this.#unloads = false;
    });
    // The other output was written before the reply, but may be read after it.
    await setImmediate();
    return collectSuggestions(args, { ...result, stderr: result.stderr + this.#otherOutput });
  }

  /** Makes the next command forget the user's modules. It can then load others, from new paths. */
  unload(): this {
    this.#unloads = true;
    return this;
  }

  /** Ends the process. The next command starts a new one. */
  async restart(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (!child?.connected) return;
    child.disconnect();
    await once(child, 'exit');
  }

  #start(): ChildProcess {
    requireBuild();
    const child = fork(PROGRAM, [BUILT.href], { execArgv: [], silent: true });
    for (const stream of [child.stdout!, child.stderr!])
      stream.on('data', (data: Buffer) => (this.#otherOutput += data.toString()));
    return child;
  }
}

/** Returns a process that ends with the test file. */
export function useCliProcess(): CliProcess {
  const cli = new CliProcess();
  afterAll(() => cli.restart());
  return cli;
}
