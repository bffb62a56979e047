import {
  evaluateCampaign,
  listBuckets,
  type Bucket,
  type CampaignResult,
} from '../../search/index.ts';
import { formatBucketCommand } from '../campaign/bucket-text.ts';
import { describeSkipped } from '../campaign/campaign-notes.ts';
import { formatOutcomeCounts } from '../campaign/campaign-text.ts';
import { describeSelection } from '../campaign/change-selection.ts';
import { formatCount } from '../text/format.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { findOrigin, sharedPath } from '../reproduce.ts';
import {
  escapeMarkdown,
  escapeWorkflowMessage,
  escapeWorkflowParameter,
  formatMarkdownCode,
  maskSecrets,
  visible,
} from '../../util/index.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import { writeCodeBlock } from './markdown.ts';
import { formatSharedScenario, type SharedFailure } from './shared-scenario.ts';

// The limits for one step. In actions/runner, ExecutionContext.cs keeps the first ten annotations of
// each level and cuts their messages, and FileCommandManager.cs drops a whole summary that is larger.
const MAX_ANNOTATIONS = 10;
const MAX_MESSAGE_LENGTH = 4096;
const MAX_SUMMARY_BYTES = 1024 * 1024;

/** The runner adds an error of its own for the exit code. */
const MAX_ERRORS = MAX_ANNOTATIONS - 1;

/**
 * Returns the `::error` commands of GitHub Actions: the verdict, and then each failure bucket,
 * attached to its scenario file.
 */
export function formatGithubAnnotations(
  result: CampaignResult,
  requireCoverage: boolean,
): string[] {
  const evaluation = evaluateCampaign(result, requireCoverage);
  const buckets = listBuckets(result.tally);
  if (evaluation.verdict === 'passed' && buckets.length === 0) return [];
  const shown = buckets.slice(0, MAX_ERRORS - 1);
  const hidden = buckets.length - shown.length;
  const verdict = [
    formatOutcomeCounts(result, evaluation),
    ...(hidden > 0 ? [`The job summary has ${formatCount(hidden, 'more distinct failure')}`] : []),
    ...evaluation.campaignReasons,
  ];
  return [
    `::error title=${evaluation.verdict}::${formatMessage(verdict.join('\n'))}`,
    ...shown.map((bucket) => formatBucketError(result, bucket)),
  ];
}

function formatBucketError(result: CampaignResult, bucket: Bucket): string {
  const subject = result.subjects.find(({ document }) => document.name === bucket.scenario);
  const file =
    subject === undefined ? null : repositoryPath(findOrigin(subject.file).file ?? subject.file);
  const fileParameter = file === null ? '' : `file=${escapeWorkflowParameter(file)},`;
  const title = escapeWorkflowParameter(formatFailureName(bucket.signature, bucket));
  const ending = `\n${bucket.count} of ${result.tally.runs} runs\n${formatBucketCommand(result, bucket, sharedPath)}`;
  return `::error ${fileParameter}title=${title}::${formatMessage(bucket.sentence, ending)}`;
}

/** Escapes a message, and shortens `text` so that GitHub does not cut off `ending`. */
function formatMessage(text: string, ending = ''): string {
  const [body, end] = [toShownText(text), toShownText(ending)];
  const room = MAX_MESSAGE_LENGTH - end.length;
  const fitted =
    body.length <= room ? body : `${body.slice(0, Math.max(0, room - 3)).toWellFormed()}...`;
  return escapeWorkflowMessage(fitted + end);
}

/** Returns the text whose length GitHub measures. A secret that is cut could no longer be masked. */
function toShownText(text: string): string {
  return maskSecrets(text)
    .split(/\r?\n/)
    .map((line) => visible(line))
    .join('\n');
}

/**
 * Returns the repository-relative path that an annotation needs, or null if the file is outside the
 * repository or in `node_modules`.
 */
function repositoryPath(file: string): string | null {
  const paths = process.getBuiltinModule('node:path');
  const within = paths.relative(
    process.env['GITHUB_WORKSPACE'] ?? process.cwd(),
    paths.resolve(file),
  );
  const parts = within.split(paths.sep);
  if (within === '' || paths.isAbsolute(within) || parts[0] === '..') return null;
  return parts.includes('node_modules') ? null : parts.join('/');
}

