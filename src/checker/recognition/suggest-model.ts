import type { History } from '../../history/index.ts';
import { CheckError } from '../check-error.ts';
import type { Model } from '../models/model.ts';
import { findModel } from '../models/catalogue.ts';
import { chooseModel } from './choose-model.ts';

/**
 * Throws a CheckError if the model does not support transactions. Call it for transactional
 * histories.
 */
export function requireTransactionSupport(
  history: History,
  model: Pick<Model, 'name' | 'functions'>,
): void {
  if (model.functions.includes('txn')) return;
  throw new CheckError(
    { file: history.columns.file },
    `the model "${model.name}" supports only single operations, but the history contains transactions`,
    'a transactional model',
    'Use --model transactions, or omit --model.',
  );
}

/**
 * Runs a check with a user-chosen model. If that throws a CheckError, the error suggests the
 * detected model instead.
 */
export function withModelSuggestion<T>(history: History, requested: string, runCheck: () => T): T {
  try {
    return runCheck();
  } catch (error) {
    if (!(error instanceof CheckError)) throw error;
    const choice = chooseModel(history);
    if (choice === undefined || choice.model === requested) throw error;
    const supported = findModel(choice.model)?.functions;
    if (history.columns.functions.some((f) => supported?.includes(f) === false)) throw error;
    const { file, line, column, problem, expected } = error;
    throw new CheckError(
      { file, line, column },
      problem,
      expected,
      `This history looks like ${choice.model}, because ${choice.because}. Use --model ${choice.model}, or omit --model.`,
    );
  }
}
