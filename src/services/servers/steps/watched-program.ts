import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';

/** Stays beside the program: ends it when told how, or when the process that wanted it is gone, however that went. */
const WATCH =
  'folder=$1; shift; "$@" & read -r how; kill -"${how:-QUIT}" $!; wait $!; [ -n "$how" ] || rm -rf "$folder"';

export interface Program {
  /** As people call it. */
  readonly name: string;
  /** Its own; goes with it when nobody is left who wants it. */
  readonly folder: string;
  readonly command: readonly string[];
  /** Part of the line that it writes when it can be asked. */
  readonly ready: string;
  readonly user: { readonly uid?: number; readonly gid?: number };
}

/** A program of the host that never outlives this process. */
export class WatchedProgram {
  #running: ChildProcess | null = null;

  /** Returns what it writes into its log, from when it is ready. */
  async start({ name, folder, command, ready, user }: Program): Promise<Interface> {
    const child = spawn('/bin/sh', ['-c', WATCH, 'sh', folder, ...command], {
      ...user,
      cwd: folder,
      detached: true,
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    this.#running = child;
    const lines = createInterface({ input: child.stderr });
    const said: string[] = [];
    await new Promise<void>((resolve, reject) => {
      lines.on('line', function listen(line) {
        said.push(line);
        if (!line.includes(ready)) return;
        lines.off('line', listen);
        resolve();
      });
      child.on('exit', () => {
        reject(new Error(`${name} does not start: ${said.join('\n')}`));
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
