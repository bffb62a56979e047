import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { History } from '../../../src/history/history.ts';
import type { StoreRun } from '../../../src/scenario/metrics/store-run.ts';

/**
 * One request. `[0, 'write', 1, 10, 15]` means that client 0 writes 1 from 10 ms to 15 ms. Without
 * an end time it stays pending.
 */
export type RequestRow = readonly [
  client: number,
  f: 'read' | 'write',
  value: unknown,
  askedMs: number,
  endedMs?: number,
  ending?: 'ok' | 'fail' | 'info',
];

/** Builds a single-key history in time order. */
function buildHistory(...requests: readonly RequestRow[]): History {
  const builder = new HistoryBuilder();
  const events = requests.flatMap(([client, f, value, sentMs, endedMs, ending = 'ok']) => [
    {
      atMs: sentMs,
      record: () => builder.invoke(client, f, 'x', f === 'read' ? null : value, sentMs * 1_000),
    },
    ...(endedMs === undefined
      ? []
      : [
          { atMs: endedMs, record: () => builder.complete(client, ending, value, endedMs * 1_000) },
        ]),
  ]);
  for (const { record: tell } of events.sort((a, b) => a.atMs - b.atMs)) tell();
  return builder.build();
}

/**
 * Builds a run of 1 s with a fault phase of 500 ms. Nodes 0 and 1 are servers, and the rest are
 * clients.
 */
export function buildStoreRun(
  requests: readonly RequestRow[],
  more: Partial<Omit<StoreRun, 'history'>> = {},
): StoreRun {
  return {
    history: buildHistory(...requests),
    workloadEndUs: 500_000,
    endUs: 1_000_000,
    firstFaultUs: Infinity,
    firstDisturbanceUs: Infinity,
    partitions: [],
    nodeOf: (process) => Number(process) + 2,
    peers: [],
    crashError: 'client crashed',
    ...more,
  };
}
