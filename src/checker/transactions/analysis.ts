import type { History } from '../../history/history.ts';
import type { Dependencies } from './dependency.ts';
import { analyseLists, WHOLE_HISTORY } from './list-append.ts';
import { collectLists } from './list-reads.ts';
import { analyseRegisters } from './rw-register.ts';
import { transactionsOf, type Transaction } from './transaction.ts';
import { TransactionWords } from './transaction-words.ts';

export type TransactionAnalysis =
  | {
      readonly kind: 'list-append' | 'rw-register';
      readonly all: readonly Transaction[];
      readonly dependencies: Dependencies;
      /** Formats the transactions of `dependencies`, using the same indices as its edges. */
      readonly words: TransactionWords;
    }
  | { readonly kind: 'not judged'; readonly reason: string };

/**
 * Parses a history as transactions and infers their dependencies, or returns the reason why that is
 * impossible.
 * @throws HistoryError if a transaction has the wrong shape.
 */
export function analyseTransactions(history: History): TransactionAnalysis {
  const reading = transactionsOf(history);
  if (reading.kind === 'not transactions') return { kind: 'not judged', reason: reading.reason };
  return analyse(history, reading.kind, reading.transactions);
}

/**
 * Infers the dependencies among some transactions of a history. `context` represents the others.
 */
export function analyse(
  history: History,
  kind: 'list-append' | 'rw-register',
  all: readonly Transaction[],
  surroundings = WHOLE_HISTORY,
): TransactionAnalysis {
  const words = new TransactionWords(history, all);
  if (kind === 'list-append') {
    const collected = collectLists(all);
    if ('keys' in collected) {
      const around = { ...surroundings, initialList: initialList(history) };
      return found(kind, history, all, analyseLists(all, collected.keys, words, around));
    }
    const [a, b] = collected.transactions;
    return {
      kind: 'not judged',
      reason:
        `${words.value(collected.element)} was appended to ${words.key(collected.key)} twice ` +
        `(${words.name(a)}, ${words.name(b)}), so the version order cannot be inferred; ` +
        'append each element to a key only once',
    };
  }
  const initial = history.values.intern(history.dialect.initial);
  const registers = analyseRegisters(all, initial, words, surroundings);
  if ('edges' in registers) return found(kind, history, all, registers);
  const [a, b] = registers.transactions;
  const written = `${words.value(registers.value)} was written to ${words.key(registers.key)}`;
  return {
    kind: 'not judged',
    reason:
      (b === undefined
        ? `${written} (${words.name(a)}) although it is the initial value`
        : `${written} twice (${words.name(b)}, ${words.name(a)})`) +
      ', so the writer of a read is ambiguous; write each value to a key only once, and never write the initial value',
  };
}

function initialList({ dialect, values }: History): number[] {
  const { initial } = dialect;
  return Array.isArray(initial) ? initial.map((element) => values.intern(element)) : [];
}

function found(
  kind: 'list-append' | 'rw-register',
  history: History,
  all: readonly Transaction[],
  dependencies: Dependencies,
): TransactionAnalysis {
  const words = new TransactionWords(history, dependencies.transactions);
  return { kind, all, dependencies, words };
}
