import type { EventLoop } from '../../../node-internals/library/event-loop.ts';
import type { Clocks } from '../globals/clocks.ts';
import type { Boundary } from '../isolation/boundary.ts';
import type { ProcessContext } from '../process-context.ts';
import type { Vfs } from './engine/vfs.ts';

/** The parts of a process that SQLite depends on. */
export interface SqliteDeps {
  readonly context: ProcessContext;
  readonly boundary: Boundary;
  readonly clocks: Clocks;
  readonly process: () => NodeJS.Process;
  readonly loop: () => EventLoop;
}

export interface SqliteHost extends SqliteDeps {
  /** Returns the library of the current run, and starts it on first use. */
  readonly getVfs: () => Vfs;
}
