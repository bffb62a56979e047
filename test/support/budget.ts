// Limits the work of each test file of the gate. Unlike seconds, these counts do not depend on the machine.

export interface Work {
  /** Simulated events. */
  events: number;
  /** Simulated processes, each of which loads a Node.js program. */
  programs: number;
  /** Real Node.js processes and threads. */
  processes: number;
}

export const BUDGET: Work = { events: Infinity, programs: Infinity, processes: Infinity };

/** The files that may do more, by their paths below `test`. Keep this list short. */
export const ALLOWANCES: Record<string, Partial<Work> & { reason: string }> = {};

/** Adds up the lines that preload.cjs has written. */
export function sumWork(log: string): Work {
  const work = { events: 0, programs: 0, processes: 0 };
  for (const [, kind, count] of log.matchAll(/^(\w+) (\d+)$/gm)) work[kind] += Number(count);
  return work;
}

export function checkBudget(file: string, work: Work): void {
  const limits = { ...BUDGET, ...ALLOWANCES[file.replace(/^test\//, '')] };
  const excess = Object.entries(work)
    .filter(([kind, count]) => count > limits[kind])
    .map(([kind, count]) => `${count} ${kind} (at most ${limits[kind]})`);
  if (excess.length > 0)
    throw new Error(
      `${file} exceeds its budget: ${excess.join(', ')}. Call the unit, share one run, or replay a pinned one. ` +
        'If the file needs that much, add it to ALLOWANCES in test/support/budget.ts, with the reason.',
    );
}
