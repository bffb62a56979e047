import { CheckError, chooseModel, READS, readValues } from '../../checker/index.ts';
import type { History } from '../../history/index.ts';
import type { RunNote, SimulatorLimits } from '../../sim/index.ts';
import type { CheckResult } from './check-result.ts';

/** The kind of the note that names an inferred model. */
export const INFERRED_MODEL = 'inferred-model';
/** The kind of the note that says that no model checked the operations. */
export const UNCHECKED_HISTORY = 'unchecked-history';

const OPT_OUT = '`model: none` (`null` in JavaScript)';
/** @own The operations of the built-in models */
const QUERIES = [...READS, 'contains', 'length', 'peek', 'dequeue', 'poll', 'pop', 'generate'];
/** @own The operations of the built-in models */
const WRITES = ['add', 'write', 'put', 'set', 'append', 'insert', 'enqueue', 'push', 'transfer'];

/** Checks a history against the model that `splitbrain check` would choose for it. */
export function checkWithInferredModel<Level>(
  history: History,
  levels: readonly Level[],
  checkWith: (model: string) => ReadonlyMap<Level, CheckResult>,
  limits: SimulatorLimits,
): ReadonlyMap<Level, CheckResult> {
  const names = listOperations(history);
  let problem = `no model has the operations ${names}`;
  try {
    const choice = chooseModel(readValues(history).history);
    if (choice !== undefined) {
      const verdicts = checkWith(choice.model);
      if (hasRead(history) || [...verdicts.values()].some(isConclusive)) {
        const message = `No \`model\` is set, so the operations (${names}) were checked as \`${choice.model}\`. If that is wrong, set another model or ${OPT_OUT}.`;
        limits.note({ kind: INFERRED_MODEL, message });
        return verdicts;
      }
    }
  } catch (error) {
    if (!(error instanceof CheckError)) throw error;
    problem = `they do not fit the model that their names suggest (${error.message.split('\n')[0]!})`;
  }
  const unchecked = reportUnchecked(history, problem, limits);
  return new Map(levels.map((level) => [level, unchecked]));
}

function reportUnchecked(history: History, problem: string, limits: SimulatorLimits): CheckResult {
  if (!hasRead(history)) {
    limits.note(createUncheckedNote(history, 'the history contains no read'));
    return { verdict: 'holds', notJudged: 'the history contains no read', procedure: 'not asked' };
  }
  return {
    verdict: 'vacuous',
    sentence: `the recorded operations were not checked: no \`model\` is set, and ${problem}.`,
    because: [
      'Set `model`; docs/reference/histories.md lists the models and their operations.',
      `If the clients or your own rules check the results, set ${OPT_OUT}.`,
    ],
    procedure: 'none',
  };
}

export function createUncheckedNote(history: History, reason: string): RunNote {
  const message = `The recorded operations (${listOperations(history)}) were not checked against a model: ${reason}.`;
  return { kind: UNCHECKED_HISTORY, message };
}

function isConclusive({ verdict, notJudged, failure }: CheckResult): boolean {
  return verdict === 'vacuous' ? failure !== undefined : notJudged === undefined;
}

function listOperations({ columns }: History): string {
  return [...columns.functions].sort((x, y) => (x < y ? -1 : 1)).join(', ');
}

/** An operation of an unknown name counts as a read if it returned a value. */
function hasRead(history: History): boolean {
  for (let index = 0; index < history.length; index += 1) {
    const { f, status, output } = history.operation(index);
    const hasResult = status === 'ok' && output !== undefined && output !== null;
    if (QUERIES.includes(f) || (hasResult && !WRITES.includes(f))) return true;
  }
  return false;
}
