import {
  countRuns,
  formatIdentity,
  listBuckets,
  listUnseenFailures,
  selectKnown,
  type CampaignResult,
  type UnseenFailure,
} from '../../search/index.ts';
import { visible } from '../text/format.ts';
import { nameBucket } from './bucket-text.ts';

/** Lists the known failures that occurred, those that did not, and the entries that match loosely. */
export function formatKnownFailures(result: CampaignResult): string[] {
  const { tally, subjects, plan } = result;
  const known = subjects.flatMap(({ document }) => selectKnown(plan.known ?? [], document));
  if (known.length === 0 && (plan.known ?? []).length > 0)
    return ['', '  The known failures are all for other scenarios, protocols or planted bugs.'];
  const loose = new Set(known.filter(({ violations }) => violations === undefined));
  return [
    ...formatSection(
      'known failures (these do not fail the campaign)',
      listBuckets({ buckets: tally.known ?? {} }).map(
        (bucket) =>
          `${bucket.scenario}: ${nameBucket(bucket)}   ${bucket.count} of ${countRuns(tally, bucket.scenario)} runs, for example seed ${bucket.seed}`,
      ),
    ),
    ...formatSection(
      'known failures that did not occur (`splitbrain corpus verify` checks whether they are fixed)',
      listUnseenFailures(result).map(nameUnseenFailure),
    ),
    ...formatSection(
      'entries with only a signature, which match in any scenario and place (remove them and run `fuzz --accept`)',
      [...loose].flatMap(({ entry }) => entry ?? []),
    ),
  ];
}

export function nameUnseenFailure({ entry, signature, violation }: UnseenFailure): string {
  const name = violation === undefined ? signature : formatIdentity(violation);
  return entry === undefined ? name : `${entry}: ${name}`;
}

function formatSection(title: string, rows: readonly string[]): string[] {
  return rows.length === 0 ? [] : ['', `  ${title}`, ...rows.map((row) => `    ${visible(row)}`)];
}
