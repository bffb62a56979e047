import { readFileSync } from 'node:fs';
import { expect } from 'vitest';

/** Half a second, in the clock ticks of proc(5). */
const BUSY_TICKS = 50;

/**
 * Waits until a process is well inside its endless computation. Node.js has no SIGINT handler for
 * a moment before interruptible work begins, so an earlier signal could end it without a summary.
 */
export async function waitUntilBusy(pid: number): Promise<void> {
  const readUserTicks = (): number =>
    Number(readFileSync(`/proc/${pid}/task/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ')[11]);
  const goal = readUserTicks() + BUSY_TICKS;
  await expect.poll(readUserTicks, { timeout: 120_000 }).toBeGreaterThan(goal);
}
