import type { ShrinkRow } from '../speed/shrink-bench.ts';

/** The Markdown table header of `bench shrink`. */
export const SHRINK_BENCH_HEAD: readonly string[] = [
  '| bug | seed | property | before | after | scripted | ratio | best known | runs | s | minimal | replays |',
  '| --- | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | --- | --- |',
];

/** Formats one row. A size is the sum of faults, operations, servers and clients. */
export function formatShrinkRow(row: ShrinkRow): string {
  const cells = [
    row.bug,
    row.seed,
    row.property,
    row.before,
    row.after,
    row.handMade,
    row.ratio.toFixed(2),
    row.best,
    row.runs,
    row.seconds.toFixed(1),
    row.minimal ? 'yes' : 'no',
    row.replayed ? 'identical' : 'DIFFERENT',
  ];
  return `| ${cells.join(' | ')} |`;
}
