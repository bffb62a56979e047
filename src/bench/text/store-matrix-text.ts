import { COLUMNS, type Column, type MeasuredStore } from '../stores/store-matrix.ts';
import { alignLeft } from '../../util/text/table.ts';

/** Short enough for a terminal of 80 columns. */
const HEADS: Readonly<Record<Column, string>> = {
  linearizable: 'lin',
  sequential: 'seq',
  causal: 'caus',
  pram: 'pram',
  'read-your-writes': 'ryw',
  'monotonic-reads': 'mono',
  converges: 'conv',
  'keeps writes': 'keep',
};
const STORE_WIDTH = 23;
const COLUMN_WIDTH = 5;
const SIDES_WIDTH = 9;

/** What a level is called is in docs/protocols/replication.md; what the marks mean is said here. */
export const STORE_MATRIX_LEGEND: readonly string[] = [
  '',
  '✓ held in every run, ✗ was broken, - is judged by nobody;',
  'in turn without faults, in a partition, with dying servers.',
  'sides    percent answered on the larger and the smaller side of a partition',
  'r/w ms   half of the reads and writes, with 40 ms between the servers',
];

export const STORE_MATRIX_HEAD = [
  alignLeft('store', STORE_WIDTH),
  ...COLUMNS.map((column) => alignLeft(HEADS[column], COLUMN_WIDTH)),
  alignLeft('sides', SIDES_WIDTH),
  'r/w ms',
].join('');

/** The row of one store. */
export function storeMatrixLine({ row, broken, divided, cost }: MeasuredStore): string {
  const sides =
    divided === null ? '-' : `${Math.round(divided.largerSide)}/${Math.round(divided.smallerSide)}`;
  const times =
    cost === null ? '-' : [cost.readUs, cost.writeUs].map((us) => Math.round(us / 1_000)).join('/');
  return [
    alignLeft(row.id, STORE_WIDTH),
    ...COLUMNS.map((column) => alignLeft(marks(broken, column), COLUMN_WIDTH)),
    alignLeft(sides, SIDES_WIDTH),
    times,
  ].join('');
}

/** A mark for each situation. */
export function marks(broken: MeasuredStore['broken'], column: Column): string {
  if (broken[0]![column] === undefined) return '-';
  return broken.map((one) => (one[column] === null ? '✓' : '✗')).join('');
}
