import { NEVER, type HistoryColumns } from './history.ts';

/**
 * Gives each operation the lowest lane of its process that is free when it starts. An operation of
 * unknown outcome occupies its lane until the time at which its client gave up, if that is known.
 */
export function assignLanes(columns: HistoryColumns): Int32Array {
  const { process, processes, invoke, complete, invokeTimeUs, completeTimeUs } = columns;
  const occupants = processes.map((): number[] => []);
  return process.map((p, index) => {
    const lanes = occupants[p]!;
    const free = lanes.findIndex((other) =>
      complete[other] === NEVER
        ? !(completeTimeUs[other]! > invokeTimeUs[index]!)
        : complete[other]! < invoke[index]!,
    );
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = index;
    return lane;
  });
}
