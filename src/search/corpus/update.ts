import { isCoveredBy, type SavedViolation } from '../campaign/identity.ts';
import type { Expectation } from './entry.ts';
import type { CorpusVerdict } from './verify.ts';

/** Returns an entry that no longer accepts what was fixed, or null if nothing was. */
export function withoutFixed(
  entry: Expectation,
  { status, gone, remaining }: Pick<CorpusVerdict, 'status' | 'gone' | 'remaining'>,
): Expectation | null {
  if (entry.expected === 'holds') return null;
  if (status === 'fixed') return { ...entry, expected: 'holds' };
  if (status !== 'still failing' || gone.length === 0 || remaining.length === 0) return null;
  const violations = entry.violations!.flatMap((one): SavedViolation[] => {
    if (isCoveredBy(one, gone)) return [];
    const withData = (data: string[]): SavedViolation => ({
      ...one,
      place: { ...one.place, data },
    });
    const data = one.place.data?.filter((name) => !isCoveredBy(withData([name]), gone));
    return [data === undefined ? one : withData(data)];
  });
  return { ...entry, violations };
}
