import { join } from 'node:path';

import { cliIn, requireBuild } from '../e2e/cli.ts';

export const ROOT = join(import.meta.dirname, '../..');
export const EXPERIMENTS = ['--strategy', 'experiments'];
export const THREE_SEEDS = ['--seeds', '3'];

const OPTIONS = '--no-state --no-files --no-shrink --no-error-handlers --verify-determinism 0 -j 0';

export interface Verdicts {
  readonly exitCode: number | null;
  /** The properties that any run violated, in alphabetical order. */
  readonly violated: readonly string[];
}

/** Runs `splitbrain fuzz` on a simulation such as `test/a.sim.js:name`. */
export async function fuzz(simulation: string, search: readonly string[]): Promise<Verdicts> {
  requireBuild();
  const args = ['fuzz', simulation, ...search, ...OPTIONS.split(' '), '--json'];
  const { code, stdout, stderr } = await cliIn(ROOT, args);
  if (!stdout.includes('"buckets"')) throw new Error(`${args.join(' ')}\n${stdout}${stderr}`);
  const { buckets } = JSON.parse(stdout) as { buckets: { property: string }[] };
  return { exitCode: code, violated: [...new Set(buckets.map(({ property }) => property))].sort() };
}
