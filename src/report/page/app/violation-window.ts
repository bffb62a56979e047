import type { RunModel } from '../model/run-model.ts';
import { listProvenFaults } from '../model/stated-cause.ts';

/**
 * Returns a time range around the faults that had an effect. A check at the end of the run does not
 * point to any event, so the faults are the most likely place to look.
 */
function findFaultWindow({ data }: RunModel, endUs: number): [number, number] {
  const effective = data.head.faults.filter(
    ({ startUs, effect }) => startUs !== null && effect > 0,
  );
  if (effective.length === 0) return [0, endUs];
  const from = Math.min(...effective.map(({ startUs }) => startUs!));
  const to = Math.max(...effective.map((fault) => fault.endUs ?? endUs));
  const span = Math.max(to - from, endUs / 50);
  return [Math.max(0, from - span), Math.min(endUs, to + span)];
}

/**
 * Returns the initial cursor row, or -1 if nothing was violated. For a check at the end of the run,
 * this is the proven cause, or else the last fault that had an effect.
 */
export function findInitialRow({ data }: RunModel): number {
  const { faults, violationRow } = data.head;
  if (violationRow < 0 || data.rows.node[violationRow]! >= 0) return violationRow;
  const fault =
    listProvenFaults(data.head).at(-1) ??
    faults.findLast(({ effect, startRow }) => effect > 0 && startRow >= 0);
  return fault?.startRow ?? violationRow;
}

/**
 * Returns a padded time range around the witness operations and the faults that preceded them. It
 * is based on a span of at least 1/50 of the run.
 */
export function findViolationWindow(model: RunModel, row: number, endUs: number): [number, number] {
  const { head } = model.data;
  const primary = head.properties[head.told];
  const witness = (primary?.operations ?? []).flatMap((index) => {
    const { invokeUs, completeUs } = head.operations[index]!;
    return [invokeUs, completeUs].filter((us) => us !== null);
  });
  const at = model.timeUs(row);
  if (witness.length === 0 && at >= endUs) return findFaultWindow(model, endUs);
  const first = Math.min(at, ...witness);
  // Clip operations that complete long after the violation.
  const last = Math.min(Math.max(at, ...witness), at + (at - first));
  const faults = head.faults
    .filter(({ startUs, effect }) => startUs !== null && effect > 0 && startUs <= at)
    .map(({ startUs }) => startUs!);
  // Ignore faults that began much earlier, because the view would be too coarse to show the
  // violation.
  const start = Math.min(
    first,
    ...faults.filter((us) => first - us <= Math.max(last - first, 500_000) * 3),
  );
  const span = Math.max(last - start, endUs / 50, 1_000);
  return [Math.max(0, start - span * 0.15), Math.min(endUs, last + span * 0.25)];
}
