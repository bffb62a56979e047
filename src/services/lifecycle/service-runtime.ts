// The code that only services need is loaded on demand, because it is large. Defining a simulation
// starts the imports, and `waitForServices` awaits them, so that a run itself can be synchronous.

import type { ProgramSource } from '../runtime/index.ts';
import type { NodeEnv, Watchdog, MachineFiles, TcpMachine } from '../../sim/index.ts';
import { UnsupportedFeatureError } from '../../scenario/run/unsupported-feature-error.ts';
import { createWatchdog } from '../../scenario/runner/watchdog.ts';

/** The loads that this thread has started. */
const loads: Promise<void>[] = [];

/** A value that is loaded once, and then read synchronously. */
export class OnDemand<Value> {
  readonly #load: () => Promise<Value>;
  #value: Value | null = null;
  #isStarted = false;

  constructor(load: () => Promise<Value>) {
    this.#load = load;
  }

  startLoading(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    // Jest fails to link two concurrent imports that share a module, so they take turns.
    loads.push(
      Promise.allSettled(loads).then(async () => {
        this.#value = await this.#load();
      }),
    );
  }

  /** The value, or null if nothing has needed it or it is still loading. */
  get ifLoaded(): Value | null {
    return this.#value;
  }

  get loaded(): Value {
    if (this.#value === null)
      throw new Error(
        'the services are still loading: run them with the command line, campaign() or simTest()',
      );
    return this.#value;
  }
}

/** Simulated processes, with their sockets and files. */
export const runtime: OnDemand<typeof import('../runtime/processes.ts')> = new OnDemand(() =>
  import('../runtime/processes.ts').catch(rejectRuntime),
);

/** Await this before running a simulation with services. */
export async function waitForServices(): Promise<void> {
  await Promise.all(loads);
}

/**
 * Creates the watchdog for a new run. The programs are compiled first, so that the compiler's time
 * does not count.
 */
export function createServiceWatchdog(programs: readonly ProgramSource[]): Watchdog | null {
  runtime.ifLoaded?.precompilePrograms(programs);
  return createWatchdog(runtime.ifLoaded?.clearProcessPool);
}

/** The simulated TCP stack and file system of one machine. */
export interface Kernel {
  readonly tcp: TcpMachine;
  readonly files: MachineFiles;
}

/** Returns the TCP stack and file system of a node, for the service monitor. */
export function getKernel(env: NodeEnv): Kernel {
  const { tcp, files } = runtime.loaded.getMachines(env);
  return { tcp: tcp.machineOf(env.id), files: files.machineOf(env.id) };
}

/**
 * The service runtime reads the Node.js standard library while it loads, so a new release or a flag
 * can break it.
 */
export function rejectRuntime(error: unknown): never {
  const feature = `Node.js ${process.version}`;
  const message =
    `splitbrain cannot run services on ${feature}: its runtime failed to load (${String(error)}). ` +
    'Update splitbrain, use a supported release, or remove flags that change built-in objects, such as --frozen-intrinsics.';
  throw new UnsupportedFeatureError([{ node: '', feature, message }]);
}
