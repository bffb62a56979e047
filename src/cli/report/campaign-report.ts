import {
  getStrategy,
  hasScenarioPerSeed,
  hasSmallRuns,
  mergeShards,
  parseShardResult,
  SeedRunner,
  writeScenario,
  type Omission,
  isSameFailure,
  type Bucket,
  type CampaignEvaluation,
  type CampaignResult,
  type ScenarioDocument,
  type StoredFailure,
  type Tally,
} from '../../search/index.ts';
import {
  packageVersion,
  addCause,
  collectBucket,
  collectCampaignText,
  collectSourceCoverage,
  createEmptyRun,
  formatCommand,
  selectGeneration,
  shareDocument,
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
import { readText } from '../inputs/find-scenarios.ts';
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
/** A run with a known failure is no example of a pass, so a few more are tried. */
const MAX_EXAMPLE_TRIES = 5n;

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

type Counts = CampaignEvaluation['counts'];

/** The fields of the `splitbrain fuzz --json` output that the report uses. */
interface FuzzFile extends Counts {
  readonly splitbrain: string;
  readonly verdict: string;
  readonly reasons: readonly string[];
  readonly notRun: readonly Omission[];
  readonly seeds: number;
  readonly seedRange: string;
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
  const result = mergeShards([{ file, result: parseShardResult(readText(file), file) }]);
  const runs: RunData[] = [];
  const buckets = fuzz.buckets.map((bucket): CampaignData['buckets'][number] => {
    const shrunk = fuzz.shrunk?.find((one) => isSameFailure(one, bucket) && one.document !== null);
    // An experiment is not changed by shrinking, and has its description in place of faults.
    const { sentence, injected } =
      shrunk?.document?.experiment === undefined ? (shrunk ?? bucket) : bucket;
    const traced = runs.length < MAX_EMBEDDED_RUNS ? traceBucket(fuzz, bucket, shrunk) : null;
    if (traced?.data !== undefined) runs.push(traced.data);
    return {
      ...collectBucket(result, bucket),
      sentence,
      ...(injected === undefined ? {} : { injected }),
      reproduce: bucket.reproduce,
      ...(shrunk !== undefined && { shrunkFile: shrunk.file }),
      run: traced?.data === undefined ? null : runs.length - 1,
      note: traced?.note ?? `only the first ${MAX_EMBEDDED_RUNS} failures are embedded as runs`,
    };
  });
  const example = buckets.length === 0 ? traceExample(fuzz, result) : null;
  const { coverage, tally, reasons, notRun } = fuzz;
  return {
    data: {
      title: `campaign: ${fuzz.failed > 0 ? `${fuzz.failed} of ${fuzz.seeds} failed` : fuzz.verdict} - splitbrain`,
      // The page needs a run, even if it has no link to one.
      runs: runs.length > 0 ? runs : [example ?? createEmptyRun()],
      campaign: {
        ...collectCampaignText(result, { reasons, counts: fuzz, omissions: notRun }),
        scenarios: [...new Set(result.subjects.map(({ document }) => document.name))],
        verdict: fuzz.verdict,
        hasExample: example !== null,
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
        source: collectSourceCoverage(result),
      },
    },
    nondeterministic: fuzz.divergences > 0,
    warnings: [],
  };
}

/** Repeats one of the first runs of the campaign. Returns null if none can be named, or all fail. */
function traceExample(fuzz: FuzzFile, campaign: CampaignResult): RunData | null {
  const { subjects, plan, selection, tally } = campaign;
  const [subject] = subjects;
  const [, first, last] = /^(\d+)\.\.(\d*)/.exec(fuzz.seedRange) ?? [];
  if (subject === undefined || first === undefined || selection !== undefined) return null;
  // These numbers stand for batches of small runs, or for the runs of another release.
  const isBatched = getStrategy(plan.strategy).smallRuns === 'enumerates' && hasSmallRuns(subject);
  if (isBatched || plan.removedStrategy !== undefined) return null;
  const source = fuzz.subjects[0]!;
  const file = relocateScenarioFile(source.file, source.document.protocol);
  const runner = new SeedRunner({ ...subject, file }, plan);
  const runCount = BigInt(tally.scenarios?.[subject.document.name]?.runs ?? tally.runs);
  for (let offset = 0n; offset < MAX_EXAMPLE_TRIES && offset < runCount; offset += 1n) {
    const number = BigInt(first) + offset;
    const seed = last !== '' && number > BigInt(last!) ? null : runner.nameRun(String(number));
    if (seed === null) return null;
    const isGenerated = hasScenarioPerSeed(fuzz, source.document, seed);
    const document = isGenerated ? runner.getDocument(seed) : source.document;
    const selector = selectRecorded(fuzz, source, seed);
    const { data } = traceRun(openSubject({ ...source, document }, seed), { selector });
    if (data.head.outcome !== 'failed') return data;
  }
  return null;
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
    reproduce: bucket.reproduce,
    shrinkCommand: shrunk === undefined ? formatCommand('report', run, { shrink: true }) : '',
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
  const shared =
    typeof shrunk?.text === 'string'
      ? shareScenario(shrunk.file, shrunk.text)
      : shrunk && shareDocument(document);
  const schedule = { ...head.schedule, ...(shared && { shared }) };
  const original = hash !== bucket.hash && { originalHash: bucket.hash };
  return { data: { ...rest, head: { ...head, schedule, ...original } }, note: '' };
}

function selectRecorded(fuzz: FuzzFile, { recorded }: SubjectSource, seed: string): RunSelector {
  const { word: target, set, protocol } = recorded;
  return { target, seed, set, protocol: protocol?.file, ...selectGeneration(fuzz) };
}
