import type { History } from '../../history/index.ts';
import type { Dependencies } from './dependency.ts';
import { analyseLists, WHOLE_HISTORY } from './list-append.ts';
import { collectLists } from './list-reads.ts';
import { analyseRegisters } from './rw-register.ts';
import { hasSetValues, parseTransactions, type Transaction } from './transaction.ts';
import { TransactionFormatter } from './transaction-formatter.ts';

export type TransactionAnalysis =
  | {
      readonly kind: 'list-append' | 'rw-register';
      readonly all: readonly Transaction[];
      readonly dependencies: Dependencies;
      /** Formats the transactions of `dependencies`, using the same indices as its edges. */
      readonly formatter: TransactionFormatter;
    }
  | { readonly kind: 'not judged'; readonly reason: string };

/** `RepeatedValues` analyses such a history. */
const REPEATED: TransactionAnalysis = {
  kind: 'not judged',
  reason: 'a value was written to one key twice',
};

/**
 * Parses a history as transactions and infers their dependencies, or returns the reason why that is
 * impossible.
 * @throws HistoryError if a transaction has the wrong shape.
 */
export function analyseTransactions(
  history: History,
  reading = parseTransactions(history),
): TransactionAnalysis {
  if (reading.kind === 'not transactions') return { kind: 'not judged', reason: reading.reason };
  if (hasSetValues(history, reading.transactions))
    return {
      kind: 'not judged',
      reason:
        'the transactions write single elements and read collections, so their keys are sets, ' +
        'for which the levels sequential and causal can be checked',
    };
  return analyse(history, reading.kind, reading.transactions);
}

/**
 * Infers the dependencies among some transactions of a history. `context` represents the others.
 */
export function analyse(
  history: History,
  kind: 'list-append' | 'rw-register',
  all: readonly Transaction[],
  context = WHOLE_HISTORY,
): TransactionAnalysis {
  const formatter = new TransactionFormatter(history, all);
  if (kind === 'list-append') {
    const collected = collectLists(all);
    if (collected !== undefined) {
      const listContext = { ...context, initialList: getInitialList(history) };
      return createAnalysis(
        kind,
        history,
        all,
        analyseLists(all, collected.keys, formatter, listContext),
      );
    }
    return REPEATED;
  }
  const initial = history.values.intern(history.dialect.initial);
  const registers = analyseRegisters(all, initial, formatter, context);
  return registers !== undefined ? createAnalysis(kind, history, all, registers) : REPEATED;
}

export function getInitialList({ dialect, values }: History): number[] {
  const { initial } = dialect;
  return Array.isArray(initial) ? initial.map((element) => values.intern(element)) : [];
}

function createAnalysis(
  kind: 'list-append' | 'rw-register',
  history: History,
  all: readonly Transaction[],
  dependencies: Dependencies,
): TransactionAnalysis {
  const formatter = new TransactionFormatter(history, dependencies.transactions);
  return { kind, all, dependencies, formatter };
}
