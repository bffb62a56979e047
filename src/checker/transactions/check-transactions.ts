import type { History } from '../../history/history.ts';
import { TransactionVerdicts } from '../consistency/lattice/transaction-verdicts.ts';
import { analyseTransactions } from './analysis.ts';
import { findUntested } from '../verdict/untested.ts';
import type { Verdict } from '../verdict/verdict.ts';

/** Whether transactions are serializable, in the form that every `check` answers; `checkAll` judges the other levels. */
export function checkTransactions(history: History, work?: number): Verdict {
  const analysis = analyseTransactions(history);
  const blank = {
    consistency: 'serializable',
    operations: history.length,
    context: [],
    object: undefined,
    certificate: undefined,
    inconclusive: undefined,
    work: 0,
    zone: undefined,
  };
  if (analysis.kind === 'not judged') {
    const summary = `serializable was not judged: ${analysis.reason}.`;
    return {
      ...blank,
      verdict: 'inconclusive',
      model: 'transactions',
      procedure: 'none',
      core: [],
      coreIsMinimal: false,
      explanation: summary,
      summary,
    };
  }
  const judged = new TransactionVerdicts(history, analysis, work).judge('serializable');
  const { verdict, model, procedure, core, coreIsMinimal, explanation, summary } = judged;
  const { anomaly, reasons } = judged;
  return {
    ...blank,
    verdict: verdict === 'not judged' ? 'inconclusive' : verdict,
    model,
    procedure,
    core,
    coreIsMinimal,
    ...(anomaly === undefined ? {} : { anomaly, reasons }),
    ...(verdict === 'holds' ? findUntested(history, 'transactions') : {}),
    explanation,
    summary,
  };
}
