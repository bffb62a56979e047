import { because, fact } from '../../checker/index.ts';
import { isConsistency } from '../../checker/index.ts';
import {
  ALLOWED_BY_SETTINGS,
  ACCEPTANCE,
  formatAcceptedDifferences,
  isExperimentCheck,
  parseRunId,
} from '../../scenario/index.ts';
import {
  countRuns,
  findRunSubject,
  formatIdentity,
  formatPlace,
  getIdentity,
  isAccepted,
  listBuckets,
  listNewFailures,
  type Bucket,
  type CampaignResult,
  type RunPlan,
  type ShrunkRun,
} from '../../search/index.ts';
import { omit } from '../../util/index.ts';
import { formatCommand, formatReplayCommand, type RunSelector } from '../replay-command.ts';
import { projectPath, selectScenario, type PathFormatter } from '../reproduce.ts';
import {
  formatCount,
  paint,
  getTextWidth,
  getVerdictSign,
  visible,
  wrapAfterLabel,
  type Style,
} from '../text/format.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import type { Explanation } from '../explanation.ts';
import { createCommands, createSection, type Section } from '../text/screen.ts';
import { listViolationSections } from '../text/violation-sections.ts';
import { listShrunkSections } from './shrink-text.ts';

const WIDTH = 100;

/** The details of a failure that its bucket lacks. `story` is of the shrunk run, if there is one. */
interface BucketFindings {
  readonly shrunk?: ShrunkRun;
  /** The shrunk scenario. */
  readonly file?: string | null;
  readonly story?: Explanation | null;
}

/** Lists one failure of a campaign: how often it occurred, what went wrong, and the commands. */
export function listBucketSections(
  result: CampaignResult,
  bucket: Bucket,
  { shrunk, file = null, story = null }: BucketFindings,
  style: Style,
  isVerbose: boolean,
): Section[] {
  const { name, place, share } = describeBucket(result, bucket);
  const head = `${getVerdictSign(style, 'violated')} ${bucket.scenario}: ${name}`;
  const facts = `${share}   shortest: seed ${bucket.seed}, trace ${bucket.hash.slice(0, 8)}`;
  const label = (title: string, text = ''): string[] =>
    text === '' ? [] : wrapAfterLabel(title, visible(text), getTextWidth(style));
  const { sentence, injected, assumptions = [], allowedBy = [], states = [] } = bucket;
  const reasons = [
    ...allowedBy.map((line) => because(ALLOWED_BY_SETTINGS, fact`${line}`)),
    ...[...assumptions, ...states].map((line) => fact`${line}`),
  ];
  return [
    createSection('headline', [paint(style, 'red', head), paint(style, 'dim', `  ${facts}`)]),
    createSection('evidence', label('  Place       ', place)),
    createSection('verdicts', relateToKnown(result, bucket)),
    ...(shrunk === undefined
      ? [
          createSection(
            'cause',
            label(isExperiment(bucket) ? '  Experiment  ' : '  Injected    ', injected),
          ),
          ...listViolationSections({ sentence, because: [], reasons }, story, style),
        ]
      : listShrunkSections(withoutAcceptance(shrunk), story, style, isVerbose, '--shrink-')),
    createCommands([
      `  Reproduce   ${formatBucketCommand(result, bucket)}`,
      ...(file === null
        ? []
        : [`  ${shrunk === undefined ? 'Shrunk to ' : 'Written to'}  ${file}`]),
      ...offerAcceptance(bucket, '  '),
    ]),
    createSection(shrunk === undefined ? 'commands' : 'details', [
      formatNextCommand(result, bucket),
    ]),
  ];
}

export function describeBucket(
  { tally, subjects }: CampaignResult,
  bucket: Bucket,
): Record<'name' | 'place' | 'share', string> {
  // The prefix of numbered nodes, as in n1 and c1, is not a place.
  const isPrefix = bucket.place.service?.length === 1;
  const runs = subjects.length === 1 ? tally.runs : countRuns(tally, bucket.scenario);
  return {
    name: formatFailureName(formatSignature(bucket), bucket),
    place: formatPlace(isPrefix ? omit(bucket.place, 'service') : bucket.place),
    share: `${bucket.count} of ${runs} runs`,
  };
}

/** The line is never wrapped, so that it can be pasted. */
export function offerAcceptance({ acceptance }: Bucket, indent: string): string[] {
  return acceptance === undefined
    ? []
    : [`${indent}If this is intended, add  ${visible(formatAcceptedDifferences(acceptance))}`];
}

/** The bucket has a line of its own, which accepts all its runs. */
function withoutAcceptance(shrunk: ShrunkRun): ShrunkRun {
  if (shrunk.experiment === undefined) return shrunk;
  const { violation } = shrunk.experiment;
  const reasons = (violation.reasons ?? []).filter(({ kind }) => kind !== ACCEPTANCE);
  return { ...shrunk, experiment: { ...shrunk.experiment, violation: { ...violation, reasons } } };
}

