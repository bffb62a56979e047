import type { History } from '../../../history/history.ts';
import { because, fact } from '../../verdict/fact.ts';
import { analyse } from '../../transactions/analysis.ts';
import type { Anomaly } from '../../transactions/anomaly.ts';
import { anomalyOf } from '../../transactions/anomaly-words.ts';
import { explainCore } from '../../transactions/explain-core.ts';
import {
  IsolationJudge,
  type IsolationLevel,
  type IsolationOutcome,
} from '../../transactions/isolation.ts';
import { TransactionCores, type Analysed } from '../../transactions/transaction-core.ts';
import { TransactionWords } from '../../transactions/transaction-words.ts';
import { committedAlone } from '../../transactions/uncommitted.ts';
import type { ModelVerdict } from './model-verdict.ts';
import { noOrder, VerdictWords } from './verdict-words.ts';

/** Creates a verdict factory that lists each transaction with its micro-operations. */
export function transactionWords(history: History, analysis: Analysed): VerdictWords {
  const words = new TransactionWords(history, analysis.all);
  return new VerdictWords(history, analysis.kind, (operations) => words.lines(operations));
}

/** Checks a transactional history against isolation levels. */
export class TransactionVerdicts {
  readonly #history: History;
  readonly #analysis: Analysed;
  readonly #judge: IsolationJudge;
  readonly #words: VerdictWords;
  readonly #work: number | undefined;
  #cores: TransactionCores | undefined;
  #anomalies: readonly Anomaly[] | undefined;

  constructor(
    history: History,
    analysis: Analysed,
    work?: number,
    factory = transactionWords(history, analysis),
  ) {
    this.#history = history;
    this.#analysis = analysis;
    this.#work = work;
    this.#judge = new IsolationJudge(analysis.dependencies, work);
    this.#words = factory;
  }

  /**
   * Every anomaly, whichever levels forbid it: the non-cycle anomalies, then one short example of
   * each kind of cycle.
   */
  get anomalies(): readonly Anomaly[] {
    const lists = this.#analysis.kind === 'list-append';
    this.#anomalies ??= [
      ...this.#analysis.dependencies.anomalies,
      ...this.#judge.cycles.map((cycle) => anomalyOf(cycle, this.#analysis.words, lists)),
    ];
    return this.#anomalies;
  }

  judge(level: IsolationLevel): ModelVerdict {
    if (level !== 'read-uncommitted') return this.#judged(level);
    const { all, kind } = this.#analysis;
    const committed = committedAlone(all);
    if (committed === all) return this.#judged(level);
    // The full history could be analysed, so its committed subset can be too.
    const analysis = analyse(this.#history, kind, committed) as Analysed;
    const alone = new TransactionVerdicts(this.#history, analysis, this.#work, this.#words);
    return { ...alone.#judged(level), anomalies: this.anomalies };
  }

  #judged(level: IsolationLevel): ModelVerdict {
    const outcome = this.#judge.judge(level);
    switch (outcome.verdict) {
      case 'holds':
        return { ...this.#words.holds(level, outcome.procedure), anomalies: this.anomalies };
      case 'inconclusive':
        return this.#words.inconclusive(level, outcome.procedure, outcome.reason);
      case 'violated':
        return this.#violated(level, outcome);
    }
  }

  #violated(
    level: IsolationLevel,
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
      ...this.#words.violated(
        level,
        procedure,
        { operations: listed, minimal: core?.minimal ?? false },
        anomaly?.anomaly ??
          noOrder(fact`versions lets these ${listed.length} transactions satisfy ${level}`),
        anomaly?.reasons ?? [tried],
      ),
      anomalies: anomaly === undefined ? this.anomalies : [anomaly, ...this.anomalies],
    };
  }
}
