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
    if ('keys' in collected) {
      const listContext = { ...context, initialList: getInitialList(history) };
      return createAnalysis(
        kind,
        history,
        all,
        analyseLists(all, collected.keys, formatter, listContext),
      );
    }
    const [a, b] = collected.transactions;
    return {
      kind: 'not judged',
      reason:
        `${formatter.value(collected.element)} was appended to ${formatter.key(collected.key)} twice ` +
        `(${formatter.name(a)}, ${formatter.name(b)}), so the version order cannot be inferred; ` +
        'append each element to a key only once',
    };
  }
  const initial = history.values.intern(history.dialect.initial);
  const registers = analyseRegisters(all, initial, formatter, context);
  if ('edges' in registers) return createAnalysis(kind, history, all, registers);
  const [a, b] = registers.transactions;
  const written = `${formatter.value(registers.value)} was written to ${formatter.key(registers.key)}`;
  return {
    kind: 'not judged',
    reason:
      (b === undefined
        ? `${written} (${formatter.name(a)}) although it is the initial value`
        : `${written} twice (${formatter.name(b)}, ${formatter.name(a)})`) +
      ', so the writer of a read is ambiguous; write each value to a key only once, and never write the initial value, or check the level causal',
  };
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
