import { formatDuration } from '../../scenario/index.ts';
import type { TraceRow } from '../../sim/index.ts';
import type { RowContext } from '../text/describe-row.ts';
import { isOurs } from '../text/node-fields.ts';
import { findDroppingFaults, type RunSpans } from '../trace/fault-spans.ts';
import type { ClockChange, RunRows } from '../trace/recorded-run.ts';

/**
 * Provides the details that a row does not store: the fault that dropped a message, and the state
 * of a clock.
 */
export function createRowContext(
  run: Pick<RunRows, 'clocks' | 'result'>,
  spans: RunSpans,
  whole: boolean,
): RowContext {
  const clocks = new Map<string, ClockChange>();
  let known = 0;
  return {
    whole,
    namesNodes: isOurs(run.result.scenario),
    droppedBy: (row) =>
      findDroppingFaults(spans, row)
        .map(({ fault }) => fault.id)
        .join(' or '),
    clock: ({ event, node }: TraceRow) => {
      for (; known < run.clocks.length; known += 1) {
        const change = run.clocks[known]!;
        clocks.set(`${change.event} ${change.node}`, change);
      }
      const change = clocks.get(`${event} ${node}`);
      return change === undefined ? '' : describeClock(change);
    },
  };
}

/** Describes a clock, for example as `now 5 s ahead of true time, drifting`. */
export function describeClock({ offsetUs, offRate }: ClockChange): string {
  const offset =
    offsetUs === 0
      ? 'now at true time'
      : `now ${formatDuration(Math.abs(offsetUs))} ${offsetUs > 0 ? 'ahead of' : 'behind'} true time`;
  return offRate ? `${offset}, drifting` : offset;
}
