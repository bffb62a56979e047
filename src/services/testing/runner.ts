import { isError, maskData, maskSecrets, visible } from '../../util/index.ts';
import {
  endlessSeeds,
  listedSeeds,
  parseSeeds,
  type SeedList,
  type Tally,
} from '../../search/index.ts';
import { describeUnchecked } from '../../report/index.ts';
import { listUserFrames } from './user-frames.ts';

/** Registers a test with a test runner. Vitest's `test` has this signature. */
export type RegisterTest = (name: string, body: () => Promise<void>, timeoutMs: number) => void;

export type Environment = Readonly<Record<string, string | undefined>>;

export interface SeedOptions {
  /**
   * The seeds to run: a range (`'17..40'`), a count (`500`) or a list. In CI, only these run.
   * A range or count alternates random seeds with systematic runs (with `faults: 'auto'`) and with
   * experiments (if their checks are on).
   * @defaultValue 20
   */
  readonly seeds?: string | number | readonly (string | number)[];
  /**
   * Number of new seeds to add outside CI.
   * @defaultValue 5
   */
  readonly freshSeeds?: number;
}

export const DEFAULT_TIMEOUT_MS = 60_000;
/** The fraction of the test timeout that seeds may use. The rest is for shrinking and reporting. */
export const SEED_TIME_FRACTION = 0.6;
/** The fraction of the test timeout that shrinking may use. */
export const SHRINK_TIME_FRACTION = 0.25;

export function isCi(env: Environment): boolean {
  return env['CI'] === 'true' || env['CI'] === '1';
}

export function overridesSeeds(env: Environment): boolean {
  return (env['SPLITBRAIN_SEED'] ?? env['SPLITBRAIN_SEEDS']) !== undefined;
}

/**
 * Returns the seeds for a test. New seeds are derived from the clock and added only outside CI, so
 * that CI results are repeatable.
 */
export function selectSeeds(
  { seeds = '20', freshSeeds = 5 }: SeedOptions,
  env: Environment,
): SeedList {
  const one = env['SPLITBRAIN_SEED'];
  if (one !== undefined) return listedSeeds([one], one);
  const range = env['SPLITBRAIN_SEEDS'];
  if (range === 'endless') return endlessSeeds();
  if (range !== undefined) return parseSeeds(range);
  const pinned =
    typeof seeds === 'object' ? listedSeeds(seeds.map(String), 'list') : parseSeeds(String(seeds));
  if (isCi(env)) return pinned;
  const all = Array.from({ length: pinned.count }, (_, position) => pinned.at(position));
  const fresh = Array.from({ length: freshSeeds }, (_, index) => `fresh-${Date.now()}-${index}`);
  return {
    ...pinned,
    ...listedSeeds([...all, ...fresh], `${pinned.text} and ${freshSeeds} fresh`),
  };
}

/**
 * Creates the error that the test runner shows. Its stack and compared values come from the user
 * code that threw. Without such code, the stack points at the test's declaration.
 */
export function createTestError(
  message: string,
  declared: { readonly stack?: string },
  thrown: Error | null = null,
): Error {
  const error = new Error(message);
  const source = isError(thrown?.cause) ? thrown.cause : thrown;
  const userStack = source === null ? [] : listUserFrames(source);
  const frames = userStack.length > 0 ? userStack : (declared.stack ?? '').split('\n').slice(1);
  if (frames.length > 0) error.stack = `Error: ${message}\n${frames.join('\n')}`;
  return Object.assign(error, pickDiffFields(source));
}

/** Wraps the body of a test, so that the runner never shows a secret in its error. */
export function withMaskedErrors(body: () => Promise<void>): () => Promise<void> {
  return () =>
    body().catch((error: unknown) => {
      throw maskError(error);
    });
}

function maskError(error: unknown, seen = new Set<unknown>()): unknown {
  if (!isError(error)) return maskData(error);
  if (seen.has(error)) return error;
  seen.add(error);
  for (const key of Object.getOwnPropertyNames(error))
    Reflect.set(error, key, maskError(Reflect.get(error, key), seen));
  return error;
}

/** Copies the fields from which test runners render a diff. */
function pickDiffFields(thrown: object | null): object {
  const fields = ['actual', 'expected', 'showDiff', 'operator', 'diff'];
  return Object.fromEntries(Object.entries(thrown ?? {}).filter(([key]) => fields.includes(key)));
}

/**
 * Warns if the time budget ran out before all seeds had run. In CI, running fewer than half of them
 * fails the test: the error message is returned. Otherwise returns null.
 */
export function checkSeedCount(
  name: string,
  ran: number,
  requested: number,
  timeoutMs: number,
  env: Environment,
): string | null {
  if (ran >= requested || requested === Infinity) return null;
  const text =
    `${name}: only ${ran} of ${requested} seeds ran within the time budget of ${(timeoutMs * SEED_TIME_FRACTION) / 1_000} s. ` +
    'Raise timeoutMs, use fewer seeds, or shorten the run.';
  if (isCi(env) && ran < requested / 2) return `? INCOMPLETE  ${text}`;
  console.warn(text);
  return null;
}

/** Shows the caveats of a test's runs in the test runner's output. */
export function printNotes(testName: string, tally: Tally): void {
  const notes = (tally.notes ?? []).map(({ message }) => message);
  for (const message of [...notes, ...describeUnchecked(tally)])
    console.warn(`${testName}: note: ${visible(maskSecrets(message))}`);
}

/** Captures the stack of the caller of `callee`, which is where the test is declared. */
export function captureCallSite(callee: (...parts: never[]) => unknown): {
  readonly stack?: string;
} {
  const at: { stack?: string } = {};
  Error.captureStackTrace(at, callee);
  return at;
}
