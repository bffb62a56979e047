import {
  compileDocument,
  withDocument,
  writeScenario,
  type ScenarioDocument,
  type ShrinkResult,
  type Subject,
} from '../../search/index.ts';
import type { FailedCampaign } from './check-campaign.ts';
import type { FailedSeed } from './sim-test.ts';
import { BrokenRule } from './sim-world.ts';
import { listUserFrames } from './user-frames.ts';
import {
  formatDuration,
  getProtocolFile,
  PROTOCOLS,
  type RunResult,
} from '../../scenario/index.ts';
import {
  formatCommand,
  formatFailureName,
  createCommands,
  formatScreen,
  formatSharedScenario,
  shareDocument,
  listFindings,
  listRunSections,
  PLAIN,
  replayStory,
  SHORT_HASH_DIGITS,
  toFailedRun,
  wrap,
  wrapMessage,
  projectPath,
  toSavedRun,
  writeRunFiles,
} from '../../report/index.ts';
import { formatWithVariables, isError } from '../../util/index.ts';
import { EXPECTATIONS } from './test-services.ts';

const WIDTH = 100;

/** Returns the command that reruns a test, without the `SPLITBRAIN_SEED=7 ` prefix. */
export type RerunTest = (name: string) => string;

/**
 * Formats a failed campaign: the violation, its causes, the shrunk run,
 * and the command that reproduces it.
 */
export function formatCampaignFailure(
  failed: FailedCampaign,
  rerun: RerunTest,
  isInCi = false,
): string {
  const { name, subject, result, bucket, shrunk, run } = failed;
  const count = `${formatFailureName(bucket.signature, bucket)}: ${bucket.count} of ${result.tally.runs} runs, shortest seed ${bucket.seed}`;
  // A protocol that was passed as an object has no file, so the CLI could not load a saved run.
  const isKnown =
    failed.testFile !== undefined ||
    PROTOCOLS[subject.document.protocol] === subject.protocols[subject.document.protocol];
  const code = failed.testFile ?? getProtocolFile(subject.document.protocol);
  const modules = code === null ? [] : [code];
  return formatFailure(
    { subject, run, shrunk, modules: isKnown ? modules : null, isInCi },
    [`  ${count}`],
    formatWithVariables({ SPLITBRAIN_SEED: bucket.seed }, rerun(name)),
  );
}

/** Formats a failing `simTest` seed in the same layout as {@link formatCampaignFailure}. */
export function formatSeedFailure(failed: FailedSeed, rerun: RerunTest, isInCi = false): string {
  const { name, world, explained } = failed;
  const reproduce = formatWithVariables({ SPLITBRAIN_SEED: world.runName }, rerun(name));
  if (typeof explained === 'string') return formatPlainFailure(failed, explained, reproduce);
  return formatFailure({ ...explained, modules: [explained.subject.file], isInCi }, [], reproduce);
}

interface Failure {
  readonly subject: Subject;
  readonly run: RunResult;
  readonly shrunk: ShrinkResult | null;
  /** The files that define the protocol, or null if no file does. */
  readonly modules: readonly string[] | null;
  readonly isInCi: boolean;
}

function formatFailure(
  { subject, run, shrunk, modules, isInCi }: Failure,
  counts: readonly string[],
  reproduce: string,
): string {
  const smallest = shrunk === null ? subject : withDocument(subject, shrunk.document);
  const reported = shrunk?.result ?? run;
  const scenario = compileDocument(smallest);
  const failed = toFailedRun(reported, { seed: reported.seed });
  const story = replayStory(failed && { ...failed, scenario });
  const findings = shrunk === null || isUnchanged(shrunk) ? [] : listFindings(shrunk, PLAIN, false);
  const sections = [
    ...listRunSections(
      omitMisleadingVerdicts(reported, shrunk !== null),
      PLAIN,
      false,
      story,
    ).flatMap((section) => (section.role === 'faults' && findings.length > 0 ? findings : section)),
    createCommands([
      ...counts,
      `  Reproduce   ${reproduce}`,
      ...(modules === null ? [] : saveRun(reported, smallest, modules, shrunk?.original)),
    ]),
  ];
  // Without a saved run, no command could show the rest.
  const screen = formatScreen(
    sections,
    PLAIN,
    modules === null,
    '`splitbrain replay last-failed -v`',
  )
    // A test runner would parse `at` lines in the message as the error's own stack frames.
    .map((line) => line.replace(/^( +)at (?=.*:\d+:\d+\)?$)/, '$1in '))
    .join('\n');
  // The saved run stays on the machine of a CI job, so only the message can carry the scenario.
  if (modules === null || shrunk === null || !isInCi) return screen;
  const document = { ...withOrigin(smallest, modules, shrunk.original), seed: reported.seed };
  return `${screen}\n\n${formatSharedScenario(shareDocument(document, modules[0]))}`;
}