/** Returns the Markdown for the job summary, which already has `usedBytes`. */
export function formatGithubSummary(
  result: CampaignResult,
  requireCoverage: boolean,
  usedBytes = 0,
): string {
  const { tally, header } = result;
  const evaluation = evaluateCampaign(result, requireCoverage);
  const reasons = [...evaluation.reasons, ...describeSkipped(evaluation.omissions)];
  const selected = result.selection === undefined ? [] : describeSelection(result.selection);
  const rows = listBuckets(tally).map(
    (bucket) =>
      `| ${escapeMarkdown(formatFailureName(bucket.signature, bucket))} | ${escapeMarkdown(bucket.scenario)} | ${bucket.count} | ${escapeMarkdown(bucket.seed)} | ${formatMarkdownCode(formatBucketCommand(result, bucket, sharedPath))} |`,
  );
  const lines = [
    `### splitbrain fuzz: ${formatOutcomeCounts(result, evaluation)}`,
    '',
    `Seeds ${escapeMarkdown(header.seeds)}${header.shard === null ? '' : `, shard ${header.shard}`}; determinism check: ${tally.verified} runs repeated, ${tally.divergenceCount} diverged.`,
    '',
    ...(rows.length === 0
      ? []
      : [
          '| failure | scenario | runs | seed | reproduce |',
          '| --- | --- | --- | --- | --- |',
          ...rows,
        ]),
    '',
    ...selected.map((lines) => `- ${escapeMarkdown(lines.join('; '))}`),
    ...reasons.map((reason) => `- ${escapeMarkdown(reason)}`),
    ...listCampaignNotes(tally).map((note) => `- Note: ${escapeMarkdown(note)}`),
  ];
  return fitSummary(
    lines.map((line) => `${line}\n`),
    usedBytes,
  );
}

/**
 * Returns a `::notice` command for each shrunk scenario. They follow the errors, which do not wait
 * for shrinking. A cut scenario might still run, so a long one is left out.
 */
export function formatGithubScenarioNotices(shrunk: readonly SharedFailure[]): string[] {
  return shrunk.slice(0, MAX_ANNOTATIONS).map(({ failure, scenario }) => {
    const text = formatSharedScenario(scenario);
    const message =
      toShownText(text).length <= MAX_MESSAGE_LENGTH
        ? text
        : `The shrunk scenario is too long for an annotation. Copy ${scenario.file} from the job summary, and run ${scenario.command}`;
    return `::notice title=${escapeWorkflowParameter(`shrunk scenario of ${failure.signature}`)}::${formatMessage(message)}`;
  });
}

/** Returns the Markdown that adds the shrunk scenarios to a job summary of `usedBytes`. */
export function formatGithubScenarioSummary(
  shrunk: readonly SharedFailure[],
  usedBytes: number,
): string {
  const sections = shrunk.map(({ failure, scenario: { file, text, command } }) =>
    [
      `\n#### Shrunk scenario of ${escapeMarkdown(failure.signature)}\n\n`,
      `Save it as ${formatMarkdownCode(file)}, and run ${formatMarkdownCode(command)}.\n\n`,
      ...writeCodeBlock('yaml', `${text.trimEnd()}\n`),
    ].join(''),
  );
  return fitSummary(sections, usedBytes);
}

const OMISSION_NOTE =
  "\nParts of this summary are left out, because GitHub allows only 1 MiB. See the step's log, and the files that it names.\n";

/** Joins the parts that fit into the job summary. Each is kept whole or left out. */
function fitSummary(parts: readonly string[], usedBytes: number): string {
  let room = MAX_SUMMARY_BYTES - usedBytes - OMISSION_NOTE.length;
  if (room < 0) return '';
  const kept = parts.filter((part) => {
    const bytes = Buffer.byteLength(maskSecrets(part));
    if (bytes > room) return false;
    room -= bytes;
    return true;
  });
  return kept.join('') + (kept.length < parts.length ? OMISSION_NOTE : '');
}
