import { expect, test } from 'vitest';
import { checkAll } from '../../../../src/checker/index.ts';
import { parseHistory } from '../../../../src/history/index.ts';
import { RandomStream } from '../../../../src/sim/engine/random.ts';
import { expectOfSample, FIRST_SEED } from '../../../support/seeds.ts';

interface Row {
  readonly client: number;
  readonly op: 'read' | 'write';
  readonly key: number;
  readonly value: number | null;
  readonly start: number;
  readonly end: number | undefined;
}

const OPERATIONS = 200;

/**
 * Each read returns a write that its causal past has not overwritten. The exception is the first
 * read from `faultAt` on that can break this rule. Pasts are explicit bit sets, instead of clocks.
 */
function generate(random: RandomStream, faultAt: number) {
  const rows: Row[] = [];
  const pasts: bigint[] = [];
  const has = (past: bigint, { start }: Row) => ((past >> BigInt(start)) & 1n) === 1n;
  let isViolated = false;
  for (let start = 0; start < OPERATIONS; start += 1) {
    const [client, key] = [(start >> 3) + random.below(3), random.below(3)];
    let past = 1n << BigInt(start);
    for (const row of rows)
      if (row.client === client && (row.end ?? Infinity) < start) past |= pasts[row.start]!;
    const end = start + 0.5 + random.below(3);
    const writes = rows.filter((row) => row.op === 'write' && row.key === key);
    if (writes.length === 0 || random.below(2) === 0) {
      const outcome = { start, end: random.below(8) === 0 ? undefined : end };
      rows.push({ client, op: 'write', key, value: start, ...outcome });
    } else {
      const known = writes.filter((write) => has(past, write));
      const stale = known.filter((a) => known.some((b) => a !== b && has(pasts[b.start]!, a)));
      const isFault: boolean = !isViolated && start >= faultAt && stale.length > 0;
      isViolated ||= isFault;
      const source = random.pick(
        isFault ? stale : writes.filter((write) => !stale.includes(write)).slice(-6),
      );
      past |= pasts[source.start]!;
      rows.push({ client, op: 'read', key, value: source.value, start, end });
    }
    pasts.push(past);
  }
  return { text: rows.map((row) => JSON.stringify(row)).join('\n'), isViolated };
}

test('causal consistency is exact with more clients than one node of a clock holds', () => {
  const random = new RandomStream(`oracle ${FIRST_SEED}`, 'many clients');
  const seen = new Set<string>();
  for (let round = 0; round < 60; round += 1) {
    const { text, isViolated } = generate(random, 50 + random.below(OPERATIONS));
    const { verdict } = checkAll(parseHistory(text).history, { only: ['causal'] }).verdicts[0]!;
    expect(verdict, `round ${round}`).toBe(isViolated ? 'violated' : 'holds');
    seen.add(verdict);
  }
  expectOfSample(seen.size).toBe(2);
});
