import {
  ABSENT,
  formatFieldOption,
  isTextCell,
  NULL_VALUE,
  OK,
  returnsValue,
  type History,
  type UnusedField,
  type WordOutcome,
} from '../../history/index.ts';
import { quoteShellArgument } from '../../util/index.ts';

/** A way to read a history that the user has neither chosen nor ruled out. */
export interface Reading {
  /** Readings of the same subject exclude each other. */
  readonly subject: string;
  /** The command-line options that choose it. There are none if no model can check it. */
  readonly options: readonly string[];
  /** The options that choose the default instead. */
  readonly defaultOptions: readonly string[];
  /**
   * The evidence for it, which chooses the reading to suggest. Under a `likely` one, a pass must
   * also have tested something.
   */
  readonly support: 'possible' | 'plausible' | 'likely';
  /** Set if it can only turn a pass into something else. */
  readonly isStricter?: boolean;
  /** Set if it cannot turn a pass into a violation. */
  readonly isWeaker?: boolean;
  /** Readings with fewer options. If one of them gives the same verdict, it is named instead. */
  readonly parts?: readonly Reading[];
  /** Set if it leaves reads without their writes, which an unknown initial state would only hide. */
  readonly needsKnownStart?: boolean;
  /** Returns undefined if the history lacks something that a check of this reading needs. */
  apply(history: History): History | undefined;
}

/** A history with the initial state that its results imply. */
export interface InferredStart {
  /** Undefined if a counter's start is uncertain, or the keys start with different collections. */
  readonly history: History | undefined;
  /** The operations that showed a state other than the default one. */
  readonly witnesses: ReadonlySet<number>;
  /** Every result of a counter depends on its start. */
  readonly isCounter?: true;
  /** Returns a caveat if a counterexample shows other values than the recording. */
  readonly explain?: (counterexample: { readonly explanation: string }) => string | undefined;
  /**
   * Set if the keys start differently, so that `history` has other values than the recording.
   * Returns an equivalent history in which these keys have their own, or undefined if there is none.
   */
  readonly restore?: (keys: readonly number[]) => History | undefined;
}

/** Lists the unused fields, except those inside a value or a result. */
export function listUnusedFields({ columns: { unusedFields = [] } }: History): UnusedField[] {
  return unusedFields.filter(({ envelope }) => envelope === undefined);
}

/** Returns a field's value for each operation, or NaN. That of the completion wins. */
export function listOperationCells({ cells }: UnusedField): Float64Array {
  return new Float64Array(cells.length / 2).map((_, index) =>
    Number.isNaN(cells[2 * index + 1]) ? cells[2 * index]! : cells[2 * index + 1]!,
  );
}

/** For each operation name, whether it exists for its result. */
export function listQueries({ columns }: History): boolean[] {
  return columns.functions
    .map((f) => f.toLowerCase())
    .map((f) => returnsValue(f) || f === 'contains');
}

/** Whether the operation succeeded with a result other than null. */
export function hasResult({ columns: { status, output } }: History, index: number): boolean {
  return status[index] === OK && output[index] !== ABSENT && output[index] !== NULL_VALUE;
}

/** Whether each group of operations has only one value, as a client has only one server. */
export function isFixedPer(groups: ArrayLike<number>, cells: Float64Array): boolean {
  const first = new Map<number, number>();
  return cells.every((cell, index) => {
    const group = groups[index]!;
    if (!first.has(group)) first.set(group, cell);
    return Object.is(first.get(group), cell);
  });
}

/** Whether an operation of one of these names has the field. `names` is indexed like `functions`. */
export function occursOn({ columns }: History, cells: Float64Array, names: boolean[]): boolean {
  return cells.some((cell, index) => !Number.isNaN(cell) && names[columns.f[index]!]!);
}

/** Returns the value behind a cell, or undefined if it was not kept. */
export const getLabel = (field: UnusedField, cell: number): unknown =>
  isTextCell(cell) ? field.labels.get(cell) : cell;

/** Returns the members that all readings of a field in one role share. */
export function describeRole(
  { name }: UnusedField,
  role: Parameters<typeof formatFieldOption>[1],
): Pick<Reading, 'subject' | 'options' | 'defaultOptions'> {
  return {
    subject: `field ${name}`,
    options: [formatFieldOption(name, role)],
    defaultOptions: [formatFieldOption(name, 'ignore')],
  };
}

export const formatStatusOption = (word: string, outcome: WordOutcome): string =>
  `--status ${quoteShellArgument(`${word}=${outcome}`)}`;
