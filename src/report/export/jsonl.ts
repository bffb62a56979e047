import { Kind } from '../../sim/index.ts';
import { Causes } from '../trace/causes.ts';
import type { RunRows } from '../trace/recorded-run.ts';

/**
 * Writes each trace row as one JSON object per line, with node names and the row's direct cause.
 */
export function* exportJsonl(run: RunRows): Generator<string> {
  const { trace } = run.result;
  const causes = new Causes(run);
  for (const index of run.rows()) {
    const row = trace.row(index);
    const operation = causes.findOperation(index);
    const fields = {
      row: index,
      event: row.event,
      timeUs: row.timeUs,
      kind: Kind.KIND_NAMES[row.kind],
      node: run.names[row.node],
      peer: run.names[row.peer],
      reason: row.kind === Kind.DROP ? Kind.DROP_REASONS[row.a] : row.dropped,
      cause: causes.findCause(index),
      operation: operation < 0 ? undefined : operation,
      payload: row.payload,
    };
    yield `${JSON.stringify(fields)}\n`;
  }
}
