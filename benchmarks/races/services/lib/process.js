import { setTimeout as sleep } from 'node:timers/promises';

export const IS_BUGGY = process.env.VARIANT === 'buggy';

export const logError = (error) => console.error(error.message);

/** Runs a background task until the process exits. An error ends only that attempt. */
export async function repeat(intervalMs, task) {
  for (;;) {
    await sleep(intervalMs);
    await task().catch(logError);
  }
}
