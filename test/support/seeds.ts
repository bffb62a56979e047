/** `npm run soak` draws this for each file, and prints it. The gate never sets it. */
const SOAK_SEED = process.env['SPLITBRAIN_SOAK_SEED'];

if (SOAK_SEED !== undefined && !/^\d{1,9}$/.test(SOAK_SEED))
  throw new Error(`SPLITBRAIN_SOAK_SEED=${SOAK_SEED} is not a whole number of up to nine digits.`);

/** How many seeds or generated cases a test tries in each tier. */
export interface Counts {
  readonly gate: number;
  readonly soak: number;
}

/** The seed of generated inputs, including those of fast-check. */
export const FIRST_SEED: number = Number(SOAK_SEED ?? 1);

export function countCases({ gate, soak }: Counts): number {
  return SOAK_SEED === undefined ? gate : soak;
}

/** Lists consecutive seeds: from 1 in the gate, and from a new number in the soak. */
export function listSeeds(counts: Counts): number[] {
  return Array.from({ length: countCases(counts) }, (_, index) => FIRST_SEED + index);
}

/**
 * Returns one of `count` slices of the cases, chosen by the soak's seed. Outside the soak, and with
 * `SPLITBRAIN_SOAK_ALL=1`, it returns all cases.
 */
export function selectSlice<Case>(cases: readonly Case[], count: number): readonly Case[] {
  if (SOAK_SEED === undefined || process.env['SPLITBRAIN_SOAK_ALL'] === '1') return cases;
  const step = Math.min(count, cases.length);
  return cases.filter((_, index) => index % step === FIRST_SEED % step);
}
