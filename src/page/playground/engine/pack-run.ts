import { omit } from '../../../util/index.ts';
import type { RunData, StateColumns } from '../../../report/html/report-data.ts';
import type { ValueList } from '../../../report/html/value-list.ts';

/** A run with its lists as JSON, which crosses to the page faster than the objects do. */
export interface PackedRun extends Pick<RunData, 'head' | 'rows'> {
  readonly states: Omit<StateColumns, 'deltas'>;
  readonly payloads: string;
  readonly deltas: string;
}

export function packRun({ head, rows, payloads, states }: RunData): PackedRun {
  return {
    head,
    rows,
    states: omit(states, 'deltas'),
    payloads: toJson(payloads),
    deltas: toJson(states.deltas),
  };
}

function toJson({ count, at }: ValueList): string {
  return JSON.stringify(Array.from({ length: count }, (_, index) => at(index)));
}
