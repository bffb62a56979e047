import { setTimeout as pause } from 'node:timers/promises';

const PATIENCE_MS = 60_000;

/** Polls until the callback returns a value other than null or false. Errors are retried. */
export async function until<T>(what: string, ask: () => Promise<T | null | false>): Promise<T> {
  const endMs = performance.now() + PATIENCE_MS;
  let error: unknown;
  while (performance.now() < endMs) {
    try {
      const answer = await ask();
      if (answer !== null && answer !== false) return answer;
    } catch (thrown) {
      error = thrown;
    }
    await pause(20);
  }
  throw new Error(`timed out waiting until ${what}`, { cause: error });
}
