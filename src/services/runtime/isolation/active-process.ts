import { AmbientGuard } from '../../../sim/index.ts';
import type { Clocks } from '../globals/clocks.ts';
import type { Boundary } from './boundary.ts';

/** The parts of a process that the methods of shared objects need. */
export interface ActiveProcess {
  readonly boundary: Boundary;
  readonly clocks: Clocks;
  readonly toAsyncId: (hostId: number) => number;
  /** Returns a UUID from the seed. */
  readonly createUuid: () => string;
  /** The blobs that `URL.createObjectURL` has registered, by their URLs. */
  readonly objectUrls: Map<string, Blob>;
}

const processes = new WeakMap<object, ActiveProcess>();

export function registerProcess(globals: object, process: ActiveProcess): void {
  processes.set(globals, process);
}

/** Returns undefined while the simulator or a test runs. */
export function findActiveProcess(): ActiveProcess | undefined {
  const globals = AmbientGuard.programGlobals;
  return globals === null ? undefined : processes.get(globals);
}