export function relateToKnown({ plan: { known = [] } }: CampaignResult, bucket: Bucket): string[] {
  if (bucket.afterKnown !== undefined)
    return [
      `  The run also has the known failure of ${bucket.afterKnown}, which may have caused this.`,
    ];
  const saved = known.flatMap(({ violations = [] }) => violations);
  return isAccepted({ ...getIdentity(bucket), isSecondary: true }, saved)
    ? [
        '  This is known only after another violation. Here it came first, so it may have a cause of its own.',
      ]
    : [];
}

const MAX_ALSO_VIOLATED = 6;

/** Lists the violations that only occurred after another one, each with a seed that shows it. */
export function formatAlsoViolated(result: CampaignResult, isVerbose: boolean): string[] {
  const { tally } = result;
  const others = listNewFailures(tally).slice(listBuckets(tally).length);
  if (others.length === 0) return [];
  // One broken invariant can break many more, but the harm to the data always gets its row.
  const isShort = isVerbose || others.length <= MAX_ALSO_VIOLATED;
  const shown = others.filter(
    (bucket) => isShort || bucket.isSecondary !== true || concernsData(result, bucket),
  );
  const rows = shown.flatMap((bucket) => [
    `    ${bucket.scenario}: ${visible(nameBucket(bucket))}   ${formatCount(bucket.count, 'run')}, for example seed ${bucket.seed}`,
    ...(isVerbose ? wrapAfterLabel('      ', visible(bucket.sentence), WIDTH) : []),
    ...offerAcceptance(bucket, '      '),
  ]);
  const omitted = others.length - shown.length;
  if (omitted > 0) rows.push(`    ${formatCount(omitted, 'more consequence')} (-v lists them)`);
  return ['  Also violated in the failed runs', ...rows, ''];
}

function concernsData({ subjects }: CampaignResult, { scenario, property }: Bucket): boolean {
  const subject = subjects.find(({ document }) => document.name === scenario);
  const invariants = (subject && findRunSubject(subject))?.invariants ?? [];
  return (
    isConsistency(property) ||
    invariants.some(({ name, concerns }) => name === property && concerns === 'data')
  );
}

/** Names the identity of a failure, or its signature if it has none. */
export function nameBucket(bucket: Bucket): string {
  return bucket.kind === null ? bucket.signature : formatIdentity(getIdentity(bucket));
}

/** Starts the signature with the name of what was checked. */
export function formatSignature({ signature, property, checked }: Bucket): string {
  return checked === undefined ? signature : checked + signature.slice(property.length);
}

type RunSource = Pick<CampaignResult, 'subjects' | 'plan'>;

/** Announces a failure while the campaign continues, or before it is shrunk. */
export function formatFoundFailure(campaign: RunSource, bucket: Bucket): string[] {
  const { scenario, seed } = bucket;
  return [
    `found: ${scenario} seed ${seed}: ${formatFailureName(formatSignature(bucket), bucket)}`,
    `  ${bucket.sentence.split('\n', 1)[0]!}`,
    `  ${formatBucketCommand(campaign, bucket)}`,
  ];
}

function isExperiment({ property, seed }: Bucket): boolean {
  return isExperimentCheck(property) || parseRunId(seed).kind === 'experiment';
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

/** Formats the command that replays any run of a campaign. */
export function formatRunCommand(
  result: RunSource,
  run: Pick<Bucket, 'scenario' | 'seed'>,
): string {
  return formatCommand('run', selectBucket(result, run));
}

/** Formats the line with the command that shrinks a failure. An experiment can be saved as it is. */
function formatNextCommand(result: CampaignResult, bucket: Bucket): string {
  if (isExperiment(bucket))
    return `  Save        ${formatCommand('corpus add', selectBucket(result, bucket))}`;
  const { buckets, failed } = result.tally;
  // A run that violates several invariants is in several buckets.
  const isAmbiguous = Object.values(buckets).reduce((sum, { count }) => sum + count, 0) > failed;
  const signature =
    bucket.afterKnown === undefined ? isAmbiguous && bucket.signature : nameBucket(bucket);
  return `  Shrink      ${formatCommand('shrink', selectBucket(result, bucket), { signature })}`;
}

function selectBucket(
  result: RunSource,
  { scenario, seed }: Pick<Bucket, 'scenario' | 'seed'>,
  formatPath: PathFormatter = projectPath,
): RunSelector {
  return { ...selectSubject(result, scenario, formatPath), ...selectGeneration(result.plan), seed };
}

/** Returns the options that decide which scenario a seed generates. */
export function selectGeneration({
  swarm,
  removedStrategy,
}: Pick<RunPlan, 'swarm' | 'removedStrategy'>): Pick<RunSelector, 'swarm' | 'strategy'> {
  return { swarm, strategy: removedStrategy };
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
