import {
  formatIdentity,
  getIdentity,
  isAccepted,
  isKnown,
  listNewFailures,
  selectKnown,
  type Bucket,
  type CampaignResult,
  type KnownFailure,
} from '../../search/index.ts';
import { visible } from '../../report/index.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import { readKnownFailures } from '../inputs/corpus-files.ts';
import { saveCampaignRun, type SavedEntry } from './save-entry.ts';

/** A seed's small runs end at their first new failure, so each round can reveal another. */
const MAX_ROUNDS = 8;

/**
 * Saves the new failures of a campaign as known, and repeats it until it has none. Returns the last
 * result, so the exit code and the reports are those of a campaign that really ran.
 */
export async function acceptFailures(
  dir: string,
  search: (known: readonly KnownFailure[]) => Promise<CampaignResult>,
  onSaved: (entry: SavedEntry) => void,
): Promise<CampaignResult> {
  for (let round = 1; ; round += 1) {
    const result = await search(readKnownFailures(dir, { mayBeEmpty: true }));
    const { tally, ended } = result;
    const canSave = tally.divergenceCount === 0 && (ended === 'complete' || ended === 'time');
    if (tally.failed === 0 || !canSave || round === MAX_ROUNDS) return result;
    for (const bucket of listNewFailures(tally)) {
      const entry = await onNextMacrotask(() => saveIfNew(dir, result, bucket));
      if (entry !== null) onSaved(entry);
    }
  }
}

/** An entry has all the violations of its run, so an earlier one may cover this failure. */
function saveIfNew(
  dir: string,
  { subjects, plan }: CampaignResult,
  bucket: Bucket,
): SavedEntry | null {
  const { scenario, property, seed } = bucket;
  const subject = subjects.find(({ document }) => document.name === scenario)!;
  const known = selectKnown(readKnownFailures(dir, { mayBeEmpty: true }), subject.document);
  const saved = known.flatMap(({ violations = [] }) => violations);
  if (isAccepted({ ...bucket, ...getIdentity(bucket) }, saved)) return null;
  return saveCampaignRun(subject, seed, plan, {
    dir,
    name: `${scenario}-${property}`,
    expected: 'violated',
    isKnown: (failure) => isKnown(known, scenario, failure),
  });
}

const SECONDARY = '   (any violation of it that follows a known one)';

export function formatAccepted(entries: readonly SavedEntry[], isInterrupted: boolean): string[] {
  const lines = entries.flatMap(({ file, violations }) => [
    `accepted ${file}`,
    ...violations.map(
      (violation) =>
        `  ${visible(formatIdentity(violation))}${violation.isSecondary ? SECONDARY : ''}`,
    ),
  ]);
  return [
    ...(entries.length === 0 ? ['no failure was accepted'] : lines),
    ...(isInterrupted ? ['To accept the remaining failures, run the same command again.'] : []),
    '',
  ];
}
