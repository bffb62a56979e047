import { Kind } from '../../../sim/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { t } from '../../texts/translate.ts';
import { listIds, readFields } from './find-transactions.ts';
import { createStep, type Step } from './step.ts';

export const INTERRUPTED_COMMIT = 'interrupted-commit';
export const REPEATED_COMMIT = 'repeated-commit';
export const UNSENT_MESSAGE = 'unsent-message';

/**
 * The source of notifications reports a commit only after its fsync. If it crashes in between and
 * the record survives, the report comes with the client's retry. This shows the commit where it
 * happened, and the message that is missing after it.
 */
export function explainInterruptedCommit(run: OpenRun, steps: readonly Step[]): Step[] {
  const { model } = run;
  const nameOf = ({ row }: Step): string | undefined => listIds(readFields(model, row))[0];
  const explained = new Set<number>();
  return steps
    .flatMap((step) => {
      const name = step.name === 'committed' ? nameOf(step) : undefined;
      const row = name === undefined ? -1 : findInterruptedWrite(run, step.row, name);
      if (row < 0 || explained.has(row)) return [step];
      explained.add(row);
      const note = (text: string): Map<number, string> => new Map([[model.getActor(row), text]]);
      const isSent = steps.some((other) => other.name === 'Publish' && nameOf(other) === name);
      return [
        createStep('state', row, { name: INTERRUPTED_COMMIT, notes: note(t('committed')) }),
        { ...step, name: REPEATED_COMMIT, notes: note(t('already committed')) },
        ...(isSent
          ? []
          : [
              createStep('state', step.row, {
                name: UNSENT_MESSAGE,
                notes: note(t('Publish is never sent')),
              }),
            ]),
      ];
    })
    .sort((a, b) => a.row - b.row);
}

/** Returns the delivery that created a fact if its node crashed before `markRow`, or else -1. */
function findInterruptedWrite({ model, states }: OpenRun, markRow: number, name: string): number {
  const { kind, node } = model.data.rows;
  const source = node[markRow]!;
  if (!(name in states.at(source, markRow).fields)) return -1;
  let hasCrashed = false;
  for (let row = markRow; row >= 0; row -= 1) {
    if (model.getActor(row) !== source) continue;
    hasCrashed ||= kind[row] === Kind.CRASH;
    if (kind[row] === Kind.DELIVER && !(name in states.before(source, row).fields))
      return hasCrashed ? row : -1;
  }
  return -1;
}
