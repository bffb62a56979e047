import { setTimeout as pause } from 'node:timers/promises';

const TIMEOUT_MS = 60_000;

/** Polls until the callback returns a value other than null or false. Errors are retried. */
export async function until<T>(what: string, poll: () => Promise<T | null | false>): Promise<T> {
  const endMs = performance.now() + TIMEOUT_MS;
  let error: unknown;
  while (performance.now() < endMs) {
    try {
      const result = await poll();
      if (result !== null && result !== false) return result;
    } catch (thrown) {
      error = thrown;
    }
    await pause(20);
  }
  throw new Error(`timed out waiting until ${what}`, { cause: error });
}
