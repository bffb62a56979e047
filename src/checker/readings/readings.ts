// Overview: A guess never decides a history. Where a recording leaves open how to read it, each file
// of this folder offers the other readings: an unused field in each role, a field inside a result as
// the value, the words of errors and results as outcomes, the order of the times, and an initial
// state that is not empty. This file checks the history under each, and keeps a verdict only if they
// all agree.
// A history that was built directly has only one reading.

import { canonicalJson, findDefaultRole, type History } from '../../history/index.ts';
import { compareText, getOrCreate, quoteShellArgument } from '../../util/index.ts';
import { CheckError } from '../check-error.ts';
import type { CheckOptions } from '../check-options.ts';
import { mayBeQueue } from '../model-table.ts';
import { readValues } from '../recognition/read-values.ts';
import type { ReadingVerdict, Verdict } from '../verdict/verdict.ts';
import {
  explainsMore,
  nameReading,
  restoreValues,
  type Counterexample,
} from './counterexamples.ts';
import { inferInitialValues } from './initial-values.ts';
import { listKeyReadings } from './key-readings.ts';
import { listOrderReadings } from './order-readings.ts';
import { listOutcomeReadings } from './outcome-readings.ts';
import { isIdentifier, listRelevantFields } from './relevant-fields.ts';
import type { InferredStart, Reading } from './reading.ts';
import { listConditionReadings, listRoleReadings } from './role-readings.ts';
import { listEnvelopeFields, listValueReadings } from './value-readings.ts';
import {
  listErrorReadings,
  listFailureReadings,
  listNullReadings,
  listResultReadings,
} from './word-readings.ts';

/** Limits the combinations of several readings. Each single one is always tried. */
const MAX_COMBINATIONS = 64;

type Options = Pick<
  CheckOptions,
  'model' | 'independent' | 'initial' | 'unknownInitial' | 'nilRead' | 'casFail'
>;

/** The members that `Verdict` and `ModelVerdict` share. */
type Checked = Pick<Verdict, 'consistency' | 'core' | 'summary' | 'explanation' | 'vacuous'> & {
  readonly verdict: Verdict['verdict'] | 'not judged';
};

/** A history under some readings. It is undefined if they cannot be checked. */
interface Variant {
  readonly readings: readonly Reading[];
  readonly history: History | undefined;
  readonly start?: InferredStart | undefined;
}

/** The members with which an inconclusive verdict replaces one that depends on the reading. */
export type Disagreement = Required<Pick<Verdict, 'summary' | 'explanation' | 'readings'>>;

const UNKNOWN_INITIAL: Reading = {
  subject: 'initial',
  options: ['--initial unknown'],
  defaultOptions: [],
  support: 'possible',
  apply: (history) => history,
};

const OPEN_START_TEXT =
  'The initial value of a counter can only be inferred for linearizability. Pass it with --initial.';
const OPEN_START: Disagreement = {
  summary: OPEN_START_TEXT,
  explanation: `  ${OPEN_START_TEXT}`,
  readings: [{ options: ['--initial unknown'], verdict: 'inconclusive' }],
};

/** A weaker level allows stale reads, so another start than the inferred one may satisfy it. */
const isStartOpen = (start: InferredStart | undefined, { consistency }: Checked): boolean =>
  start?.isCounter === true && consistency !== 'linearizable';

/** The readings of one history. */
export class Readings {
  /** The history as the options read it. */
  readonly chosen: History;
  readonly #recorded: History;
  readonly #options: Options;
  #open: readonly Reading[] | undefined;
  /** The readings of words as null, by their subject. */
  readonly #nulls = new Map<string, Reading>();
  readonly #ids = new Map<Reading, number>();
  readonly #variants = new Map<string, History | undefined>();
  readonly #starts = new Map<History, InferredStart | undefined>();

