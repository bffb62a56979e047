import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';

/**
 * A shell wrapper that stops the program with the signal named on stdin. If stdin closes because
 * the parent died, it stops the program and removes its directory.
 */
const SUPERVISOR_SCRIPT =
  'folder=$1; shift; "$@" & read -r how; kill -"${how:-QUIT}" $!; wait $!; [ -n "$how" ] || rm -rf "$folder"';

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
      lines.on('line', function listen(line) {
        output.push(line);
        if (!line.includes(ready)) return;
        lines.off('line', listen);
        resolve();
      });
      child.on('exit', () => {
        reject(new Error(`${name} failed to start: ${output.join('\n')}`));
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
