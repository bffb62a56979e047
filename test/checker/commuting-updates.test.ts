import { expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { parseHistory } from '../../src/history/formats/read-history.ts';

/**
 * Builds a history in which all clients concurrently add different amounts, followed by one read.
 */
function addsThenRead(clients: number, read: number): string {
  const amounts = Array.from({ length: clients }, (_, client) => client + 1);
  const adds = (type: string): string[] =>
    amounts.map((by, process) => JSON.stringify({ process, type, f: 'add', value: by }));
  const reads = [null, read].map((value, ended) =>
    JSON.stringify({ process: clients, type: ended ? 'ok' : 'invoke', f: 'read', value }),
  );
  return [...adds('invoke'), ...adds('ok'), ...reads].join('\n');
}

it.each([
  ['their sum', 820, 'holds'],
  ['one less than their sum', 819, 'violated'],
])(
  'checks forty concurrent adds followed by a read of %s within a small budget',
  (_, read, expected) => {
    const { history } = parseHistory(addsThenRead(40, read));
    const budget = { configurations: 2_000, bytes: 64 * 1024 * 1024 };
    expect(check(history, { model: 'counter', budget }).verdict).toBe(expected);
  },
);
