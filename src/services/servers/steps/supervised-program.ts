import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';

import { HostProgramError } from '../../../util/index.ts';

/**
 * A shell wrapper that stops the program with the signal named on stdin. If stdin closes because
 * the parent died, it stops the program and removes its directory. The shell closes its own stderr, so that
 * the log ends when the program exits.
 */
const SUPERVISOR_SCRIPT =
  'folder=$1; shift; "$@" & exec 2>/dev/null; read -r how; kill -"${how:-QUIT}" $!; wait $!; [ -n "$how" ] || rm -rf "$folder"';

const MAX_LOG_LINES = 20;

export interface Program {
  /** Display name for error messages. */
  readonly name: string;
  /** The program's working directory, which is removed when this process exits. */
  readonly folder: string;
  readonly command: readonly string[];
  /** Text that the program logs when it is ready for connections. */
  readonly ready: string;
  readonly user: { readonly uid?: number; readonly gid?: number };
}

/** A child process on the host that never outlives this process. */
export class SupervisedProgram {
  #running: ChildProcess | null = null;

  /** Starts the program, waits until it is ready, and returns its subsequent log lines. */
  async start({ name, folder, command, ready, user }: Program): Promise<Interface> {
    const child = spawn('/bin/sh', ['-c', SUPERVISOR_SCRIPT, 'sh', folder, ...command], {
      ...user,
      cwd: folder,
      detached: true,
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    this.#running = child;
    const lines = createInterface({ input: child.stderr });
    const output: string[] = [];
    await new Promise<void>((resolve, reject) => {
      let isReady = false;
      lines.on('line', (line) => {
        if (output.push(line) > MAX_LOG_LINES) output.shift();
        isReady ||= line.includes(ready);
        if (isReady) resolve();
      });
      child.on('error', reject);
      lines.on('close', () => {
        if (this.#running !== child) return;
        const problem = isReady ? 'exited unexpectedly' : 'failed to start';
        const error = new HostProgramError(
          `${name} ${problem}. Its log ends with:\n${output.join('\n')}`,
        );
        // A request would wait forever. The error ends this thread, whose caller reports it.
        if (isReady) throw error;
        reject(error);
      });
    });
    return lines;
  }

  async stop(signal: 'INT' | 'QUIT' | 'KILL'): Promise<void> {
    const child = this.#running;
    if (child === null) return;
    this.#running = null;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    child.stdin!.write(`${signal}\n`);
    await ended;
  }
}
