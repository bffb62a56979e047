import { checkOrder, type OrderProblem } from '../../model/manual-order.ts';
import { findCycle, type Constraint } from '../../model/orders/find-cycle.ts';
import { findOrder } from '../../model/orders/find-order.ts';
import type { Objection } from '../../model/orders/levels.ts';
import type { LevelVerdict } from '../../model/orders/prefix-verdicts.ts';
import { t } from '../../texts/translate.ts';
import type { BarOptions } from './operation-bars.ts';
import { formatOperation, formatStored } from './operations.ts';

export interface Explanation extends Pick<BarOptions, 'order' | 'isCycle' | 'rejected'> {
  readonly text: string;
  /** The operations depend on others that are not shown, so the reader cannot order them. */
  readonly isPartial?: boolean;
  readonly reasons?: readonly string[];
}

/** Illustrates the checker's verdict with a valid order or a cycle. */
export function explainLevel(problem: OrderProblem, { verdict }: LevelVerdict): Explanation {
  if (verdict === 'undecided')
    return { text: t('The checker has no verdict for these operations.') };
  if (verdict === 'holds') {
    const order = findOrder(problem);
    if (order === null)
      return { isPartial: true, text: t('A valid order exists, but it is too long to draw.') };
    return { order, text: t('The numbers show a valid order.') };
  }
  const cycle = findCycle(problem);
  if (cycle.length === 0) return { text: t('No order explains all results.') };
  return {
    order: cycle.map(({ from }) => from.index),
    isCycle: true,
    text: t('No valid order exists, because the arrows form a cycle:'),
    reasons: cycle.map(({ reason, from, to }) =>
      describeConstraint(reason, { a: `#${from.index}`, b: `#${to.index}` }),
    ),
  };
}

function describeConstraint(reason: Constraint['reason'], names: { a: string; b: string }): string {
  switch (reason) {
    case 'program':
      return t('{a} before {b}: one client sent them in this order.', names);
    case 'real-time':
      return t('{a} before {b}: {a} ended before {b} started.', names);
    case 'reads':
      return t('{a} before {b}: {b} read what {a} wrote.', names);
    case 'missed':
      return t('{a} before {b}: {a} read a value that {b} overwrites.', names);
    case 'replaced':
      return t('{a} before {b}: a read after {a} returned the value of {b}.', names);
  }
}

export function explainOwnOrder(problem: OrderProblem, order: readonly number[]): Explanation {
  const { kind, operation, objection } = checkOrder(problem, order);
  if (objection !== undefined)
    return {
      order,
      rejected: operation,
      text: describeObjection(objection, order.indexOf(operation) + 1),
    };
  if (order.length === 0)
    return { text: t('Click the operations in the order in which they took effect.') };
  const text =
    kind === 'explains'
      ? t('✓ Your order is valid for these operations.')
      : t('Valid so far. Click the next operation, or a numbered one to remove it.');
  return { order, text };
}

function describeObjection(objection: Objection, place: number): string {
  const values = { place, other: 'other' in objection ? formatOperation(objection.other) : '' };
  switch (objection.rule) {
    case 'real-time':
      return t('✗ Number {place} is too early: {other} ended before it started.', values);
    case 'program':
      return t('✗ Number {place} is too early: its client sent {other} first.', values);
    case 'overwritten':
      return t('✗ Number {place} depends on {other}, but read an older value.', values);
    case 'unwritten':
      return t('✗ Number {place} read a value that no earlier operation wrote.', values);
    case 'undecided':
      return t('Number {place} cannot be checked at this level.', values);
    case 'value':
      return t('✗ Number {place} does not fit: the value at that point is {value}.', {
        place,
        value: formatStored(objection.held),
      });
  }
}
