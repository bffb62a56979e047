import { readTextFile } from '../../text/decode-text.ts';
import type { RunResult } from '../../scenario/run-result.ts';
import { hasServices } from '../../scenario/has-services.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import { simulationOfFile } from '../../scenario/service-file.ts';
import type { ServiceFile } from '../../scenario/service-schema.ts';
import { servicesReady } from '../../scenario/services.ts';
import { runScenario } from '../../scenario/run.ts';
import { inHostTurn } from '../../sim/engine/promise-jobs.ts';
import {
  compileDocument,
  readSubject,
  withDocument,
  written,
  type Protocols,
  type ScenarioDocument,
  type Subject,
} from '../documents/document.ts';
import { loadOwnModule } from '../modules/own-modules.ts';
import { runCampaign, type CampaignResult } from '../run/campaign.ts';
import { planDocument } from '../run/one-run.ts';
import { bucketsOf, type Bucket } from '../run/tally.ts';
import { judgeCampaign } from '../run/verdict.ts';
import { shrink, type ShrinkResult } from '../shrink/shrink.ts';
import {
  DEFAULT_TIMEOUT_MS,
  declaredAt,
  errorAt,
  isCi,
  printNote,
  SEED_SHARE,
  SHRINK_SHARE,
  seedsFor,
  shortfallOf,
  type Environment,
  type RegisterTest,
  type SeedOptions,
} from './runner.ts';

/** The failure of a campaign, and what is known of it. */
export interface FailedCampaign {
  readonly name: string;
  /** The scenario as its seed drew it. */
  readonly subject: Subject;
  readonly result: CampaignResult;
  readonly bucket: Bucket;
  /** The smallest run that fails alike, or the failing run as it was. */
  readonly shrunk: ShrinkResult | null;
  readonly run: RunResult;
}

/** How a failed campaign is told. */
export type TellCampaign = (failed: FailedCampaign) => string;

export interface CampaignTestOptions extends SeedOptions {
  /** Named in errors; default: the file that was read. */
  readonly file?: string;
  /** Protocols the scenario may name; default: those of splitbrain. */
  readonly protocols?: Protocols;
  readonly swarm?: boolean;
  /** Real time of the whole test; the campaign ends well before it. Default 60 s. */
  readonly timeoutMs?: number;
  /** Shrink the first failure. Default true. */
  readonly shrink?: boolean;
  /** Fail when a kind of fault never bit or an operation never succeeded. Default false. */
  readonly requireCoverage?: boolean;
  /** Keys of the scenario as its file has them, changed for this test: `nemesis`, `require`, `duration`, ... */
  readonly change?: Partial<ScenarioDocument> | Partial<ServiceFile>;
}

/**
 * `campaign(name, scenario, options)` for a test runner: one test that runs a scenario (its YAML text, a file, or the first of a
 * program's file) under many seeds and fails with the smallest story of the first failure. `SPLITBRAIN_SEED` (one) and `SPLITBRAIN_SEEDS` (a range)
 * in the environment replace the seeds.
 */
export function createCampaignTest(
  register: RegisterTest,
  tell: TellCampaign,
  env: Environment,
): (name: string, scenario: string | URL, options?: CampaignTestOptions) => void {
  return function campaign(name, scenario, options = {}) {
    const declared = declaredAt(campaign);
    const timeoutMs = options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
    const body = async (): Promise<void> => {
      const subject = await subjectOf(scenario, options);
      const result = await runTestCampaign(subject, options, env);
      for (const { message } of result.tally.notes ?? []) printNote(name, message);
      const problem =
        (await inHostTurn(() => failureText(name, result, subject, options, tell))) ??
        shortfallOf(name, result.tally.runs, seedsFor(options, env).count, timeoutMs, env);
      if (problem !== null) throw errorAt(problem, declared);
    };
    register(name, body, timeoutMs);
  };
}

const PROGRAM = /\.[cm]?[jt]s$/;

/** A text with several lines is the scenario itself. A file with services brings their code, and a program's file its protocol. */
async function subjectOf(scenario: string | URL, options: CampaignTestOptions): Promise<Subject> {
  const isText = typeof scenario === 'string' && scenario.includes('\n');
  const text = isText ? scenario : readTextFile(scenario);
  const file = options.file ?? (isText ? 'scenario' : String(scenario).replace(/^file:\/\//, ''));
  const { change } = options;
  if (!isText && hasServices(text) && change !== undefined)
    return subjectOfServices({ ...written(text), ...change }, file);
  const subject =
    !isText && (PROGRAM.test(file) || hasServices(text))
      ? await subjectOfModule(file)
      : readSubject(text, file, options.protocols);
  return withDocument(subject, { ...subject.document, ...(change as Partial<ScenarioDocument>) });
}

/** Services that no file has like this. */
async function subjectOfServices(services: object, file: string): Promise<Subject> {
  const { scenario, protocol } = simulationOfFile(JSON.stringify(services), file, false);
  await servicesReady();
  return { document: scenario, file, protocols: { ...PROTOCOLS, [protocol.name]: protocol } };
}

async function subjectOfModule(file: string): Promise<Subject> {
  const { scenarios } = await loadOwnModule(file);
  const [text] = scenarios.values();
  if (text === undefined)
    throw new Error(
      `${file} has a protocol and no scenario: export \`scenarios\`, or name a scenario's file and give \`protocols\``,
    );
  return readSubject(text, file);
}

/** The campaign of a test, for tests that want to look at the sums themselves. */
export function runTestCampaign(
  subject: Subject,
  options: CampaignTestOptions,
  env: Environment,
): Promise<CampaignResult> {
  return runCampaign({
    subjects: [subject],
    seeds: seedsFor(options, env),
    plan: { swarm: options.swarm ?? false, verifyPercent: isCi(env) ? 100 : 1 },
    workers: 0,
    timeMs: (options.timeoutMs ?? DEFAULT_TIMEOUT_MS) * SEED_SHARE,
  });
}

/** Null when the campaign is green; otherwise what the test fails with. */
function failureText(
  name: string,
  result: CampaignResult,
  subject: Subject,
  options: CampaignTestOptions,
  tell: TellCampaign,
): string | null {
  const { verdict, reasons } = judgeCampaign(result, options.requireCoverage ?? false);
  if (verdict === 'passed') return null;
  const [bucket] = bucketsOf(result.tally);
  if (bucket === undefined || verdict === 'nondeterministic')
    return `${verdict}: ${reasons.join('\n')}`;
  const { seed, signature } = bucket;
  const drawn = withDocument(subject, planDocument(subject, seed, result.plan));
  if (options.shrink === false) {
    const run = runScenario(compileDocument(drawn), { seed });
    return tell({ name, subject: drawn, result, bucket, shrunk: null, run });
  }
  const timeMs = (options.timeoutMs ?? DEFAULT_TIMEOUT_MS) * SHRINK_SHARE;
  const limits = { maxMs: timeMs * 0.6, explainMs: timeMs * 0.4 };
  const shrunk = shrink({ subject: drawn, seed, signature, limits });
  return tell({ name, subject: drawn, result, bucket, shrunk, run: shrunk.result });
}
