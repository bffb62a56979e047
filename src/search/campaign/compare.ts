import type { CampaignResult } from './campaign.ts';
import { isSameFailure, listBuckets, type Bucket } from './bucket.ts';
import { listNewFailures, type Tally } from './tally.ts';

/**
 * Compares the failures of a campaign with those of the previous one, by identity.
 */
export interface CampaignComparison {
  readonly appeared: readonly string[];
  readonly ongoing: readonly string[];
  /** Failures that no longer occur. It is empty unless all seeds ran. */
  readonly gone: readonly string[];
}

export function compareCampaigns(
  previous: Tally,
  { tally, ended }: Pick<CampaignResult, 'tally' | 'ended'>,
): CampaignComparison {
  const before = listBuckets(previous);
  const now = listBuckets(tally);
  const all = [...listNewFailures(tally), ...Object.values(tally.known ?? {})];
  const isOngoing = (one: Bucket): boolean => before.some((old) => isSameFailure(old, one));
  const isGone = (old: Bucket): boolean => !all.some((one) => isSameFailure(old, one));
  return {
    appeared: now.filter((one) => !isOngoing(one)).map(nameFailure),
    ongoing: now.filter(isOngoing).map(nameFailure),
    gone: ended === 'complete' ? before.filter(isGone).map(nameFailure) : [],
  };
}

function nameFailure({ scenario, signature }: Bucket): string {
  return `${scenario}: ${signature}`;
}
