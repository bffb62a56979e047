import {
  DEFAULT_PLAN,
  generateDocument,
  hasScenarioPerSeed,
  isSuite,
  writeScenario,
  type Omission,
  isSameFailure,
  type Bucket,
  type ScenarioDocument,
  type StoredFailure,
  type Tally,
} from '../../search/index.ts';
import {
  packageVersion,
  addCause,
  describeRemovedStrategy,
  describeSkipped,
  formatCommand,
  listCampaignNotes,
  recordOrigin,
  selectGeneration,
  shareScenario,
  type CampaignData,
  type RunData,
  type RunSelector,
} from '../../report/index.ts';
import {
  describeMissingCode,
  getSubjectCodeFile,
  relocateScenarioFile,
  type SubjectSource,
} from '../inputs/recorded-code.ts';
import { CommandError } from '../io/exit-codes.ts';
import { readFuzzResult } from '../inputs/result-file.ts';
import {
  describeEnvironmentChange,
  getRunEnvironment,
  compileScenario,
  PROTOCOLS,
} from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import { traceRun, type ReportParts } from './run-report.ts';

/** Maximum number of failures that are embedded as full runs. The others are only listed. */
const MAX_EMBEDDED_RUNS = 12;
/** Time limit for finding the cause of each failure. */
const MAX_RERUN_MS = 5_000;

interface ShrunkEntry extends StoredFailure {
  readonly seed: string;
  readonly hash: string;
  readonly sentence: string;
  readonly injected?: string;
  readonly file: string;
  readonly text?: string | null;
  /** Null if only the file was stored. */
  readonly document: ScenarioDocument | null;
}

/** The fields of the `splitbrain fuzz --json` output that the report uses. */
interface FuzzFile {
  readonly splitbrain: string;
  readonly verdict: string;
  readonly reasons: readonly string[];
  readonly notRun: readonly Omission[];
  readonly seeds: number;
  readonly passed: number;
  readonly failed: number;
  readonly inconclusive: number;
  readonly swarm: boolean;
  readonly removedStrategy?: string;
  readonly subjects: readonly (SubjectSource & { readonly document: ScenarioDocument })[];
  readonly buckets: readonly (Bucket & { readonly reproduce: string })[];
  readonly shrunk?: readonly ShrunkEntry[];
  readonly coverage: {
    readonly operations: Tally['operations'];
    readonly faults: Tally['faults'];
    readonly marks: Tally['marks'];
    readonly missed: readonly string[];
  };
  readonly divergences: number;
  readonly tally: Tally;
}

/** Builds the report of a campaign, with the smallest known run of each failure. */
export function buildCampaignReport(file: string): Omit<ReportParts, 'file'> {
  const fuzz = readFuzzResult(file) as FuzzFile;
  const missing = fuzz.subjects.filter(
    ({ document }) => PROTOCOLS[document.protocol] === undefined,
  );
  if (missing.length > 0)
    throw new CommandError(describeMissingCode(file, 'campaign', missing.map(getSubjectCodeFile)));
  const runs: RunData[] = [];
  const buckets = fuzz.buckets.map((bucket): CampaignData['buckets'][number] => {
    const { signature, scenario, seed, count, reproduce, assertionSite } = bucket;
    const shrunk = fuzz.shrunk?.find((one) => isSameFailure(one, bucket) && one.document !== null);
    // An experiment is not changed by shrinking, and has its description in place of faults.
    const { sentence, injected } =
      shrunk?.document?.experiment === undefined ? (shrunk ?? bucket) : bucket;
    const traced = runs.length < MAX_EMBEDDED_RUNS ? traceBucket(fuzz, bucket, shrunk) : null;
    if (traced?.data !== undefined) runs.push(traced.data);
    return {
      signature,
      ...(assertionSite !== undefined && { assertionSite }),
      scenario,
      seed,
      count,
      sentence,
      ...(injected === undefined ? {} : { injected }),
      reproduce,
      ...(shrunk !== undefined && { shrunkFile: shrunk.file }),
      run: traced?.data === undefined ? null : runs.length - 1,
      note: traced?.note ?? `only the first ${MAX_EMBEDDED_RUNS} failures are embedded as runs`,
    };
  });
  // If nothing failed, show a passing run.
  if (runs.length === 0) runs.push(traceFirstRun(fuzz));
  const { coverage, tally, removedStrategy } = fuzz;
  return {
    data: {
      title: `campaign: ${fuzz.failed > 0 ? `${fuzz.failed} of ${fuzz.seeds} failed` : fuzz.verdict} - splitbrain`,
      runs,
      campaign: {
        text: [
          ...fuzz.reasons,
          ...describeSkipped(fuzz.notRun),
          ...(removedStrategy === undefined ? [] : [describeRemovedStrategy(removedStrategy)]),
          ...listCampaignNotes(tally).map((note) => `Note: ${note}`),
        ],
        seeds: fuzz.seeds,
        passed: fuzz.passed,
        failed: fuzz.failed,
        inconclusive: fuzz.inconclusive,
        verdict: fuzz.verdict,
        buckets,
        faults: Object.entries(coverage.faults).map(([kind, one]) => [
          kind,
          one.drawn,
          one.began,
          one.bit,
          one.effect,
        ]),
        operations: Object.entries(coverage.operations).map(([f, one]) => [
          f,
          one.ok,
          one.fail,
          one.info,
          one.okDuringFaults,
        ]),
        marks: Object.entries(coverage.marks),
        missed: coverage.missed,
        divergences: tally.divergences,
      },
    },
    nondeterministic: fuzz.divergences > 0,
    warnings: [],
  };
}

