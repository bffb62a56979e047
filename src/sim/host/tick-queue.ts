interface HostProcess {
  readonly _tickCallback?: () => void;
  readonly versions: { readonly bun?: string };
  getBuiltinModule?(name: string): { readonly drainMicrotasks: () => void } | undefined;
}

// Read `process` only once, because during a run it is an accessor that inspects its caller.
const host = (globalThis as unknown as { readonly process?: HostProcess }).process;

/** Returns the host's function that runs all pending ticks and promise jobs. Browsers have none. */
export function findQueueRunner(): (() => void) | undefined {
  return host?.versions.bun === undefined
    ? host?._tickCallback
    : host.getBuiltinModule?.('bun:jsc')?.drainMicrotasks;
}

/**
 * Runs `work` while `process.nextTick` ignores new callbacks, as it does in a process that is
 * exiting.
 */
export function withoutNewTicks(work: () => void): void {
  const host = process as unknown as { _exiting: boolean };
  const { _exiting: wasExiting } = host;
  host._exiting = true;
  try {
    work();
  } finally {
    host._exiting = wasExiting;
  }
}
