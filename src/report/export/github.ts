import type { CampaignResult } from '../../search/campaign/campaign.ts';
import { bucketsOf } from '../../search/campaign/tally.ts';
import { judgeCampaign } from '../../search/campaign/verdict.ts';
import { campaignSummary, reproduceBucket } from '../campaign/campaign-text.ts';
import { listCampaignNotes } from '../text/note-lines.ts';
import { sharedPath } from '../reproduce.ts';
import {
  markdownCode,
  markdownText,
  workflowMessage,
  workflowParameter,
} from '../../util/text/plain-text.ts';

/** GitHub shows ten annotations of a kind for a step; the summary has them all. */
const MAX_ANNOTATIONS = 10;

/** Workflow commands: one error for each bucket, at the scenario's file. */
export function githubAnnotations(result: CampaignResult, requireCoverage: boolean): string[] {
  const buckets = bucketsOf(result.tally);
  const shown = buckets.length > MAX_ANNOTATIONS ? MAX_ANNOTATIONS - 1 : buckets.length;
  const lines = buckets.slice(0, shown).map((bucket) => {
    const subject = result.subjects.find(({ document }) => document.name === bucket.scenario);
    const file = subject === undefined ? null : repositoryPath(subject.file);
    const place = file === null ? '' : `file=${workflowParameter(file)},`;
    const message = `${bucket.sentence}\n${bucket.count} of ${result.tally.runs} runs\n${reproduceBucket(result, bucket, sharedPath)}`;
    return `::error ${place}title=${workflowParameter(bucket.signature)}::${workflowMessage(message)}`;
  });
  if (buckets.length > shown)
    lines.push(`::error::${buckets.length - shown} more kinds of failure in the job summary`);
  const { reasons, verdict } = judgeCampaign(result, requireCoverage);
  if (buckets.length === 0 && verdict !== 'passed')
    lines.push(`::error title=${verdict}::${workflowMessage(reasons.join('\n'))}`);
  return lines;
}

/** GitHub shows an annotation at a file only by its path in the repository; null: it lies elsewhere, in a package say. */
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

/** Markdown for the job summary. */
export function githubSummary(result: CampaignResult, requireCoverage: boolean): string {
  const { tally, header } = result;
  const { reasons } = judgeCampaign(result, requireCoverage);
  const rows = bucketsOf(tally).map(
    (bucket) =>
      `| ${markdownText(bucket.signature)} | ${markdownText(bucket.scenario)} | ${bucket.count} | ${markdownText(bucket.seed)} | ${markdownCode(reproduceBucket(result, bucket, sharedPath))} |`,
  );
  return [
    `### splitbrain fuzz: ${campaignSummary(result)}`,
    '',
    `Seeds ${markdownText(header.seeds)}${header.shard === null ? '' : `, shard ${header.shard}`}; ${tally.verified} runs repeated, ${tally.divergenceCount} differ.`,
    '',
    ...(rows.length === 0
      ? []
      : [
          '| failure | scenario | runs | seed | reproduce |',
          '| --- | --- | --- | --- | --- |',
          ...rows,
        ]),
    '',
    ...reasons.map((reason) => `- ${markdownText(reason)}`),
    ...listCampaignNotes(tally).map((note) => `- Note: ${markdownText(note)}`),
    '',
  ].join('\n');
}
