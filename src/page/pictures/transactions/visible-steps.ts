// The rows of the diagram at one time.

import { Kind } from '../../../sim/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { t } from '../../texts/translate.ts';
import { readFields } from './find-transactions.ts';
import { mergeSteps, type Step } from './step.ts';

/** The latest rows stay, however little they say. */
const RECENT_ROWS = 3;
/** The message types of reads and acknowledgements. The response to a pull is the delivery of a message. */
const ROUTINE_MESSAGE = /(?<!Pull)Reply$|^Ack|Ack$|^Read|^Balance/;
const MAX_MERGED_STEPS = 400;

/** Returns the steps up to a row. What will become of a message in flight is not yet known. */
export function listPastSteps(model: RunModel, steps: readonly Step[], row: number): Step[] {
  const { kind, cause } = model.data.rows;
  const past = steps
    .flatMap((step): Step[] => {
      const isLate = step.arrows.length > 0 && kind[step.row] === Kind.DELIVER;
      if (isLate && step.row > row)
        return [{ ...step, row: cause[step.row]!, remark: t('still in flight'), isUnusual: true }];
      return step.kind === 'lost' && model.outcomeRow[step.row]! > row
        ? [{ ...step, kind: 'message', remark: '' }]
        : [step];
    })
    .filter((step) => step.row <= row)
    .map((step) => annotate(model, step));
  return mergeSteps(past.sort((a, b) => a.row - b.row).slice(-MAX_MERGED_STEPS));
}

/** Says why a message comes when it does: it is a retry, or its sender has waited for a row lock. */
function annotate(model: RunModel, step: Step): Step {
  const { attempt, gid } = readFields(model, step.row);
  const hasWaited =
    step.name === 'WorkReply' &&
    (readFields(model, model.findEventStart(step.row))['gid'] ?? gid) !== gid;
  const remarks = [
    typeof attempt === 'number' && t('attempt {number}', { number: attempt }),
    step.remark,
    hasWaited && t('after waiting for a row lock'),
  ];
  return {
    ...step,
    remark: remarks.filter(Boolean).join(', '),
    isUnusual: hasWaited || step.isUnusual === true,
  };
}

/** Leaves out acknowledgements first, then repetitions and other messages, the oldest first. */
export function fitSteps(steps: readonly Step[], count: number): Step[] {
  const hasManyFaults = steps.filter(({ kind }) => kind === 'fault').length > count / 3;
  const weigh = ({ kind, name, label, isUnusual = false }: Step, index: number): number => {
    if (index >= steps.length - RECENT_ROWS) return 4;
    if (kind === 'message' && !isUnusual && ROUTINE_MESSAGE.test(name)) return 0;
    if (index < steps.length - 3 * count || (kind === 'fault' && hasManyFaults)) return 1;
    if (kind !== 'message' || isUnusual) return 3;
    return steps.slice(index + 1).some((later) => later.label === label) ? 1 : 2;
  };
  return steps
    .map((step, index) => ({ step, index, weight: weigh(step, index) }))
    .sort((a, b) => b.weight - a.weight || b.index - a.index)
    .slice(0, Math.max(1, count))
    .sort((a, b) => a.index - b.index)
    .map(({ step }) => step);
}
