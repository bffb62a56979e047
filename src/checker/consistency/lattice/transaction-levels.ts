import type { History } from '../../../history/index.ts';
import { analyseTransactions } from '../../transactions/analysis.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import type { ObservedHistory, Read } from '../../transactions/causal/observations.ts';
import { observeTransactions } from '../../transactions/causal/observe-transactions.ts';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../transactions/isolation.ts';
import {
  hasSetValues,
  parseTransactions,
  type ParsedTransactions,
} from '../../transactions/transaction.ts';
import { CAUSAL_RULES, checkObserved } from './causal-verdicts.ts';
import type { Consistency } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { TransactionVerdicts, createTransactionVerdictFactory } from './transaction-verdicts.ts';
import type { VerdictFactory } from './verdict-factory.ts';

export const isIsolationLevel = (name: Consistency): name is IsolationLevel =>
  (ISOLATION_LEVELS as readonly string[]).includes(name);

const MODEL_NAMES = { register: 'rw-register', list: 'list-append', set: 'set' } as const;

/** Chooses the procedure for each level of a transactional history. */
export class TransactionLevels {
  readonly model: string;
  readonly factory: VerdictFactory;
  readonly #history: History;
  readonly #parsed: ParsedTransactions;
  readonly #type: Read['type'];
  readonly #pairingWork: number;
  /** A string is the reason why the history cannot be analysed in that way. */
  readonly #isolation: TransactionVerdicts | string;
  #observed: ObservedHistory | string | undefined;

  constructor(history: History, pairingWork: number, orderWork: number | undefined) {
    const parsed = parseTransactions(history);
    const all = parsed.kind === 'not transactions' ? [] : parsed.transactions;
    this.#history = history;
    this.#parsed = parsed;
    this.#pairingWork = pairingWork;
    this.#type =
      parsed.kind === 'list-append' ? 'list' : hasSetValues(history, all) ? 'set' : 'register';
    this.model = parsed.kind === 'not transactions' ? 'transactions' : MODEL_NAMES[this.#type];
    this.factory = createTransactionVerdictFactory(history, { kind: this.model, all });
    const analysis = analyseTransactions(history, parsed);
    this.#isolation =
      analysis.kind === 'not judged'
        ? analysis.reason
        : new TransactionVerdicts(history, analysis, orderWork);
  }

  get anomalies(): readonly Anomaly[] {
    return typeof this.#isolation === 'string' ? [] : this.#isolation.anomalies;
  }

  check(level: Consistency): ModelVerdict {
    const { factory } = this;
    if (this.#parsed.kind === 'not transactions')
      return factory.notChecked(level, this.#parsed.reason);
    if (isIsolationLevel(level) || (level === 'sequential' && this.#type !== 'set'))
      return typeof this.#isolation === 'string'
        ? factory.notChecked(level, this.#isolation)
        : this.#isolation.check(level);
    const rule = CAUSAL_RULES[level];
    if (rule === undefined)
      return factory.notChecked(
        level,
        'this model applies to single operations, but the history contains transactions; ' +
          'check sequential, causal, or an isolation level such as strict-serializable',
      );
    this.#observed ??= observeTransactions(this.#history, this.#parsed.transactions, this.#type);
    return checkObserved(this.#observed, {
      level,
      // Transactions have no weak variant: without a commit order, a read could mix two writers.
      rule: rule === 'weak' ? 'convergent' : rule,
      factory,
      pairingWork: this.#pairingWork,
    });
  }
}
