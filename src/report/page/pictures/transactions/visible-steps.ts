// The rows of the diagram at one time.

import { Kind } from '../../../../sim/index.ts';
import type { RunModel } from '../../model/run-model.ts';
import { readFields } from './find-transactions.ts';
import { mergeSteps, type Step } from './step.ts';

/** The latest rows stay, however little they say. */
const RECENT_ROWS = 3;
/** Reads and acknowledgements. The response to a pull is the delivery of a message. */
const ROUTINE_MESSAGE = /(?<!Pull)Reply$|^Ack|Ack$|^BeginReply|^Read|^Balance/;
const MAX_MERGED_STEPS = 400;

/** Returns the steps up to a row. What will become of a message in flight is not yet known. */
export function listPastSteps(model: RunModel, steps: readonly Step[], row: number): Step[] {
  const { kind, cause } = model.data.rows;
  const past = steps
    .flatMap((step): Step[] => {
      const isLate = step.arrows.length > 0 && kind[step.row] === Kind.DELIVER;
      if (isLate && step.row > row)
        return [{ ...step, row: cause[step.row]!, remark: 'still in flight' }];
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
  const remarks = [step.remark.replace(/lost \(fault [^)]*\)/, 'dropped by the fault')];
  if (typeof attempt === 'number') remarks.unshift(`attempt ${attempt}`);
  if (
    step.label === 'WorkReply' &&
    (readFields(model, model.findEventStart(step.row))['gid'] ?? gid) !== gid
  )
    remarks.push('after waiting for a row lock');
  return { ...step, remark: remarks.filter(Boolean).join(', ') };
}

/** Leaves out acknowledgements first, then repetitions and other messages, the oldest first. */
export function fitSteps(steps: readonly Step[], count: number): Step[] {
  const weigh = ({ kind, label, remark }: Step, index: number): number => {
    if (index >= steps.length - RECENT_ROWS) return 4;
    if (remark.includes('row lock')) return 3;
    if (kind === 'message' && ROUTINE_MESSAGE.test(label)) return 0;
    if (index < steps.length - 3 * count) return 1;
    if (kind !== 'message' || /arrives|flight|twice/.test(remark) || /\b(refused|no)$/.test(label))
      return 3;
    return steps.slice(index + 1).some((later) => later.label === label) ? 1 : 2;
  };
  return steps
    .map((step, index) => ({ step, index, weight: weigh(step, index) }))
    .sort((a, b) => b.weight - a.weight || b.index - a.index)
    .slice(0, Math.max(1, count))
    .sort((a, b) => a.index - b.index)
    .map(({ step }) => step);
}
