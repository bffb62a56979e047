import type { EventLoop, LibraryModules } from '../../node-internals/index.ts';
import type { Clocks } from '../globals/clocks.ts';
import type { Boundary } from '../isolation/boundary.ts';
import type { ProcessContext } from '../process-context.ts';

/** The parts of a process that SQLite depends on. */
export interface SqliteDeps {
  readonly context: ProcessContext;
  readonly boundary: Boundary;
  readonly clocks: Clocks;
  readonly process: () => NodeJS.Process;
  readonly loop: () => EventLoop;
  readonly findChannel: LibraryModules['findChannel'];
}
