import type { World } from '../../../scenario/index.ts';
import { Kind } from '../../../sim/index.ts';
import type { FactOrText } from '../../../util/index.ts';
import type { RunData } from '../../../report/html/report-data.ts';
import type { RecordedMark } from '../../../report/explain-protocols/causal-past.ts';

export interface DescribedMark extends RecordedMark {
  readonly text: FactOrText | undefined;
}

/** Merges the marks of the trace with those that the protocol emits on demand. */
export function listMarks(
  { simulation }: World,
  { rows, payloads }: RunData,
  onDemand: readonly RecordedMark[],
): DescribedMark[] {
  const traced = [...rows.kind.keys()]
    .filter((row) => rows.kind[row] === Kind.MARK && rows.payload[row]! >= 0)
    .map((row) => {
      const { name, detail } = payloads.at(rows.payload[row]!) as RecordedMark;
      return { row, node: rows.node[row]!, name, detail };
    });
  return [...traced, ...onDemand]
    .sort((a, b) => a.row - b.row)
    .map((mark) => ({
      ...mark,
      text: simulation.observer?.createMarkFact?.(mark.node, mark.name, mark.detail),
    }));
}
