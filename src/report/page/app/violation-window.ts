import type { RunModel } from '../model/run-model.ts';
import { listProvenFaults } from '../model/stated-cause.ts';

/** What is judged when the run is over, such as a test's expectation, may have its reason anywhere; the likeliest are the faults. */
function faultWindow({ data }: RunModel, endUs: number): [number, number] {
  const bitten = data.head.faults.filter(({ startUs, effect }) => startUs !== null && effect > 0);
  if (bitten.length === 0) return [0, endUs];
  const from = Math.min(...bitten.map(({ startUs }) => startUs!));
  const to = Math.max(...bitten.map((fault) => fault.endUs ?? endUs));
  const span = Math.max(to - from, endUs / 50);
  return [Math.max(0, from - span), Math.min(endUs, to + span)];
}

/** Where to look first; -1: nothing is wrong. For a verdict at the end of the run, that is its proven cause, or else the last fault with an effect. */
export function firstLook({ data }: RunModel): number {
  const { faults, violationRow } = data.head;
  if (violationRow < 0 || data.rows.node[violationRow]! >= 0) return violationRow;
  const fault =
    listProvenFaults(data.head).at(-1) ??
    faults.findLast(({ effect, startRow }) => effect > 0 && startRow >= 0);
  return fault?.startRow ?? violationRow;
}

/** Around the witness and the faults that were on, with a little room; never less than a fiftieth of the run. */
export function violationWindow(model: RunModel, row: number, endUs: number): [number, number] {
  const { head } = model.data;
  const told = head.properties[head.told];
  const witness = (told?.operations ?? []).flatMap((index) => {
    const { invokeUs, completeUs } = head.operations[index]!;
    return [invokeUs, completeUs].filter((us) => us !== null);
  });
  const at = model.timeUs(row);
  if (witness.length === 0 && at >= endUs) return faultWindow(model, endUs);
  const first = Math.min(at, ...witness);
  // What is answered long after the violation was under way when it came.
  const last = Math.min(Math.max(at, ...witness), at + (at - first));
  const faults = head.faults
    .filter(({ startUs, effect }) => startUs !== null && effect > 0 && startUs <= at)
    .map(({ startUs }) => startUs!);
  // A fault that began long before would make the picture too coarse to see the violation in.
  const start = Math.min(
    first,
    ...faults.filter((us) => first - us <= Math.max(last - first, 500_000) * 3),
  );
  const span = Math.max(last - start, endUs / 50, 1_000);
  return [Math.max(0, start - span * 0.15), Math.min(endUs, last + span * 0.25)];
}
