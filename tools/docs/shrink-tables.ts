import { benchShrink, SHRINK_CASES } from '../../src/bench/speed/shrink-bench.ts';
import type { Subject } from '../../src/search/documents/document.ts';
import { markdown } from './table.ts';

export { readSubject } from '../../src/search/documents/document.ts';

/** What `splitbrain bench shrink` measures, without what depends on the machine. `subjectOf`: a scenario of Raft's by its name. */
export function shrinkTable(subjectOf: (name: string) => Subject): string {
  const cases = Object.entries(SHRINK_CASES).map(([bug, name]) => ({
    bug,
    handMade: subjectOf(name),
  }));
  const { rows, metrics } = benchShrink(subjectOf('default-faults'), cases, 2);
  const { seeds, bugs, atMostTwice, medianRatio, minimal, replayed } = metrics;
  const sum = `${seeds} seeds of ${bugs} bugs: ${atMostTwice} end at most at twice the hand-made size (median ${medianRatio!.toFixed(2)}), ${minimal} are minimal (no single item can go), ${replayed} replay alike.`;
  const table = markdown([
    ['bug', 'seed', 'property', 'before', 'after', 'by hand', 'ratio', 'best known', 'runs'],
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