function withOrigin(
  { document }: Subject,
  modules: readonly string[],
  original: ShrinkResult['original'],
): ScenarioDocument {
  const source = { scenario: document.name, file: modules.map(projectPath)[0] };
  return { origin: { source, original }, ...document };
}

/**
 * Shrinking removes clients and faults on purpose, so advice on what the shrunk run leaves untested
 * would mislead. The body's assertions never ran if the run failed, so they must not count as
 * passed.
 */
function omitMisleadingVerdicts(run: RunResult, isShrunk: boolean): RunResult {
  const properties = run.properties.filter(
    ({ name, verdict }) =>
      !(isShrunk && verdict === 'vacuous') && !(name === EXPECTATIONS && verdict === 'holds'),
  );
  return { ...run, properties, figures: run.figures };
}

/** Returns whether shrinking changed nothing and there are no faults to explain. */
function isUnchanged({ before, after, experiment }: ShrinkResult): boolean {
  return experiment !== undefined || (before.faults === 0 && before.events === after.events);
}

/** Saves the run as `splitbrain run` does, and returns the lines that explain how to inspect it. */
function saveRun(
  run: RunResult,
  subject: Subject,
  modules: readonly string[],
  original: ShrinkResult['original'],
): string[] {
  try {
    // `scenario.file` is the test file, which must not be recorded as a scenario file.
    const scenario = { ...run.scenario, file: null };
    // `figures` is a lazy getter that the spread does not copy.
    const copy = { ...run, scenario, figures: run.figures };
    const text = writeScenario(withOrigin(subject, modules, original));
    const folder = writeRunFiles(toSavedRun(copy), text, modules);
    return [`  Inspect     ${formatCommand('report', { target: folder })}`];
  } catch (error) {
    return [`  (could not save the run: ${(error as Error).message})`];
  }
}

/** Formats a failure that could not be rerun as a scenario. */
function formatPlainFailure(
  { name, world, error }: FailedSeed,
  reason: string,
  reproduce: string,
): string {
  const { runName: seed, result } = world;
  const facts =
    result === null
      ? []
      : [
          `${formatDuration(result.virtualUs)} virtual`,
          `trace ${result.hash.slice(0, SHORT_HASH_DIGITS)}, reproduced twice`,
        ];
  const rule = error instanceof BrokenRule ? ` › ${error.rule}` : '';
  const broken = result?.broken ?? null;
  const stack = isError(error.cause) ? listUserFrames(error.cause)[0] : undefined;
  return [
    [`✗ ${name}${rule}`, `seed ${seed}`, ...facts].join('   '),
    '',
    ...wrapMessage(error.message, WIDTH - 2).map((line) => `  ${line}`.trimEnd()),
    ...(broken === null
      ? []
      : [`    At event ${broken.event}, ${formatDuration(broken.timeUs)} into the run.`]),
    ...(stack === undefined ? [] : [`    ${stack.trim()}`]),
    '',
    ...wrap(`The run was not shrunk or traced: ${reason}`, WIDTH - 2, '').map(
      (line) => `  ${line}`,
    ),
    `  Reproduce   ${reproduce}`,
  ].join('\n');
}
