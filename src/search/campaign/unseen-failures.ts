import { getIdentity, listBuckets, type Bucket } from './bucket.ts';
import type { CampaignResult } from './campaign.ts';
import { overlaps, type SavedViolation } from './identity.ts';
import { selectKnown, type KnownFailure } from './known-failure.ts';
import { coversSignature } from './signature.ts';

/** A known failure that no run of a campaign had. */
export interface UnseenFailure extends Pick<KnownFailure, 'entry' | 'signature'> {
  readonly violation?: SavedViolation;
}

/** Lists the known failures of the campaign's scenarios that did not occur. They may not be fixed. */
export function listUnseenFailures({
  plan: { known = [] },
  subjects,
  tally,
}: CampaignResult): UnseenFailure[] {
  // Known data can also differ within a new failure.
  const seen = [tally.known, tally.buckets, tally.alsoViolated].flatMap((buckets = {}) =>
    listBuckets({ buckets }),
  );
  const applicable = new Set(subjects.flatMap(({ document }) => selectKnown(known, document)));
  return [...applicable].flatMap(({ violations, signature, entry }) => {
    const name = { signature, ...(entry !== undefined && { entry }) };
    if (violations === undefined)
      return seen.some((bucket) => coversSignature(signature, bucket.signature)) ? [] : name;
    return violations
      .filter((violation) => !seen.some((bucket) => shows(bucket, violation)))
      .map((violation) => ({ ...name, violation }));
  });
}

function shows(bucket: Bucket, saved: SavedViolation): boolean {
  return overlaps(
    { ...getIdentity(bucket), ...(saved.isSecondary && { kind: saved.kind }) },
    saved,
  );
}
