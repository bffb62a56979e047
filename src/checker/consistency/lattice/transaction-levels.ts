import type { History } from '../../../history/index.ts';
import { analyseTransactions } from '../../transactions/analysis.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import type { ObservedHistory, Read } from '../../transactions/causal/observations.ts';
import { observeTransactions } from '../../transactions/causal/observe-transactions.ts';
import { RepeatedValues } from '../../transactions/repeated-values.ts';
import {
  hasSetValues,
  parseTransactions,
  type ParsedTransactions,
} from '../../transactions/transaction.ts';
import { CAUSAL_RULES, checkObserved } from './causal-verdicts.ts';
import { because, fact } from '../../verdict/fact.ts';
import { isIsolationLevel, type Consistency, type IsolationLevel } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { TransactionVerdicts, createTransactionVerdictFactory } from './transaction-verdicts.ts';
import { createNoOrderAnomaly, type VerdictFactory } from './verdict-factory.ts';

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
  readonly #repeated: RepeatedValues | undefined;
  readonly #orderWork: number | undefined;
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
    this.#orderWork = orderWork;
    const direct = analyseTransactions(history, parsed);
    if (direct.kind === 'not judged' && parsed.kind !== 'not transactions' && this.#type !== 'set')
      this.#repeated = new RepeatedValues(history, parsed.kind, all);
    const analysis = this.#repeated?.certain ?? direct;
    this.#isolation =
      analysis.kind === 'not judged'
        ? analysis.reason
        : new TransactionVerdicts(history, analysis, orderWork, this.factory);
  }

  get anomalies(): readonly Anomaly[] {
    return typeof this.#isolation === 'string' ? [] : this.#isolation.anomalies;
  }

  get hasAmbiguousReads(): boolean {
    return this.#repeated?.hasAmbiguousReads ?? false;
  }

  check(level: Consistency): ModelVerdict {
    const { factory } = this;
    if (this.#parsed.kind === 'not transactions')
      return factory.notChecked(level, this.#parsed.reason);
    if (isIsolationLevel(level) || (level === 'sequential' && this.#type !== 'set'))
      return this.#checkIsolation(level);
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

  #checkIsolation(level: IsolationLevel | 'sequential'): ModelVerdict {
    const { factory } = this;
    if (typeof this.#isolation === 'string') return factory.notChecked(level, this.#isolation);
    const certain = this.#isolation.check(level);
    if (certain.verdict !== 'holds' || !this.hasAmbiguousReads) return certain;
    const searched = level === 'sequential' ? 'strong-session-serializable' : level;
    const outcome = this.#repeated!.search(searched, this.#pairingWork, this.#orderWork);
    const { procedure } = outcome;
    if (outcome.verdict === 'holds') return { ...certain, procedure };
    if (outcome.verdict === 'inconclusive')
      return factory.inconclusive(level, procedure, outcome.reason);
    const { operations } = outcome;
    return factory.violated(
      level,
      procedure,
      { operations, minimal: false },
      createNoOrderAnomaly(
        fact`versions lets these ${operations.length} transactions satisfy ${level}`,
      ),
      [
        because(
          'all tried',
          fact`Every version order that is compatible with the reads was tried.`,
        ),
      ],
    );
  }
}
