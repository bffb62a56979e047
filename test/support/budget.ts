// Limits the work of each test file of the gate. Unlike seconds, these counts do not depend on the machine.

export interface Work {
  /** Simulated events. */
  events: number;
  /** Simulated processes, each of which loads a Node.js program. */
  programs: number;
  /** Real Node.js processes and threads. */
  processes: number;
}

const BUDGET: Work = { events: 750_000, programs: 250, processes: 16 };

/** The files that may do more, by their paths below `test`. Keep this list short. */
export const ALLOWANCES: Record<string, Partial<Work> & { reason: string }> = {
  'browser/first-screen.browser.ts': {
    programs: 1_300,
    reason: "The report reruns an adapter's failure to explain it.",
  },
  'bundled/declared.long.test.ts': { events: 4_000_000, reason: 'It runs every bundled scenario.' },
  'bundled/pairs.long.test.ts': {
    events: 2_300_000,
    reason: 'It swaps the settings of each pair of scenarios.',
  },
  'cli/selfcheck/selfcheck.long.test.ts': {
    events: 1_800_000,
    reason: 'Statistics need many cheap events.',
  },
  'cli/selfcheck/selfcheck-load.long.test.ts': {
    events: 2_100_000,
    reason: 'Statistics need many cheap events.',
  },
  'compat/documented.long.test.ts': {
    events: 4_000_000,
    processes: 20,
    reason: 'It runs each command of the last release, even `bench`.',
  },
  'e2e/secrets.long.test.ts': {
    processes: 28,
    reason: 'A process remembers secrets, so each command needs a new one.',
  },
  'entrances/same-verdict.long.test.ts': {
    programs: 400,
    processes: 20,
    reason: 'It tries every entrance.',
  },
  'lint/layers.long.test.ts': {
    processes: 24,
    reason: 'It runs the script once for each broken import.',
  },
  'protocols/consensus/raft/mutants.long.test.ts': {
    events: 1_800_000,
    reason: 'It finds each planted bug of Raft.',
  },
  'protocols/excuses/excuses.long.test.ts': {
    events: 3_500_000,
    reason: 'It replays each planted bug that an excuse could hide.',
  },
  'protocols/locks/etcd/lease-deadline.long.test.ts': {
    events: 1_600_000,
    reason: 'Leases are checked every millisecond.',
  },
  'protocols/replication/systems.long.test.ts': {
    events: 1_200_000,
    reason: 'Every store preset gets faults.',
  },
  'services/adapters/default-search.long.test.ts': {
    programs: 480,
    reason: 'Its faults restart servers.',
  },
  'services/adapters/forgetting.long.test.ts': {
    programs: 420,
    reason: 'Its faults restart servers.',
  },
  'services/adapters/steps.long.test.ts': { programs: 420, reason: 'Its faults restart servers.' },
  'services/runtime/isolation/processes.long.test.ts': {
    programs: 480,
    reason: 'It compares what separate processes see.',
  },
};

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
