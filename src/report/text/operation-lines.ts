import type { Operation } from '../../history/history.ts';
import { operationTable } from '../../history/formats/operation-text.ts';
import { visible } from '../../util/text/visible.ts';
import { clientOf } from '../../scenario/run/client-names.ts';

/** Operations of a run, one a line: client, what was asked, when, and the answer. `clients` in topology order. */
export function operationLines(
  operations: readonly Operation[],
  clients: readonly string[],
): string[] {
  return operationTable(
    operations,
    ({ process }) => visible(clientOf(process, clients)),
    ({ invokeTimeUs, complete, completeTimeUs }) =>
      // Nobody saw the end of one without an answer.
      `${seconds(invokeTimeUs)} - ${complete === Infinity ? '...' : seconds(completeTimeUs)}`,
  );
}

function seconds(us: number): string {
  return Number.isNaN(us) ? '?' : `${(us / 1_000_000).toFixed(3)} s`;
}
