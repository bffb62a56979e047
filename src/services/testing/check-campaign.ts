import { runScenario, type RunResult, type WrittenScenario } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import {
  compileDocument,
  evaluateCampaign,
  generateDocument,
  listBuckets,
  CI_VERIFICATION,
  runCampaign,
  shrink,
  withDocument,
  type Bucket,
  type CampaignResult,
  type Protocols,
  type ShrinkResult,
  type Subject,
} from '../../search/index.ts';
import {
  DEFAULT_TIMEOUT_MS,
  isCi,
  overridesSeeds,
  printNotes,
  SEED_TIME_FRACTION,
  SHRINK_TIME_FRACTION,
  selectSeeds,
  checkSeedCount,
  type Environment,
  type SeedOptions,
} from './runner.ts';
import type { ServiceFile } from '../spec/service-schema.ts';

/** The details of a failed `campaign()` test. */
export interface FailedCampaign {
  readonly name: string;
  /** The scenario as it was generated for the failing seed. */
  readonly subject: Subject;
  readonly result: CampaignResult;
  readonly bucket: Bucket;
  /** The smallest run with the same failure, or null if shrinking is disabled. */
  readonly shrunk: ShrinkResult | null;
  readonly run: RunResult;
  /** The test file, if it defines the simulation itself. */
  readonly testFile?: string;
}

/** Formats the error message of a failed campaign. */
export type CampaignFormatter = (failed: FailedCampaign) => string;

/**
 * The options of `campaign()`.
 * @example campaign('raft tolerates faults', 'default-faults', { seeds: '1..200', swarm: true });
 */
export interface CampaignTestOptions extends SeedOptions {
  /** The file name for error messages. Defaults to the file that was read. */
  readonly file?: string;
  /** The protocols that the scenario may use. Defaults to the built-in ones. */
  readonly protocols?: Protocols;
  readonly swarm?: boolean;
  /**
   * The real time limit of the whole test. Seeds may use 60% of it.
   * @defaultValue 60000
   */
  readonly timeoutMs?: number;
  /**
   * Whether to shrink the first failure.
   * @defaultValue true
   */
  readonly shrink?: boolean;
  /**
   * Whether to fail if a kind of fault never had an effect, an operation never succeeded or a
   * required mark was never reached.
   * @defaultValue false
   */
  readonly requireCoverage?: boolean;
  /**
   * Overrides top-level keys of the scenario for this test, such as `faults`, `require` or
   * `duration`.
   */
  readonly change?: Partial<WrittenScenario> | Partial<ServiceFile>;
}

/** Runs the campaign of a test. Returns its error message, or null if it passed. */
export async function checkCampaign(
  name: string,
  subject: Subject,
  options: CampaignTestOptions,
  format: CampaignFormatter,
  env: Environment,
): Promise<string | null> {
  const { timeoutMs = DEFAULT_TIMEOUT_MS } = options;
  const result = await runTestCampaign(subject, options, env);
  printNotes(name, result.tally);
  return (
    (await onNextMacrotask(() => describeFailure(name, result, subject, options, format))) ??
    checkSeedCount(name, result.tally.runs, selectSeeds(options, env).count, timeoutMs, env)
  );
}

/** Runs the campaign of a test and returns its result without checking it. */
export function runTestCampaign(
  subject: Subject,
  options: CampaignTestOptions,
  env: Environment,
): Promise<CampaignResult> {
  return runCampaign({
    subjects: [subject],
    seeds: selectSeeds(options, env),
    startsWithOwnSeed: () => !overridesSeeds(env),
    plan: { swarm: options.swarm ?? false, ...(isCi(env) && CI_VERIFICATION) },
    workers: 0,
    timeMs: (options.timeoutMs ?? DEFAULT_TIMEOUT_MS) * SEED_TIME_FRACTION,
  });
}

/** Returns the error message of the test, or null if the campaign passed. */
function describeFailure(
  name: string,
  result: CampaignResult,
  subject: Subject,
  options: CampaignTestOptions,
  format: CampaignFormatter,
): string | null {
  const { verdict, reasons } = evaluateCampaign(result, options.requireCoverage ?? false);
  if (verdict === 'passed') return null;
  const [bucket] = listBuckets(result.tally);
  if (bucket === undefined || verdict === 'nondeterministic')
    return `${verdict}: ${reasons.join('\n')}`;
  const { seed, signature } = bucket;
  const generated = withDocument(subject, generateDocument(subject, seed, result.plan));
  if (options.shrink === false) {
    const run = runScenario(compileDocument(generated), { seed });
    return format({ name, subject: generated, result, bucket, shrunk: null, run });
  }
  const timeMs = (options.timeoutMs ?? DEFAULT_TIMEOUT_MS) * SHRINK_TIME_FRACTION;
  const limits = { maxMs: timeMs * 0.6, explainMs: timeMs * 0.4 };
  const shrunk = shrink({ subject: generated, seed, signature, limits, explain: false });
  return format({ name, subject: generated, result, bucket, shrunk, run: shrunk.result });
}
