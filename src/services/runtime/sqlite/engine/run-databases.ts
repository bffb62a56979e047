import type { Simulation, ContextKey } from '../../../../sim/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import type { Connection } from './connection.ts';

/** A database file that a process has opened. */
export interface DatabaseFile {
  readonly node: number;
  readonly path: string;
  /** The path, relative to the working directory if it is inside it. */
  readonly name: string;
}

export type CommitListener = (file: DatabaseFile) => void;

const DATABASES: ContextKey<RunDatabases> = Symbol('databases');

/** The SQLite files and connections of one run. Recording them does not change the run. */
export class RunDatabases {
  /** By node and path. */
  readonly files: Map<string, DatabaseFile> = new Map();
  /** The connections that have not been closed, including those of processes that have ended. */
  readonly connections: Set<Connection> = new Set();
  /** They are called just after each commit to a file, and may kill the process. */
  readonly commitListeners: Set<CommitListener> = new Set();

  static of(simulation: Simulation): RunDatabases {
    return simulation.context.getOrCreate(DATABASES, () => new RunDatabases());
  }

  addFile(node: number, path: string, cwd: string): DatabaseFile {
    const name = path.startsWith(`${cwd}/`) ? path.slice(cwd.length + 1) : path;
    return getOrCreate(this.files, `${node} ${path}`, () => ({ node, path, name }));
  }
}