function traceFirstRun(fuzz: FuzzFile): RunData {
  const subject = fuzz.subjects[0];
  if (subject === undefined)
    throw new CommandError('the campaign ran no scenario, so there is nothing to report');
  const { file, document, recorded } = subject;
  const seed = document.seed ?? '1';
  if (recorded.set !== undefined)
    recordOrigin(file, { file: recorded.word, overrides: recorded.set });
  // `replay` generates the scenario of a suite, so the printed command would give another run.
  const generated = isSuite(document)
    ? generateDocument({ file, document, protocols: PROTOCOLS }, seed, DEFAULT_PLAN)
    : document;
  return traceRun(openSubject({ file, document: generated }, seed)).data;
}

function openSubject(
  { file, document }: Pick<FuzzFile['subjects'][number], 'file' | 'document'>,
  seed: string,
): Parameters<typeof traceRun>[0] {
  const scenarioText = writeScenario(document);
  return {
    scenario: compileScenario(
      scenarioText,
      relocateScenarioFile(file, document.protocol),
      PROTOCOLS,
    ),
    seed,
    schedule: null,
    hash: null,
    checkpoints: [],
    keptOnlyIn: null,
    folder: null,
    scenarioText,
    otherVersion: null,
  };
}

function traceBucket(
  fuzz: FuzzFile,
  bucket: FuzzFile['buckets'][number],
  shrunk: ShrunkEntry | undefined,
): { readonly data?: RunData; readonly note: string } {
  const { scenario, seed, hash } = shrunk ?? bucket;
  const subject = fuzz.subjects.find(({ document }) => document.name === scenario);
  if (shrunk === undefined && fuzz.removedStrategy !== undefined)
    return { note: `the strategy ${fuzz.removedStrategy}, which generated this run, was removed` };
  if (shrunk === undefined && hasScenarioPerSeed(fuzz, subject?.document ?? {}, seed))
    return {
      note: 'this seed generated its own scenario: use the replay command, which writes it to a file',
    };
  if (subject === undefined) return { note: 'its scenario is not in the file' };
  // The claim describes a run that passes.
  const document = omit(shrunk?.document ?? subject.document, 'claim');
  const opened = openSubject({ ...subject, document }, seed);
  const run = selectRecorded(fuzz, subject, bucket.seed);
  const { data, result } = traceRun(opened, {
    property: bucket.property,
    // The shrunk file exists only where the campaign ran.
    ...(shrunk === undefined
      ? {
          reproduce: bucket.reproduce,
          shrinkCommand: formatCommand('report', run, { shrink: true }),
        }
      : {
          reproduce: formatCommand('shrink', run, { signature: bucket.signature }),
          shrinkCommand: '',
        }),
  });
  if (result.hash !== hash) {
    const traces = `the trace is now ${result.hash.slice(0, 8)}, but was ${hash.slice(0, 8)}`;
    const change = describeEnvironmentChange(
      { splitbrain: fuzz.splitbrain, ...bucket.environment },
      { splitbrain: packageVersion(), ...getRunEnvironment(result) },
    );
    return { note: change === null ? `the code has changed: ${traces}` : `${traces}. ${change}` };
  }
  const { head, ...rest } = addCause(data, result, { maxMs: MAX_RERUN_MS });
  const schedule = {
    ...head.schedule,
    ...(typeof shrunk?.text === 'string' && { shared: shareScenario(shrunk.file, shrunk.text) }),
  };
  return { data: { ...rest, head: { ...head, schedule } }, note: '' };
}

function selectRecorded(fuzz: FuzzFile, { recorded }: SubjectSource, seed: string): RunSelector {
  const { word: target, set, protocol } = recorded;
  return { target, seed, set, protocol: protocol?.file, ...selectGeneration(fuzz) };
}
