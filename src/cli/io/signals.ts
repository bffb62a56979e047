import { runInThisContext } from 'node:vm';

import type { Hold } from '../../scenario/run/run.ts';

export interface CaughtSignals {
  readonly signal: AbortSignal;
  readonly exitCode: () => number;
  readonly release: () => void;
  /** After {@link release}: catches them again. */
  readonly catchAgain: () => void;
  /** For work that holds the thread, where no signal is heard: Ctrl-C ends it at once, SIGTERM the process. */
  readonly hold: Hold;
}

/** Where the script below finds what it is to call. */
const WORK = Symbol.for('splitbrain/held-work');
const INTERRUPTED = 'ERR_SCRIPT_EXECUTION_INTERRUPTED';

/**
 * Lets signals that came meanwhile be heard: before work that holds the thread, which would not hear them any more. The first
 * turn may belong to a round of the event loop that has already looked for signals. Returns whether one has ended the work.
 */
export async function hasBeenInterrupted(signal: AbortSignal): Promise<boolean> {
  for (let turn = 0; turn < 2; turn += 1) await new Promise((resolve) => setImmediate(resolve));
  return signal.aborted;
}

/** Turns the first SIGINT or SIGTERM into an abort; a second one ends the process at once. */
export function catchSignals(): CaughtSignals {
  const controller = new AbortController();
  let code = 130;
  const on = (name: 'SIGINT' | 'SIGTERM') => (): void => {
    if (controller.signal.aborted) process.exit(code);
    code = name === 'SIGINT' ? 130 : 143;
    controller.abort();
  };
  const [onInt, onTerm] = [on('SIGINT'), on('SIGTERM')];
  const release = (): void => {
    process.off('SIGINT', onInt);
    process.off('SIGTERM', onTerm);
  };
  const catchAgain = (): void => {
    release();
    process.on('SIGINT', onInt);
    process.on('SIGTERM', onTerm);
  };
  const hold: Hold = (work) => {
    release();
    // Only a script can be broken off, and nothing that it calls gets to clean up.
    Object.defineProperty(globalThis, WORK, { value: work, configurable: true });
    try {
      const script = `globalThis[Symbol.for(${JSON.stringify(WORK.description)})]()`;
      return {
        value: runInThisContext(script, { breakOnSigint: true }) as ReturnType<typeof work>,
      };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== INTERRUPTED) throw error;
      controller.abort();
      return null;
    } finally {
      Reflect.deleteProperty(globalThis, WORK);
      catchAgain();
    }
  };
  catchAgain();
  return {
    hold,
    catchAgain,
    signal: controller.signal,
    exitCode: () => code,
    release,
  };
}
