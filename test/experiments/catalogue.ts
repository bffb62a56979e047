import { expect } from 'vitest';

import { runSeed } from '../renaming/verdicts.ts';

export const FILE = 'test/experiments/catalogue.sim.js';
export const [RACE, ATOMIC] = ['requests-linearizable', 'requests-atomic'];

/** A service with a bug, the check and the first experiment that find it, and a part of the advice. */
export type Bug = readonly [name: string, check: string, experiment: number, advice: string];

/** Returns the output of the experiment. */
export async function expectFound([name, check, experiment, advice]: Bug): Promise<string> {
  const output = await runSeed(`${FILE}:${name}`, `1.e${experiment}`);
  expect(output).toContain(`✗ ${name} › ${check}`);
  expect(output.replaceAll(/\s+/g, ' ')).toContain(advice);
  return output;
}
