import { expect } from 'vitest';

/** `npm run release:check` draws this, and prints it. The gate never sets it. */
const NEW_SEED = process.env['SPLITBRAIN_TEST_SEED'];

if (NEW_SEED !== undefined && !/^\d{1,9}$/.test(NEW_SEED))
  throw new Error(`SPLITBRAIN_TEST_SEED=${NEW_SEED} is not a whole number of up to nine digits.`);

/** The seed of generated inputs, including those of fast-check. */
export const FIRST_SEED: number = Number(NEW_SEED ?? 1);

/** Lists consecutive seeds: from 1 in the gate, and from a new number in the release check. */
export function listSeeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => FIRST_SEED + index);
}

export const HAS_GATE_SEEDS: boolean = NEW_SEED === undefined;

const ANY_RESULT = new Proxy({}, { get: () => () => undefined });

/**
 * For a statistic of the generated cases, such as the share that has a violation. It shows that the
 * gate's sample tests something. A random sample may miss the bound.
 */
export const expectOfSample = (actual: unknown, message?: string) =>
  HAS_GATE_SEEDS ? expect(actual, message) : (ANY_RESULT as ReturnType<typeof expect>);
