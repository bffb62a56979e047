import type { Operation } from '../../history/history.ts';
import { operationTable } from '../../history/formats/operation-text.ts';
import { visible } from '../../util/text/visible.ts';
import { clientOf } from '../../scenario/run/client-names.ts';

/**
 * Formats operations as a table of client, request, time and result. `clients` must be in topology
 * order.
 */
export function operationLines(
  operations: readonly Operation[],
  clients: readonly string[],
): string[] {
  return operationTable(
    operations,
    ({ process }) => visible(clientOf(process, clients)),
    ({ invokeTimeUs, complete, completeTimeUs }) =>
      // An operation without a response has no known end time.
      `${seconds(invokeTimeUs)} - ${complete === Infinity ? '...' : seconds(completeTimeUs)}`,
  );
}

function seconds(us: number): string {
  return Number.isNaN(us) ? '?' : `${(us / 1_000_000).toFixed(3)} s`;
}
