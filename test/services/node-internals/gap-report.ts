import { findGaps } from './find-gaps.ts';
import { KNOWN_GAPS } from './known-gaps.ts';

/** Prints the gaps on this release. Returns true if all of them are known. */
export async function printGaps(): Promise<boolean> {
  const gaps = [...(await findGaps())].sort(([a], [b]) => (a < b ? -1 : 1));
  const newCount = gaps.filter(([part]) => !KNOWN_GAPS.has(part)).length;
  console.log(`Node.js ${process.version}: ${newCount} new, ${gaps.length - newCount} known`);
  for (const [part, files] of gaps) {
    const reason = KNOWN_GAPS.get(part);
    console.log(
      reason === undefined
        ? `  NEW    ${part}, used by ${[...files].join(', ')}`
        : `  known  ${part}: ${reason}`,
    );
  }
  return newCount === 0;
}
