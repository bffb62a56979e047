import { expect, it } from 'vitest';

import { measureImpact } from '../../../src/scenario/metrics/fault-impact.ts';
import { listClientRequests } from '../../../src/scenario/metrics/request.ts';
import { measureStore } from '../../../src/scenario/metrics/store-metrics.ts';
import { buildStoreRun, type RequestRow } from './store-run.ts';

/** Writes of 10 ms, one after another. */
const serve = (fromMs: number): RequestRow[] =>
  [0, 11, 22, 33].map((ms) => [0, 'write', 1, fromMs + ms, fromMs + ms + 10]);

function measure(rows: RequestRow[], ...faults: [string, number, number, number[]?][]) {
  return measureImpact({
    requests: listClientRequests(buildStoreRun(rows).history, Infinity, 'crashed'),
    getKind: ({ isRead }) => (isRead ? 'reads' : 'writes'),
    faults: faults.map(([id, from, to, cutOff]) => ({
      id,
      startUs: from * 1_000,
      endUs: to * 1_000,
      cutOff,
    })),
    getClient: ({ process }) => Number(process),
    workloadEndUs: 9_000_000,
    endUs: 9_000_000,
    maxPauseUs: 1_000_000,
  });
}

it('start-up is not an outage', () => {
  const rows: RequestRow[] = [[0, 'write', 1, 0, 300], ...serve(301)];
  expect(measure(rows)).toMatchObject({ startupUs: 300_000, withoutFault: [] });
  const metric = measureStore(buildStoreRun(rows)).find(({ name }) => name === 'outage-max');
  expect(metric!.value).toBe(10_000);
  expect(measure(rows, ['f1', 100, 200]).faults[0]!.clients).toMatchObject([
    { durationUs: 200_000, includesStartup: true },
  ]);
});

it.each<[string, RequestRow[], object]>([
  ['a late response', [[0, 'write', 1, 60, 560]], { durationUs: 500_000, endedBy: 'success' }],
  ['no response', [[0, 'write', 1, 60]], { durationUs: 8_940_000, endedBy: 'end of run' }],
  [
    'a refusal before idle time',
    [[0, 'write', 1, 60, 62, 'fail'], ...serve(5_000)],
    { durationUs: 2_000, endedBy: 'idle clients' },
  ],
  ['prompt responses', serve(60), { status: 'available' }],
  ['no request', serve(5_000), { status: 'not tried' }],
])('a fault with %s', (_, rows, expected) => {
  const { faults } = measure([...serve(0), ...rows], ['f1', 50, 400]);
  expect(faults[0]!.clients).toMatchObject([expected]);
});

it('faults share an outage, and reads that no client sent during it are not tried', () => {
  const { faults } = measure(
    [...serve(0), [1, 'read', 1, 20, 30], [0, 'write', 1, 60, 560], [0, 'read', 1, 561, 570]],
    ['f1', 50, 600],
    ['f2', 360, 400],
  );
  expect(faults.map(({ clients }) => clients)).toMatchObject([
    [{ status: 'not tried' }, { durationUs: 500_000, overlaps: ['f2'] }],
    [{ status: 'not tried' }, { durationUs: 200_000, overlaps: ['f1'] }],
  ]);
});

it('an outage that begins under a later fault is not that of a lasting one', () => {
  const rows: RequestRow[] = [...serve(0), ...serve(60), ...serve(200), [0, 'write', 1, 305, 800]];
  const { faults } = measure(rows, ['lasting', 50, 9_000], ['later', 300, 700]);
  expect(faults.map(({ clients }) => clients[0])).toMatchObject([
    { status: 'available' },
    { durationUs: 495_000, overlaps: ['lasting'] },
  ]);
});

it('a read at the start of an outage of writes does not show that reads were available', () => {
  const getReads = (atMs: number) =>
    measure(
      [
        ...serve(0),
        [1, 'read', 1, 20, 30],
        [0, 'write', 1, 60, 560],
        [1, 'read', 1, atMs, atMs + 10],
      ],
      ['f1', 50, 500],
    ).faults[0]!.clients[0];
  expect([getReads(70), getReads(400)]).toMatchObject([
    { status: 'not tried', servedUntilUs: 80_000 },
    { status: 'available' },
  ]);
});

it.each<[string, RequestRow, object]>([
  ['succeeds after the fault', [1, 'read', 1, 400, 415], { longestWaitUs: 15_000 }],
  ['is refused', [1, 'read', 1, 400, 402, 'fail'], { status: 'unavailable', durationUs: 2_000 }],
])('a read that %s in an outage of writes', (_, read, expected) => {
  const rows: RequestRow[] = [...serve(0), [1, 'read', 1, 20, 30], [0, 'write', 1, 60, 560], read];
  expect(measure(rows, ['f1', 50, 100]).faults[0]!.clients[0]).toMatchObject(expected);
});

it('the wait of a client that is cut off is no outage, but that of another one is', () => {
  const getWrites = (cutOff: number) =>
    measure([...serve(0), [1, 'write', 1, 60, 560, 'info']], ['f1', 50, 600, [cutOff]]).faults[0]!
      .clients[0];
  expect([getWrites(1), getWrites(0)]).toMatchObject([
    { status: 'available', longestWaitUs: 500_000 },
    { status: 'unavailable', durationUs: 500_000 },
  ]);
});
