import { evaluateCampaign, listBuckets, type CampaignResult } from '../../search/index.ts';
import { formatBucketCommand } from '../campaign/bucket-text.ts';
import { describeSkipped } from '../campaign/campaign-notes.ts';
import { formatOutcomeCounts } from '../campaign/campaign-text.ts';
import { describeSelection } from '../campaign/change-selection.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { findOrigin, sharedPath } from '../reproduce.ts';
import {
  escapeMarkdown,
  escapeWorkflowMessage,
  escapeWorkflowParameter,
  formatMarkdownCode,
} from '../../util/index.ts';
import { formatFailureName } from '../text/verdict-text.ts';
import { writeCodeBlock } from './markdown.ts';
import { formatSharedScenario, type SharedFailure } from './shared-scenario.ts';

/** GitHub shows at most ten error annotations per step. The job summary lists all failures. */
const MAX_ANNOTATIONS = 10;

/**
 * Returns a GitHub Actions `::error` command for each failure bucket, attached to the scenario
 * file.
 */
export function formatGithubAnnotations(
  result: CampaignResult,
  requireCoverage: boolean,
): string[] {
  const buckets = listBuckets(result.tally);
  const shown = buckets.length > MAX_ANNOTATIONS ? MAX_ANNOTATIONS - 1 : buckets.length;
  const lines = buckets.slice(0, shown).map((bucket) => {
    const subject = result.subjects.find(({ document }) => document.name === bucket.scenario);
    const file =
      subject === undefined ? null : repositoryPath(findOrigin(subject.file).file ?? subject.file);
    const fileParameter = file === null ? '' : `file=${escapeWorkflowParameter(file)},`;
    const message = `${bucket.sentence}\n${bucket.count} of ${result.tally.runs} runs\n${formatBucketCommand(result, bucket, sharedPath)}`;
    return `::error ${fileParameter}title=${escapeWorkflowParameter(formatFailureName(bucket.signature, bucket))}::${escapeWorkflowMessage(message)}`;
  });
  if (buckets.length > shown)
    lines.push(`::error::${buckets.length - shown} more distinct failures are in the job summary`);
  const { campaignReasons: reasons, verdict } = evaluateCampaign(result, requireCoverage);
  if (reasons.length > 0)
    lines.push(`::error title=${verdict}::${escapeWorkflowMessage(reasons.join('\n'))}`);
  return lines;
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

/** Returns the Markdown for the job summary. */
export function formatGithubSummary(result: CampaignResult, requireCoverage: boolean): string {
  const { tally, header } = result;
  const evaluation = evaluateCampaign(result, requireCoverage);
  const reasons = [...evaluation.reasons, ...describeSkipped(evaluation.omissions)];
  const selected = result.selection === undefined ? [] : describeSelection(result.selection);
  const rows = listBuckets(tally).map(
    (bucket) =>
      `| ${escapeMarkdown(formatFailureName(bucket.signature, bucket))} | ${escapeMarkdown(bucket.scenario)} | ${bucket.count} | ${escapeMarkdown(bucket.seed)} | ${formatMarkdownCode(formatBucketCommand(result, bucket, sharedPath))} |`,
  );
  return [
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
    '',
  ].join('\n');
}

/** Returns a `::notice` command with each shrunk scenario. They follow the errors, which do not wait for shrinking. */
export function formatGithubScenarioNotices(shrunk: readonly SharedFailure[]): string[] {
  return shrunk.map(
    ({ failure, scenario }) =>
      `::notice title=${escapeWorkflowParameter(`shrunk scenario of ${failure.signature}`)}::${escapeWorkflowMessage(formatSharedScenario(scenario))}`,
  );
}

/** Returns the Markdown that adds the shrunk scenarios to the job summary. */
export function formatGithubScenarioSummary(shrunk: readonly SharedFailure[]): string {
  return shrunk
    .flatMap(({ failure, scenario: { file, text, command } }) => [
      `\n#### Shrunk scenario of ${escapeMarkdown(failure.signature)}\n\n`,
      `Save it as ${formatMarkdownCode(file)}, and run ${formatMarkdownCode(command)}.\n\n`,
      ...writeCodeBlock('yaml', `${text.trimEnd()}\n`),
    ])
    .join('');
}