  /** @throws CheckError if the options ask for an initial state that cannot be inferred. */
  constructor(recorded: History, options: Options) {
    this.#recorded = recorded;
    this.#options = options;
    const reject = (problem: string, expected: string, fix: string): never => {
      throw new CheckError(
        { file: recorded.columns.file },
        `--initial unknown (unknownInitial in the library) ${problem}`,
        expected,
        fix,
      );
    };
    if (
      options.unknownInitial === true &&
      (typeof options.model === 'object' || options.initial !== undefined)
    )
      reject(
        'cannot be combined with an initial value or a custom model',
        'only one of them',
        'Remove one of the options.',
      );
    this.chosen =
      (options.unknownInitial === true ? this.#inferStart(recorded) : recorded) ??
      reject(
        'cannot infer the initial state',
        'a read of each counter that overlaps few updates, or the same collection for all keys',
        'Pass the state with --initial, or begin the history with the operations that create it.',
      );
  }

  /**
   * Returns the verdict to report, or the disagreement if another reading gives another one.
   * @param recheck Gives the same kind of verdict for a history under other readings.
   */
  settle<V extends Checked>(verdict: V, recheck: (history: History) => V): V | Disagreement {
    const isViolated = verdict.verdict === 'violated';
    const isPass = verdict.verdict === 'holds' && verdict.vacuous === undefined;
    if (this.#recorded.columns.fields === undefined || !(isViolated || isPass)) return verdict;
    const others = this.#listOpen().filter(
      (one) => (isPass ? one.isWeaker : one.isStricter) !== true,
    );
    const open = [
      ...(isViolated ? this.#listNulls(others.length === 0 ? verdict.core : undefined) : []),
      ...others,
      ...(isViolated && this.#isInitialOpen(verdict) ? [UNKNOWN_INITIAL] : []),
    ];
    const chosenStart = this.#starts.get(this.#recorded);
    if (isViolated && this.#options.unknownInitial === true && isStartOpen(chosenStart, verdict))
      return OPEN_START;
    let shown: Counterexample<V> = {
      verdict,
      readings: [],
      start: this.#options.unknownInitial === true ? chosenStart : undefined,
    };
    for (const combinations of listCombinations(open)) {
      const differing: (readonly [Variant, ReadingVerdict['verdict']])[] = [];
      for (const readings of combinations) {
        const variant = this.#apply(readings);
        const { history, start } = variant;
        if (history === this.chosen) continue;
        const other = history && tryCheck(history, recheck);
        if (other === null) continue;
        if (other?.verdict === 'not judged') {
          // Convergence, for example, cannot be checked while a write may still take effect.
          if (readings.every(({ isWeaker }) => isWeaker === true))
            differing.push([variant, 'vacuous']);
          continue;
        }
        const value = other?.vacuous === undefined ? (other?.verdict ?? 'inconclusive') : 'vacuous';
        const isOnlyInitial = readings.length === 1 && readings[0] === UNKNOWN_INITIAL;
        const restsOnInitial =
          isOnlyInitial && verdict.core.some((index) => start?.witnesses.has(index) === true);
        if (isViolated && other?.verdict === 'violated') {
          const found = { verdict: other, readings, start };
          const replacesDefault = restsOnInitial && shown.verdict === verdict;
          if (replacesDefault || explainsMore(found, shown)) shown = found;
          if (readings.includes(UNKNOWN_INITIAL) && isStartOpen(start, other))
            differing.push([variant, 'inconclusive']);
        }
        if (value === verdict.verdict) continue;
        if (value === 'vacuous' && isPass && readings.every(({ support }) => support !== 'likely'))
          continue;
        // An unfinished check of a far-fetched reading says nothing against a counterexample.
        if (
          isViolated &&
          value === 'inconclusive' &&
          !restsOnInitial &&
          start?.isCounter !== true &&
          readings.some(({ support }) => support === 'possible')
        )
          continue;
        differing.push([value === 'holds' ? this.#narrow(variant, recheck) : variant, value]);
      }
      if (differing.length > 0) return this.#describe(verdict, keepBestOfEachField(differing));
    }
    return isViolated ? nameReading(restoreValues(shown, recheck)) : verdict;
  }

  /** Returns a variant with fewer options that also passes, or else the same one. */
  #narrow(variant: Variant, recheck: (history: History) => Checked): Variant {
    const { readings } = variant;
    const at = readings.findIndex(({ parts }) => parts !== undefined);
    for (const part of readings[at]?.parts ?? []) {
      const narrowed = this.#apply(readings.with(at, part));
      const other = narrowed.history && tryCheck(narrowed.history, recheck);
      if (other?.verdict === 'holds' && other.vacuous === undefined) return narrowed;
    }
    return variant;
  }

  #listOpen(): readonly Reading[] {
    if (this.#open !== undefined) return this.#open;
    const recorded = this.#recorded;
    const normalize = (history: History): History => this.#normalize(history);
    // A custom model gives its results, and the field `value`, their meaning.
    const isCustom = typeof this.#options.model === 'object';
    const inner = isCustom ? [] : listEnvelopeFields(recorded);
    const relevant = listRelevantFields(recorded).filter(
      ({ name }) => !isCustom || findDefaultRole(name) !== 'value',
    );
    const fields = relevant.filter((field) => !isIdentifier(recorded, field));
    const outcomes = [...fields, ...inner.filter((field) => !isIdentifier(recorded, field))];
    const { casFail = recorded.dialect.casFail } = this.#options;
    // Errors and the order come last, because they may renumber the operations.
    return (this.#open = [
      ...listValueReadings(recorded, inner),
      ...listKeyReadings(recorded, fields, normalize),
      ...listConditionReadings(recorded, fields),
      ...listRoleReadings(recorded, relevant),
      ...listOutcomeReadings(recorded, outcomes, normalize),
      ...(isCustom ? [] : listResultReadings(recorded, inner.length > 0)),
      ...listFailureReadings(recorded, outcomes),
      ...listErrorReadings(recorded.withDialect({ casFail }), outcomes),
      ...listOrderReadings(recorded),
    ]);
  }

  #listNulls(core: readonly number[] | undefined): Reading[] {
    const { nilRead = this.#recorded.dialect.nilRead } = this.#options;
    return (nilRead === 'value' ? listNullReadings(this.#recorded, core) : []).map((reading) =>
      getOrCreate(this.#nulls, reading.subject, () => reading),
    );
  }

  #isInitialOpen({ consistency }: Checked): boolean {
    const { initial, unknownInitial, model } = this.#options;
    const { columns, dialect } = this.#recorded;
    // These workloads give their writes and transactions a meaning of their own.
    if (
      consistency === 'invariant' &&
      columns.functions.every((f) => ['read', 'write', 'txn'].includes(f))
    )
      return false;
    const isDefault = columns.fields!.hasChosenInitial !== true && (dialect.initial ?? '') === '';
    return (
      isDefault &&
      initial === undefined &&
      unknownInitial === undefined &&
      typeof model !== 'object'
    );
  }

  #normalize(history: History): History {
    const { model, independent, nilRead } = this.#options;
    if (typeof model === 'object' && independent === undefined) return history;
    const read = readValues(history, independent, !mayBeQueue(model)).history;
    return nilRead === undefined ? read : read.withDialect({ nilRead });
  }

  #apply(readings: readonly Reading[]): Variant {
    const others = readings.filter((reading) => reading !== UNKNOWN_INITIAL);
    const name = others.map((one) => getOrCreate(this.#ids, one, () => this.#ids.size)).join();
    if (!this.#variants.has(name))
      this.#variants.set(
        name,
        others.reduce<History | undefined>(
          (history, reading) => history && reading.apply(history),
          this.#recorded,
        ),
      );
    const history = this.#variants.get(name);
    const infers = others.length < readings.length || this.#options.unknownInitial === true;
    if (history === undefined || !infers) return { readings, history };
    return { readings, history: this.#inferStart(history), start: this.#starts.get(history) };
  }

  #inferStart(history: History): History | undefined {
    if (!this.#starts.has(history))
      this.#starts.set(
        history,
        inferInitialValues(this.#normalize(history), this.#options.unknownInitial === true),
      );
    const start = this.#starts.get(history);
    return start === undefined ? history : start.history;
  }

  #describe(
    verdict: Checked,
    differing: readonly (readonly [Variant, ReadingVerdict['verdict']])[],
  ): Disagreement {
    const initial = `--initial ${quoteShellArgument(canonicalJson(this.#recorded.dialect.initial ?? null))}`;
    const defaults = differing
      .flatMap(([{ readings }]) => readings)
      .flatMap((reading) => (reading === UNKNOWN_INITIAL ? [initial] : reading.defaultOptions));
    const readings: ReadingVerdict[] = [
      {
        options: [...new Set(defaults)],
        verdict: verdict.verdict === 'holds' ? 'holds' : 'violated',
      },
      ...differing.map(([variant, value]) => ({
        options: variant.readings.flatMap(({ options }) => options),
        verdict: value,
      })),
    ];
    const choices = readings.map(({ options, verdict: value }, at) =>
      options.length > 0
        ? `${LABELS[value]} with ${options.join(' ')}`
        : `cannot be checked if the ${differing[at - 1]![0].readings[0]!.subject} is a condition, a token or an outcome`,
    );
    const problem = 'The verdict depends on how the history is read';
    return {
      readings,
      summary: `${problem}: ${choices.join(', and ')} (in the library: the options fields, statuses, order, initial and unknownInitial).`,
      explanation: [
        `  ${problem}. Pass the options that describe your recording:`,
        '',
        ...choices.map((choice) => `    ${choice}`),
      ].join('\n'),
    };
  }
}

const SUPPORTS: readonly Reading['support'][] = ['possible', 'plausible', 'likely'];

const LABELS: Readonly<Record<ReadingVerdict['verdict'], string>> = {
  holds: 'passes',
  violated: 'is violated',
  vacuous: 'tests nothing',
  inconclusive: 'is inconclusive',
};

/** Returns null if the model rejects the history, which rules the reading out. */
function tryCheck<V>(history: History, check: (history: History) => V): V | null {
  try {
    return check(history);
  } catch (error) {
    if (error instanceof CheckError) return null;
    throw error;
  }
}

const canCombine = (earlier: Reading, later: Reading): boolean =>
  earlier.subject !== later.subject &&
  !(earlier.needsKnownStart === true && later === UNKNOWN_INITIAL);

/** One option settles a field, so only the role with the most evidence is suggested. */
function keepBestOfEachField<T extends readonly [Variant, unknown]>(differing: readonly T[]): T[] {
  const rate = ([{ readings }]: T): number =>
    readings.reduce((sum, { support }) => sum + SUPPORTS.indexOf(support), 0);
  const best = new Map<string, T>();
  for (const one of differing) {
    const name = one[0].readings
      .flatMap(({ defaultOptions }) => defaultOptions)
      .sort(compareText)
      .join();
    if (!best.has(name) || rate(one) > rate(best.get(name)!)) best.set(name, one);
  }
  return [...best.values()];
}

/** Yields the single readings, then the pairs, and so on. */
function* listCombinations(open: readonly Reading[]): Generator<Reading[][], void> {
  let combinations = open.map((reading) => [reading]);
  for (let left = MAX_COMBINATIONS; combinations.length > 0; left -= combinations.length) {
    yield combinations;
    combinations = combinations
      .flatMap((chosen) =>
        open
          .slice(open.indexOf(chosen.at(-1)!) + 1)
          .filter((reading) => chosen.every((other) => canCombine(other, reading)))
          .map((reading) => [...chosen, reading]),
      )
      .slice(0, left);
  }
}
