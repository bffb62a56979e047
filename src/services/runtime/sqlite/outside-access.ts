// Gives the checks of a run access to the SQLite databases of its processes.

import { type MachineFiles, type NodeEnv } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { SHELL } from './drivers/shell.ts';
import { OPEN } from './engine/c-api.ts';
import { Connection } from './engine/connection.ts';
import { RunDatabases } from './engine/run-databases.ts';
import { Vfs } from './engine/vfs.ts';

const libraries = new WeakMap<NodeEnv, Vfs>();

/**
 * Opens an existing file as a second program on a running node would, so that it sees only committed
 * data. Use and close the connection in the same event.
 */
export function openSqliteFile(files: MachineFiles, path: string): Connection {
  const { host } = files;
  const env = host.env!;
  const boundary = {
    reject(feature: string): never {
      throw new Error(`${feature} is not simulated`);
    },
  };
  const createVfs = (): Vfs =>
    new Vfs(
      {
        context: { env, files },
        boundary,
        clocks: {
          nowMs: () => host.simulation.epochMs + Math.floor(host.clock.wallUs(host.nowUs) / 1_000),
          wait: () => undefined,
        },
        process: () => ({ cwd: () => '/' }),
      },
      new RunDatabases(),
    );
  const getVfs = (): Vfs => getOrCreate(libraries, env, createVfs);
  return new Connection({ boundary, getVfs }, SHELL, path, OPEN.READWRITE);
}
