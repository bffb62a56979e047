// The tracefile format is that of geninfo(1). Every count is a number of runs.

import { listBranches, type Branch, type Tally } from '../../search/index.ts';

export function formatLcov(tally: Tally): string {
  const files = Map.groupBy(listBranches(tally), ({ file }) => file);
  const records = [...files].flatMap(([file, branches]) => formatRecord(file, branches));
  return ['TN:splitbrain', ...records, ''].join('\n');
}

function formatRecord(file: string, all: readonly Branch[]): string[] {
  const functions = all.filter(({ kind }) => kind === 'function');
  const branches = all.filter(({ kind }) => kind !== 'function');
  const name = ({ line, column }: Branch): string => `function_${line}_${column}`;
  // Only the first line of a branch is known to have run, because any statement can throw.
  const lines = [...Map.groupBy(all, ({ firstLine }) => firstLine)]
    .map(([line, own]) => ({ line, runs: Math.max(...own.map(({ runs }) => runs)) }))
    .sort((a, b) => a.line - b.line);
  return [
    `SF:${file}`,
    ...functions.map((one) => `FN:${one.line},${name(one)}`),
    ...functions.map((one) => `FNDA:${one.runs},${name(one)}`),
    ...formatTotals('FN', functions),
    ...branches.map(({ line, runs }, index) => `BRDA:${line},0,${index},${runs}`),
    ...formatTotals('BR', branches),
    ...lines.map(({ line, runs }) => `DA:${line},${runs}`),
    ...formatTotals('L', lines),
    'end_of_record',
  ];
}

function formatTotals(prefix: string, items: readonly { readonly runs: number }[]): string[] {
  return [
    `${prefix}F:${items.length}`,
    `${prefix}H:${items.filter(({ runs }) => runs > 0).length}`,
  ];
}
