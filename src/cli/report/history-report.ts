import { basename } from 'node:path';

import { check } from '../../checker/check.ts';
import { checkAll } from '../../checker/consistency/lattice/check-all.ts';
import { chooseModel } from '../../checker/recognition/choose-model.ts';
import { readValues } from '../../checker/recognition/read-values.ts';
import type { Verdict } from '../../checker/verdict/verdict.ts';
import { workloadNamed } from '../../checker/workloads/catalogue.ts';
import type { History } from '../../history/history.ts';
import { readHistory } from '../../history/formats/read-history.ts';
import { collectHistory, type HistoryVerdict } from '../../report/html/collect-history.ts';
import { sharedPath } from '../../report/reproduce.ts';
import { judgementOf } from '../../scenario/checks/judgement.ts';
import { CommandError } from '../io/exit-codes.ts';
import type { ReportParts } from './run-report.ts';

/**
 * Builds the report of an external history, which has operations and transactions but no messages.
 */
export async function historyReport(file: string): Promise<ReportParts> {
  const { history } = readValues((await readHistory(file)).history);
  if (history.length === 0)
    throw new CommandError(`${file}: the history has no operations, so there is nothing to report`);
  return {
    data: {
      title: `${basename(file)} - splitbrain`,
      runs: [collectHistory(history, basename(file), verdictOf(history), sharedPath(file))],
    },
    file: `${file}.html`,
    nondeterministic: false,
    warnings: [],
  };
}

function verdictOf(history: History): HistoryVerdict {
  const choice = chooseModel(history);
  if (choice !== undefined && workloadNamed(choice.model) !== undefined) {
    return { ...wordsOf(check(history)), model: null };
  }
  const { model, verdicts } = checkAll(history, { only: ['linearizable', 'serializable'] });
  const told = verdicts.find(({ verdict }) => verdict !== 'not judged') ?? verdicts[0]!;
  if (told.consistency !== 'linearizable' || told.verdict === 'not judged')
    return { ...told, model: null };
  return { ...wordsOf(check(history, { model })), model };
}

function wordsOf(verdict: Verdict): Omit<HistoryVerdict, 'model'> {
  return { ...verdict, because: judgementOf(verdict).because ?? [] };
}
