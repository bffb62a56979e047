import type { History } from '../../../history/index.ts';
import { because, fact } from '../../verdict/fact.ts';
import { analyse } from '../../transactions/analysis.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import { describeCycleAnomaly } from '../../transactions/describe-anomaly.ts';
import { explainCore } from '../../transactions/explain-core.ts';
import {
  IsolationChecker,
  type IsolationLevel,
  type IsolationOutcome,
} from '../../transactions/isolation.ts';
import { TransactionCores, type Analysed } from '../../transactions/transaction-core.ts';
import { TransactionFormatter } from '../../transactions/transaction-formatter.ts';
import { keepCommitted } from '../../transactions/uncommitted.ts';
import type { Consistency } from './consistency.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { createNoOrderAnomaly, VerdictFactory } from './verdict-factory.ts';

/** Creates a verdict factory that lists each transaction with its micro-operations. */
export function createTransactionVerdictFactory(
  history: History,
  analysis: { readonly kind: string; readonly all: Analysed['all'] },
): VerdictFactory {
  const formatter = new TransactionFormatter(history, analysis.all);
  return new VerdictFactory(history, analysis.kind, (operations) => formatter.lines(operations));
}

/** Checks a transactional history against isolation levels. */
export class TransactionVerdicts {
  readonly #history: History;
  readonly #analysis: Analysed;
  readonly #checker: IsolationChecker;
  readonly #factory: VerdictFactory;
  readonly #work: number | undefined;
  #cores: TransactionCores | undefined;
  #anomalies: readonly Anomaly[] | undefined;

  constructor(
    history: History,
    analysis: Analysed,
    work?: number,
    factory = createTransactionVerdictFactory(history, analysis),
  ) {
    this.#history = history;
    this.#analysis = analysis;
    this.#work = work;
    this.#checker = new IsolationChecker(analysis.dependencies, work);
    this.#factory = factory;
  }

  /**
   * Every anomaly, whichever levels forbid it: the non-cycle anomalies, then one short example of
   * each kind of cycle.
   */
  get anomalies(): readonly Anomaly[] {
    const lists = this.#analysis.kind === 'list-append';
    this.#anomalies ??= [
      ...this.#analysis.dependencies.anomalies,
      ...this.#checker.cycles.map((cycle) =>
        describeCycleAnomaly(cycle, this.#analysis.formatter, lists),
      ),
    ];
    return this.#anomalies;
  }

  check(level: IsolationLevel | 'sequential'): ModelVerdict {
    // Both mean one serial order that respects the order of each client.
    if (level === 'sequential') return this.#checkLevel('strong-session-serializable', level);
    if (level !== 'read-uncommitted') return this.#checkLevel(level);
    const { all, kind } = this.#analysis;
    const committed = keepCommitted(all);
    if (committed === all) return this.#checkLevel(level);
    // The full history could be analysed, so its committed subset can be too.
    const analysis = analyse(this.#history, kind, committed) as Analysed;
    const alone = new TransactionVerdicts(this.#history, analysis, this.#work, this.#factory);
    return { ...alone.#checkLevel(level), anomalies: this.anomalies };
  }

  #checkLevel(level: IsolationLevel, name: Consistency = level): ModelVerdict {
    const outcome = this.#checker.check(level);
    switch (outcome.verdict) {
      case 'holds':
        return { ...this.#factory.holds(name, outcome.procedure), anomalies: this.anomalies };
      case 'inconclusive':
        return this.#factory.inconclusive(name, outcome.procedure, outcome.reason);
      case 'violated':
        return this.#violated(level, name, outcome);
    }
  }

  #violated(
    level: IsolationLevel,
    name: Consistency,
    { procedure, operations }: Extract<IsolationOutcome, { verdict: 'violated' }>,
  ): ModelVerdict {
    this.#cores ??= new TransactionCores(this.#history, this.#analysis);
    const cores = this.#cores;
    const core = cores.find(level, operations);
    const anomaly =
      core === undefined
        ? undefined
        : explainCore(core.analysis, level, (key, element) => cores.isRead(key, element));
    // The explanation may also mention the writer of a value that the counterexample read.
    const needed = new Set([
      ...(core?.transactions.map(({ operation }) => operation) ?? operations),
      ...(anomaly?.operations ?? []),
    ]);
    const listed = [...needed].sort((a, b) => a - b);
    const tried = because(
      'all tried',
      fact`Every version order that is compatible with the reads was tried.`,
    );
    return {
      ...this.#factory.violated(
        name,
        procedure,
        { operations: listed, minimal: core?.minimal ?? false },
        anomaly?.anomaly ??
          createNoOrderAnomaly(
            fact`versions lets these ${listed.length} transactions satisfy ${name}`,
          ),
        anomaly?.reasons ?? [tried],
      ),
      anomalies: anomaly === undefined ? this.anomalies : [anomaly, ...this.anomalies],
    };
  }
}
