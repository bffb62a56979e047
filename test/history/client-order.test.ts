import { describe, expect, it } from 'vitest';

import { isClientOrderInRealTime, precedesInClient } from '../../src/history/client-order.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';
import { writeJsonl } from '../../src/history/formats/write-jsonl.ts';
import { HistoryBuilder } from '../../src/history/history-builder.ts';
import type { History } from '../../src/history/history.ts';

/** Lists the pairs of operations that their client orders, as `earlier<later`. */
function listOrder({ columns }: History): string {
  const all = [...columns.process.keys()];
  return all
    .flatMap((a) => all.filter((b) => precedesInClient(columns, a, b)).map((b) => `${a}<${b}`))
    .join(' ');
}

type Event = readonly [type: string, lane?: number, after?: readonly number[]];

const readLanes = (events: readonly Event[]): History =>
  parseHistory(
    events
      .map(([type, lane, after]) =>
        JSON.stringify({ process: 0, type, f: 'write', value: 1, lane, after }),
      )
      .join('\n'),
  ).history;

describe('the lanes of a process', () => {
  it.each<[string, Event[], string, boolean]>([
    [
      'one after the other',
      [
        ['invoke', 1],
        ['ok', 1],
        ['invoke', 2],
        ['ok', 2],
      ],
      '0<1',
      true,
    ],
    ['overlapping', [['invoke'], ['invoke', 1], ['ok', 0], ['ok', 1], ['invoke']], '0<2 1<2', true],
    [
      'after an open lane',
      [
        ['invoke', 1],
        ['invoke', 2, [1]],
        ['ok', 2],
        ['ok', 1],
      ],
      '0<1',
      false,
    ],
    [
      'after an idle lane',
      [
        ['invoke', 1],
        ['invoke', 2, [3]],
        ['ok', 2],
        ['ok', 1],
      ],
      '',
      true,
    ],
    [
      'after an unknown outcome',
      [
        ['invoke', 1],
        ['invoke', 2, [1]],
        ['ok', 2],
        ['info', 1],
      ],
      '',
      true,
    ],
    [
      'two after the same lane',
      [['invoke'], ['invoke', 1, [0]], ['invoke', 2, [0]], ['ok', 2], ['ok', 1], ['ok']],
      '0<1 0<2',
      false,
    ],
  ])('order its operations, also after a round trip: %s', (_, events, order, isInRealTime) => {
    const history = readLanes(events);
    expect(listOrder(history)).toBe(order);
    expect(isClientOrderInRealTime(history.columns)).toBe(isInRealTime);
    expect(listOrder(parseHistory(writeJsonl(history)).history)).toBe(order);
  });

  it('each have at most one open operation', () => {
    expect(() =>
      readLanes([
        ['invoke', 1],
        ['invoke', 2],
        ['invoke', 1],
      ]),
    ).toThrow(expect.objectContaining({ line: 3 }));
  });
});

it('a detached operation overlaps the next one, and a reassigned one belongs to its new process', () => {
  const builder = new HistoryBuilder();
  const first = builder.invoke('a', 'read', undefined, null);
  builder.detach(first);
  const second = builder.invoke('a', 'read', undefined, null);
  builder.complete('a', 'ok', 2);
  builder.attach(first);
  builder.complete('a', 'ok', 1);
  const third = builder.invoke('a', 'read', undefined, null);
  builder.reassign(third, 'b');
  builder.invoke('a', 'read', undefined, null);
  builder.attach(third);
  builder.complete('b', 'ok', 3);
  const history = builder.build();
  expect([first, second, third].map((index) => history.operation(index))).toMatchObject([
    { process: 'a', output: 1 },
    { process: 'a', output: 2 },
    { process: 'b', output: 3 },
  ]);
  expect(listOrder(history)).toBe('0<3 1<3');
});
