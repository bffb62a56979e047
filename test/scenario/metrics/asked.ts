import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import type { History } from '../../../src/history/history.ts';
import type { StoreRun } from '../../../src/scenario/metrics/store-run.ts';

/** `c0 write 1` asked at 10 and answered at 15 (ms) is `[0, 'write', 1, 10, 15]`; without an end the client waits for ever. */
export type Asked = readonly [
  client: number,
  f: 'read' | 'write',
  value: unknown,
  askedMs: number,
  endedMs?: number,
  ending?: 'ok' | 'fail' | 'info',
];

/** A history of one key, in the order of its times. */
function historyOf(...asked: readonly Asked[]): History {
  const builder = new HistoryBuilder();
  const events = asked.flatMap(([client, f, value, askedMs, endedMs, ending = 'ok']) => [
    {
      atMs: askedMs,
      tell: () => builder.invoke(client, f, 'x', f === 'read' ? null : value, askedMs * 1_000),
    },
    ...(endedMs === undefined
      ? []
      : [{ atMs: endedMs, tell: () => builder.complete(client, ending, value, endedMs * 1_000) }]),
  ]);
  for (const { tell } of events.sort((a, b) => a.atMs - b.atMs)) tell();
  return builder.build();
}

/** A run of two servers, 0 and 1, and clients that are nodes from 2 on; it lasted for a second, half of it with faults. */
export function storeRunOf(
  asked: readonly Asked[],
  more: Partial<Omit<StoreRun, 'history'>> = {},
): StoreRun {
  return {
    history: historyOf(...asked),
    askedUntilUs: 500_000,
    endUs: 1_000_000,
    calmUntilUs: Infinity,
    divided: [],
    nodeOf: (process) => Number(process) + 2,
    partners: [],
    clientDied: 'client crashed',
    ...more,
  };
}
