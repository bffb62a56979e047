// Overview: A situation is one client program under one fault. Each outcome of the real system must
// be among the outcomes of our seeds. The release check runs the real side, and the gate uses its recordings.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';

import { IS_RECORDING } from '../mode.ts';

/** The outcomes that the real system has had, by the name of the situation. */
type Recording = Readonly<Record<string, readonly string[]>>;

const locate = (system: string): URL => new URL(`recorded/${system}.json`, import.meta.url);

function readOutcomes(system: string): Recording {
  const file = locate(system);
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
}

/** Runs the seeds from 1 on until they have shown each outcome. */
export async function expectAmongSeeds(
  outcomes: readonly string[],
  runSeed: (seed: number) => string | Promise<string>,
  maxSeeds: number,
): Promise<void> {
  expect(outcomes).not.toEqual([]);
  const ours = new Set<string>();
  for (let seed = 1; seed <= maxSeeds && !outcomes.every((one) => ours.has(one)); seed += 1)
    ours.add(await runSeed(seed));
  expect([...ours]).toEqual(expect.arrayContaining([...outcomes]));
}

export function listRecordedOutcomes(system: string, situation: string): readonly string[] {
  return readOutcomes(system)[situation] ?? [];
}

/** Adds an outcome to the recording if `CONFORMANCE=record` is set. Earlier ones stay. */
export function recordOutcome(system: string, situation: string, outcome: string): void {
  if (!IS_RECORDING) return;
  const outcomes = [...new Set([...listRecordedOutcomes(system, situation), outcome])].sort();
  const recording = { ...readOutcomes(system), [situation]: outcomes };
  writeFileSync(locate(system), `${JSON.stringify(recording, null, 2)}\n`);
}
