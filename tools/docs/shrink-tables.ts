import { benchShrink, SHRINK_CASES } from '../../src/bench/speed/shrink-bench.ts';
import type { Subject } from '../../src/search/documents/document.ts';
import { markdown } from './table.ts';

export { readSubject } from '../../src/search/documents/document.ts';

/**
 * Formats the machine-independent results of `splitbrain bench shrink`. `subjectOf` loads a Raft
 * scenario by name.
 */
export function shrinkTable(subjectOf: (name: string) => Subject): string {
  const cases = Object.entries(SHRINK_CASES).map(([bug, name]) => ({
    bug,
    handMade: subjectOf(name),
  }));
  const { rows, metrics } = benchShrink(subjectOf('default-faults'), cases, 2);
  const { seeds, bugs, atMostTwice, medianRatio, minimal, replayed } = metrics;
  const sum = `For ${seeds} failing seeds of ${bugs} bugs, ${atMostTwice} shrink to at most twice the size of the hand-written scenario (median ratio ${medianRatio!.toFixed(2)}), ${minimal} are minimal (no single item can be removed), and ${replayed} replay with the same hash.`;
  const table = markdown([
    ['bug', 'seed', 'property', 'before', 'after', 'hand-written', 'ratio', 'best known', 'runs'],
    ...rows.map((row) => [
      row.bug,
      row.seed,
      row.property,
      String(row.before),
      String(row.after),
      String(row.handMade),
      row.ratio.toFixed(2),
      String(row.best),
      String(row.runs),
    ]),
  ]);
  return `${sum}\n\n${table}`;
}
