import { expect, test } from 'vitest';
import { ISOLATION_LEVELS } from '../../../src/checker/index.ts';

import { checkAll } from '../../../src/checker/consistency/lattice/check-all.ts';
import type { History } from '../../../src/history/history.ts';
import { parseHistory } from '../../../src/history/formats/read-history.ts';
import { listEventsInOrder } from '../../../src/history/formats/write-jsonl.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { WRITERS, type GeneratedEvent } from '../../history/formats/written-formats.ts';
import { isolationOracle } from './isolation-oracle.ts';
import { describeTransactions, randomTransactions } from './random-transactions.ts';
import { expectOfSample, FIRST_SEED } from '../../support/seeds.ts';

const HISTORIES = 200;

function eventsOf(history: History): GeneratedEvent[] {
  return [...listEventsInOrder(history)].map((event, position) => {
    const { process, f, input, output, status } = history.operation(event >> 1);
    const isInvocation = (event & 1) === 0;
    return {
      process: Number(process),
      type: isInvocation ? 'invoke' : status,
      f,
      value: isInvocation ? input : output,
      timeNs: 1_766_020_000_000_000_000n + BigInt(position),
    };
  });
}

test.each(['list-append', 'rw-register'] as const)(
  '%s: every level agrees with brute force after a round trip through each format',
  (kind) => {
    const random = new RandomStream(`written ${FIRST_SEED}`, `transactions ${kind}`);
    let checked = 0;
    for (let round = 0; round < HISTORIES; round += 1) {
      const history = randomTransactions(random, kind, {
        transactions: 1 + random.below(5),
        keys: 1 + random.below(3),
        processes: 1 + random.below(4),
      });
      const [format, write] = WRITERS[round % WRITERS.length]!;
      const read = parseHistory(write(eventsOf(history))).history;
      for (const { consistency, verdict } of checkAll(read, { only: ISOLATION_LEVELS }).verdicts) {
        if (verdict === 'not judged') continue;
        checked += 1;
        const lists = kind === 'list-append';
        const expected = isolationOracle(history, lists, consistency as never);
        if ((verdict === 'holds') !== expected)
          expect.fail(
            `${format}, ${consistency}: ${verdict}, brute force says ${expected ? 'holds' : 'violated'}\n${describeTransactions(history)}`,
          );
      }
    }
    expectOfSample(checked).toBeGreaterThan(HISTORIES * 5);
  },
);
