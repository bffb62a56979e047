import { isExperimentCheck, matchExperimentName } from '../../scenario/index.ts';
import {
  countRuns,
  formatIdentity,
  formatPlace,
  generatesScenarios,
  getIdentity,
  isAccepted,
  listBuckets,
  listNewFailures,
  type Bucket,
  type CampaignResult,
  type RunPlan,
} from '../../search/index.ts';
import { displayName } from '../../util/index.ts';
import { formatCommand, formatReplayCommand, type RunSelector } from '../replay-command.ts';
import { projectPath, selectScenario, type PathFormatter } from '../reproduce.ts';
import {
  formatCount,
  wrapMessage,
  paint,
  getVerdictSign,
  visible,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { formatFailureName } from '../text/verdict-text.ts';

const WIDTH = 100;

/** Formats one failure of a campaign: what went wrong, how often, and the command that repeats it. */
export function formatBucket(result: CampaignResult, bucket: Bucket, style: Style): string[] {
  const { tally, subjects } = result;
  const head = `${getVerdictSign(style, 'violated')} ${bucket.scenario}: ${formatFailureName(formatSignature(bucket), bucket.sentence)}`;
  const place = formatPlace(bucket.place ?? {});
  const label = isExperiment(bucket) ? 'Experiment' : 'Injected  ';
  const runs = subjects.length === 1 ? tally.runs : countRuns(tally, bucket.scenario);
  const facts = `${bucket.count} of ${runs} runs   shortest: seed ${bucket.seed}, ${bucket.events} events, trace ${bucket.hash.slice(0, 8)}`;
  return [
    paint(style, 'red', head),
    ...formatFailureText(bucket),
    ...(place === '' ? [] : wrapAfterLabel('  Place       ', visible(place), WIDTH)),
    ...relateToKnown(result, bucket),
    ...(bucket.injected === undefined
      ? []
      : wrapAfterLabel(`  ${label}  `, visible(bucket.injected), WIDTH)),
    paint(style, 'dim', `  ${facts}`),
    `  Reproduce   ${formatBucketCommand(result, bucket)}`,
    ...(isExperiment(bucket)
      ? [`  Save        ${formatCommand('corpus add', selectBucket(result, bucket))}`]
      : []),
  ];
}

function relateToKnown({ plan: { known = [] } }: CampaignResult, bucket: Bucket): string[] {
  if (bucket.afterKnown !== undefined)
    return [
      `  The run also has the known failure of ${displayName(bucket.afterKnown)}, which may have caused this.`,
    ];
  const saved = known.flatMap(({ violations = [] }) => violations);
  return isAccepted({ ...getIdentity(bucket), isSecondary: true }, saved)
    ? [
        '  This is known only after another violation. Here it came first, so it may have a cause of its own.',
      ]
    : [];
}

/** Lists the violations that only occurred after another one, each with a seed that shows it. */
export function formatAlsoViolated({ tally }: CampaignResult, isVerbose: boolean): string[] {
  const others = listNewFailures(tally).slice(listBuckets(tally).length);
  if (others.length === 0) return [];
  const rows = others.flatMap((bucket) => [
    `    ${bucket.scenario}: ${visible(nameBucket(bucket))}   ${formatCount(bucket.count, 'run')}, for example seed ${bucket.seed}`,
    ...(isVerbose ? wrapAfterLabel('      ', visible(bucket.sentence), WIDTH) : []),
  ]);
  return ['  Also violated in the failed runs', ...rows, ''];
}

/** Names the identity of a failure, or its signature if an earlier release stored it. */
export function nameBucket(bucket: Bucket): string {
  return bucket.kind === undefined
    ? displayName(bucket.signature)
    : formatIdentity(getIdentity(bucket));
}

/** Starts the signature with the name of what was checked. */
export function formatSignature({ signature, property, checked }: Bucket): string {
  return checked === undefined
    ? displayName(signature)
    : checked + signature.slice(property.length);
}

type RunSource = Pick<CampaignResult, 'subjects' | 'plan'>;

/** Announces a failure while the campaign continues. */
export function formatFoundFailure(campaign: RunSource, bucket: Bucket): string[] {
  const { scenario, seed, sentence } = bucket;
  return [
    `found: ${scenario} seed ${seed}: ${formatFailureName(formatSignature(bucket), sentence)}`,
    `  ${visible(sentence.split('\n')[0]!)}`,
    `  ${formatBucketCommand(campaign, bucket)}`,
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
  result: RunSource,
  bucket: Bucket,
  formatPath: PathFormatter = projectPath,
): string {
  return formatReplayCommand(selectBucket(result, bucket, formatPath), bucket.hash);
}

/** Formats the line with the command that shrinks a failure. An experiment needs none. */
export function formatShrinkCommand(result: CampaignResult, bucket: Bucket): string[] {
  if (isExperiment(bucket)) return [];
  const { buckets, failed } = result.tally;
  // A run that violates several invariants is in several buckets.
  const isAmbiguous = Object.values(buckets).reduce((sum, { count }) => sum + count, 0) > failed;
  const signature =
    bucket.afterKnown === undefined
      ? isAmbiguous && displayName(bucket.signature)
      : nameBucket(bucket);
  return [`  Shrink      ${formatCommand('shrink', selectBucket(result, bucket), { signature })}`];
}

function selectBucket(
  result: RunSource,
  { scenario, seed }: Bucket,
  formatPath: PathFormatter = projectPath,
): RunSelector {
  return { ...selectSubject(result, scenario, formatPath), ...selectGeneration(result.plan), seed };
}

/** Returns the options that decide which scenario a seed generates. */
export function selectGeneration({
  swarm,
  strategy,
}: Pick<RunPlan, 'swarm' | 'strategy'>): Pick<RunSelector, 'swarm' | 'strategy'> {
  return { swarm, strategy: generatesScenarios(strategy) ? strategy : undefined };
}

export function selectSubject(
  { subjects }: Pick<CampaignResult, 'subjects'>,
  scenario: string,
  formatPath: PathFormatter = projectPath,
): RunSelector {
  const subject = subjects.find(({ document }) => document.name === scenario);
  if (subject?.recorded === undefined)
    return selectScenario(
      scenario,
      subject?.file ?? null,
      subject?.document.protocol ?? '',
      formatPath,
    );
  // The campaign ran on another machine. The paths that it recorded are valid in every checkout.
  const { word, set, protocol } = subject.recorded;
  return { target: word, set, protocol: protocol?.file };
}
