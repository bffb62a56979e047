import { isExperimentCheck, matchExperimentName } from '../../scenario/index.ts';
import {
  countRuns,
  generatesScenarios,
  type Bucket,
  type CampaignResult,
  type Subject,
} from '../../search/index.ts';
import { displayName } from '../../util/index.ts';
import { quoteShellArgument } from '../replay-command.ts';
import {
  projectPath,
  findOrigin,
  formatProtocolOption,
  formatSetOptions,
  formatScenarioArgument,
  type PathFormatter,
} from '../reproduce.ts';
import {
  wrapMessage,
  paint,
  getVerdictSign,
  visible,
  wrapAfterLabel,
  SHORT_HASH_DIGITS,
  type Style,
} from '../text/format.ts';
import { formatFailureName } from '../text/verdict-text.ts';

const WIDTH = 100;

/** Formats one failure of a campaign: what went wrong, how often, and the command that repeats it. */
export function formatBucket(result: CampaignResult, bucket: Bucket, style: Style): string[] {
  const { tally, subjects } = result;
  const head = `${getVerdictSign(style, 'violated')} ${bucket.scenario}: ${formatFailureName(bucket.signature, bucket.sentence)}`;
  const label = isExperiment(bucket) ? 'Experiment' : 'Injected  ';
  const runs = subjects.length === 1 ? tally.runs : countRuns(tally, bucket.scenario);
  const facts = `${bucket.count} of ${runs} runs   shortest: seed ${bucket.seed}, ${bucket.events} events, trace ${bucket.hash.slice(0, 8)}`;
  return [
    paint(style, 'red', head),
    ...formatFailureText(bucket),
    ...(bucket.injected === undefined
      ? []
      : wrapAfterLabel(`  ${label}  `, visible(bucket.injected), WIDTH)),
    paint(style, 'dim', `  ${facts}`),
    `  Reproduce   ${formatBucketCommand(result, bucket)}`,
    ...(isExperiment(bucket)
      ? [
          `  Save        npx splitbrain corpus add ${formatRunArguments(result, bucket, projectPath)}`,
        ]
      : []),
  ];
}

/** Formats the message of a failure, the assumptions that its run broke, and the servers' states. */
export function formatFailureText({
  sentence,
  assumptions = [],
  states = [],
}: Pick<Bucket, 'sentence' | 'assumptions' | 'states'>): string[] {
  return [
    ...wrapMessage(sentence, WIDTH - 2).map((line) => `  ${line}`.trimEnd()),
    ...[...assumptions, ...states].flatMap((text) =>
      wrapAfterLabel('    - ', visible(text), WIDTH),
    ),
  ];
}

function isExperiment({ property, seed }: Bucket): boolean {
  return isExperimentCheck(property) || matchExperimentName(seed) !== null;
}

/**
 * Returns the command that replays the shortest run of a failure bucket. `formatPath` formats its
 * file paths.
 */
export function formatBucketCommand(
  result: CampaignResult,
  bucket: Bucket,
  formatPath: PathFormatter = projectPath,
): string {
  return `npx splitbrain replay ${formatRunArguments(result, bucket, formatPath)} --expect ${bucket.hash.slice(0, SHORT_HASH_DIGITS)}`;
}

/** Formats the line with the command that shrinks a failure. An experiment needs none. */
export function formatShrinkCommand(result: CampaignResult, bucket: Bucket): string[] {
  if (isExperiment(bucket)) return [];
  const { buckets, failed } = result.tally;
  // A run that violates several invariants is in several buckets.
  const isAmbiguous = Object.values(buckets).reduce((sum, { count }) => sum + count, 0) > failed;
  const option = isAmbiguous
    ? ` --signature ${quoteShellArgument(displayName(bucket.signature))}`
    : '';
  return [
    `  Shrink      npx splitbrain shrink ${formatRunArguments(result, bucket, projectPath)}${option}`,
  ];
}

function formatRunArguments(
  { plan, subjects }: CampaignResult,
  { scenario, seed }: Bucket,
  formatPath: PathFormatter,
): string {
  const subject = subjects.find(({ document }) => document.name === scenario);
  const { word, option } = getScenarioArguments(scenario, subject, formatPath);
  const flags = [
    ...(plan.swarm ? ['--swarm'] : []),
    ...(generatesScenarios(plan.strategy) ? ['--strategy', plan.strategy] : []),
  ];
  return (
    [quoteShellArgument(word), '--seed', quoteShellArgument(seed), ...flags].join(' ') + option
  );
}

/**
 * Returns the command-line argument that identifies a scenario, and any option that it needs (with
 * a leading space).
 */
export function getScenarioArguments(
  scenario: string,
  subject: Subject | undefined,
  formatPath: PathFormatter,
): { readonly word: string; readonly option: string } {
  const { file, overrides } = findOrigin(subject?.file ?? null);
  const protocol = subject?.document.protocol ?? '';
  if (subject?.recorded !== undefined) {
    // The campaign ran on another machine. The paths that it recorded are valid in every checkout
    // of the project.
    const { word, set, protocol: recordedProtocol } = subject.recorded;
    return {
      word,
      option:
        formatSetOptions(set) +
        (recordedProtocol?.file === undefined
          ? ''
          : ` --protocol ${quoteShellArgument(recordedProtocol.file)}`),
    };
  }
  return {
    word: formatScenarioArgument(scenario, file, formatPath),
    option: formatSetOptions(overrides) + formatProtocolOption(protocol, file, formatPath),
  };
}
