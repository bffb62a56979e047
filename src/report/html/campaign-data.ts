// The texts of a campaign's page, from the functions that format them for the terminal.

import type { Bucket, CampaignEvaluation, CampaignResult } from '../../search/index.ts';
import {
  describeBucket,
  formatAlsoViolated,
  offerAcceptance,
  relateToKnown,
} from '../campaign/bucket-text.ts';
import { describeSkipped, listCampaignCaveats, listRunNotes } from '../campaign/campaign-notes.ts';
import { formatOutcomeCounts } from '../campaign/campaign-text.ts';
import { formatKnownFailures } from '../campaign/known-text.ts';
import { formatCount } from '../text/format.ts';
import type { CampaignData } from './report-data.ts';

/** @param evaluation The stored one, because it depends on options that are not stored. */
export function collectCampaignText(
  result: CampaignResult,
  evaluation: Pick<CampaignEvaluation, 'reasons' | 'counts' | 'omissions'>,
): Pick<CampaignData, 'text' | 'lists' | 'totals'> {
  // The reader of a file cannot add `-v`.
  const notes = listRunNotes(result, { isVerbose: true, hasFailed: false });
  return {
    text: [
      ...evaluation.reasons,
      ...describeSkipped(evaluation.omissions),
      ...[...notes, ...listCampaignCaveats(result)].map((note) => `Note: ${note}`),
    ],
    lists: [...formatAlsoViolated(result, true), ...formatKnownFailures(result)],
    totals: `${formatCount(result.tally.runs, 'run')}: ${formatOutcomeCounts(result, evaluation)}`,
  };
}

export function collectBucket(
  result: CampaignResult,
  bucket: Bucket,
): Pick<CampaignData['buckets'][number], 'name' | 'scenario' | 'seed' | 'share' | 'details'> {
  const { name, place, share } = describeBucket(result, bucket);
  const details = [
    ...(place === '' ? [] : [`Place: ${place}`]),
    ...relateToKnown(result, bucket).map((line) => line.trim()),
    ...offerAcceptance(bucket, ''),
  ];
  return { name, scenario: bucket.scenario, seed: bucket.seed, share, details };
}
