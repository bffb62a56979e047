import { check, type Model, type Verdict } from '../../checker/index.ts';
import type { History } from '../../history/index.ts';

/** Longer histories rarely repeat. */
const MAX_OPERATIONS = 24;
const MAX_HISTORIES = 256;

/**
 * Remembers the short histories that passed, because most faults of a small run change only the
 * times that its clients see. A verdict depends on the order of events, and not on their times.
 */
export class PassedHistories {
  readonly #verdicts = new Map<string, Verdict>();
  #model: string | Model | null = null;

  /** Like `check`, for a model that is pure. */
  check(history: History, model: string | Model): Verdict {
    if (history.length > MAX_OPERATIONS) return check(history, { model });
    if (model !== this.#model || this.#verdicts.size >= MAX_HISTORIES) this.#verdicts.clear();
    this.#model = model;
    const key = encodeWithoutTimes(history);
    const verdict = this.#verdicts.get(key) ?? check(history, { model });
    // An explanation or a note may quote times.
    if (verdict.verdict === 'holds' && (verdict.notes ?? []).length === 0)
      this.#verdicts.set(key, verdict);
    return verdict;
  }
}

function encodeWithoutTimes(history: History): string {
  const { dialect, columns, values } = history;
  const rows = history
    .operations()
    .map(({ index, process, f, key, input, output, status, error, invoke, complete, final }) => [
      process,
      f,
      key,
      input === undefined ? '' : values.text(columns.input[index]!),
      output === undefined ? '' : values.text(columns.output[index]!),
      status,
      error,
      invoke,
      complete,
      final,
      columns.place?.[index],
    ]);
  return JSON.stringify([dialect, rows]);
}
