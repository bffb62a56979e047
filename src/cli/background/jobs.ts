import {
  withDocument,
  type Bucket,
  type CorpusVerdict,
  type Expectation,
  type RunPlan,
  type ScenarioDocument,
  type ShrinkFindings,
  type ShrinkOptions,
  type Subject,
  type VerifyOptions,
} from '../../search/index.ts';
import { omit } from '../../util/index.ts';
import type { Explanation, SavedRun } from '../../report/index.ts';
import { PROTOCOLS } from '../../scenario/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';

/** A subject in serializable form. Protocols are code, so each thread loads its own. */
export type SubjectData = Omit<Subject, 'protocols'>;

export function toSubjectData({ document, file }: Subject): SubjectData {
  return { document, file };
}

function fromSubjectData(data: SubjectData): Subject {
  return { ...data, protocols: PROTOCOLS };
}

export interface GenerateInput {
  readonly subject: SubjectData;
  readonly seed: string;
  readonly plan: RunPlan;
}

export interface ShrinkInput extends Pick<
  ShrinkOptions,
  'seed' | 'schedule' | 'signature' | 'limits' | 'isBrief'
> {
  readonly subject: SubjectData;
  /** If set, the scenario that this plan generates for the seed is shrunk. */
  readonly plan?: RunPlan;
}

export interface ExplainInput {
  readonly subject: SubjectData;
  readonly found: ShrinkFindings;
}

export interface VerifyInput extends VerifyOptions {
  readonly subject: SubjectData;
  readonly pinned: Expectation;
}

/** The result of verifying a corpus entry, in serializable form. */
export interface VerifiedEntry extends Omit<CorpusVerdict, 'result'> {
  readonly hash: string;
}

export interface RecordInput {
  readonly subject: SubjectData;
  readonly seed: string;
}

/** Long, blocking jobs. Their inputs, partial results and results are all serializable. */
export const JOBS = {
  /** Generates the scenario for a seed. That of a small run takes several runs to find. */
  draw: async ({ subject, seed, plan }: GenerateInput): Promise<ScenarioDocument> => {
    const { generateDocument: generateDocument } =
      await import('../../search/campaign/seed-runner.ts');
    return onNextMacrotask(() => generateDocument(fromSubjectData(subject), seed, plan));
  },
  shrink: async (
    { subject, plan, ...options }: ShrinkInput,
    onPart: (found: ShrinkFindings) => void,
  ): Promise<ShrinkFindings> => {
    const { shrink } = await import('../../search/shrink/shrink.ts');
    const original = fromSubjectData(subject);
    const generated =
      plan === undefined
        ? original
        : withDocument(original, await JOBS.draw({ subject, seed: options.seed, plan }));
    const found = await onNextMacrotask(() =>
      shrink({ ...options, subject: generated, onFound: onPart }),
    );
    return omit(found, 'result', 'subject');
  },
  /** Repeats a shrunk run to get its story, in the thread that has its services set up. */
  explain: async ({ subject, found }: ExplainInput): Promise<Explanation | null> => {
    const { replayStory, shrunkToFailedRun } = await import('../../report/replay-story.ts');
    const shrunk = { ...found, subject: fromSubjectData(subject) };
    return onNextMacrotask(() => replayStory(shrunkToFailedRun(shrunk)));
  },
  /** Like `explain`, for a run of a campaign that was not shrunk. */
  explainSeed: async (input: GenerateInput & Bucket): Promise<Explanation | null> => {
    const { replayStory } = await import('../../report/replay-story.ts');
    const { compileDocument } = await import('../../search/documents/document.ts');
    const { subject, seed, hash, events, property, sentence } = input;
    const scenario = compileDocument(
      withDocument(fromSubjectData(subject), await JOBS.draw(input)),
    );
    return onNextMacrotask(() =>
      replayStory({ scenario, options: { seed }, hash, events, property, sentence }),
    );
  },
  verify: async ({ subject, pinned, ...options }: VerifyInput): Promise<VerifiedEntry> => {
    const { verifyEntry } = await import('../../search/corpus/verify.ts');
    const { packageVersion } = await import('../../report/package-version.ts');
    const { result, ...verdict } = await onNextMacrotask(() =>
      verifyEntry(fromSubjectData(subject), pinned, { ...options, version: packageVersion() }),
    );
    return { ...verdict, hash: result.hash };
  },
  record: async ({ subject, seed }: RecordInput): Promise<SavedRun> => {
    const { toSavedRun } = await import('../../report/run-files.ts');
    const { compileDocument } = await import('../../search/documents/document.ts');
    const { runScenario } = await import('../../scenario/runner/run.ts');
    const scenario = compileDocument(fromSubjectData(subject));
    return onNextMacrotask(() => toSavedRun(runScenario(scenario, { seed })));
  },
};

type Jobs = typeof JOBS;
export type JobName = keyof Jobs;
export type JobInput<N extends JobName> = Parameters<Jobs[N]>[0];
export type JobResult<N extends JobName> = Awaited<ReturnType<Jobs[N]>>;
