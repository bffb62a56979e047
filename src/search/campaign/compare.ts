import type { CampaignResult } from './campaign.ts';
import { listBuckets, type Tally } from './tally.ts';

/**
 * Compares the failures of a campaign with those of the previous one, by scenario and signature.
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
  const before = listFailureNames(previous);
  const now = listFailureNames(tally);
  return {
    appeared: now.filter((name) => !before.includes(name)),
    ongoing: now.filter((name) => before.includes(name)),
    gone: ended === 'complete' ? before.filter((name) => !now.includes(name)) : [],
  };
}

function listFailureNames(tally: Tally): string[] {
  return listBuckets(tally).map(({ scenario, signature }) => `${scenario}: ${signature}`);
}
