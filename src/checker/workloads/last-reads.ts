import type { Operation } from '../../history/index.ts';
import type { WorkloadOptions } from './workload.ts';

/** The last successful read of each process. A process may be the only one that sees its replica. */
export interface LastReads {
  /** The reads marked as final, or if none is, those that started after all updates had ended. */
  readonly final: readonly Operation[];
  /** The others. If one is stale, the history does not show whether its replica converged. */
  readonly early: readonly Operation[];
}

/** `reads` and `updates` are the successful ones among `operations`, in invocation order. */
export function findLastReads(
  operations: readonly Operation[],
  reads: readonly Operation[],
  updates: readonly Operation[],
  { precedesInClient, lacksClients }: WorkloadOptions,
): LastReads {
  const latest = new Map(reads.map((op) => [op.process, op]));
  // Without clients, any read but the very last may have been followed by another of its client.
  const last = lacksClients
    ? reads.slice(-1)
    : [
        ...latest.values(),
        ...reads.filter(
          (op) => op !== latest.get(op.process) && !precedesInClient(op, latest.get(op.process)!),
        ),
      ];
  const ended = updates.reduce((latest, op) => Math.max(latest, op.complete), -1);
  const replaced = findReplacedProcesses(operations, last);
  const active = last.filter(({ process }) => !replaced.has(process));
  const final = operations.some((op) => op.final === true)
    ? reads.filter((op) => op.final === true)
    : active.filter((op) => op.invoke > ended);
  const finished = new Set(final.map(({ process }) => process));
  return { final, early: active.filter(({ process }) => !finished.has(process)) };
}

/**
 * After an unknown outcome, Jepsen gives a client a new process. Returns the processes that ended
 * that way before a new one began to read.
 */
function findReplacedProcesses(
  operations: readonly Operation[],
  lastReads: readonly Operation[],
): Set<Operation['process']> {
  const first = new Map(operations.toReversed().map((op) => [op.process, op.invoke]));
  const newest = lastReads.reduce((at, { process }) => Math.max(at, first.get(process)!), -1);
  const last = [...new Map(operations.map((op) => [op.process, op])).values()];
  return new Set(
    last.filter((op) => op.complete === Infinity && op.invoke < newest).map((op) => op.process),
  );
}

/** Explains why a stale read that is `early` leaves the verdict open. */
export function describeStaleRead({ process, index }: Operation, lack: string): string {
  return `the last read of process ${process} (#${index}) ${lack}, so its replica may never have converged; let every client read again after the last update`;
}
