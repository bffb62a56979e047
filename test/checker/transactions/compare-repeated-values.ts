import { expect, it } from 'vitest';

import { checkAll } from '../../../src/checker/index.ts';
import { HistoryBuilder } from '../../../src/history/index.ts';
import { RandomStream } from '../../../src/sim/index.ts';

type Step = [f: string, key: string, value: unknown];
type State = Record<string, unknown>;
interface Txn {
  readonly client: number;
  readonly status: 'ok' | 'fail' | 'info';
  readonly steps: Step[];
}

function apply(state: State, [f, key, value]: Step): boolean {
  if (f === 'r') return String(state[key]) === String(value);
  state[key] = f === 'w' ? value : [...(state[key] as unknown[]), value];
  return true;
}

function hasOrder(
  left: readonly Txn[],
  state: State,
  orders: (a: Txn, b: Txn) => boolean,
): boolean {
  if (left.every(({ status }) => status !== 'ok')) return true;
  return left.some((txn, at) => {
    const isEarly = left.slice(0, at).some((other) => other.status === 'ok' && orders(other, txn));
    if (txn.status === 'fail' || isEarly) return false;
    const next = { ...state };
    const fits = txn.steps.every((step) => apply(next, step) || txn.status === 'info');
    return fits && hasOrder(left.toSpliced(at, 1), next, orders);
  });
}

/** Defines the tests that compare transactions that repeat values with brute force. */
export function testRepeatedValues(histories: number): void {
  it.each([
    ['w', 0],
    ['append', []],
  ])('agrees with brute force when %s repeats its values', (write, initial) => {
    const seen = new Set<string>();
    for (let seed = 0; seed < histories; seed += 1) {
      const random = new RandomStream(String(seed), 'repeated');
      const states: State[] = [{ x: initial, y: initial }];
      const builder = new HistoryBuilder();
      const all = Array.from({ length: 5 }, (): Txn => {
        const state = { ...states.at(random.below(3) === 0 ? random.below(states.length) : -1) };
        const steps = Array.from({ length: 2 + random.below(2) }, () => {
          const key = 'xy'[random.below(2)]!;
          const step: Step =
            random.below(2) === 0 ? ['r', key, state[key]] : [write, key, random.below(3)];
          apply(state, step);
          return step;
        });
        states.push(state);
        const client = random.below(2);
        const status = (['fail', 'info'] as const)[random.below(10)] ?? 'ok';
        builder.invoke(client, 'txn', undefined, steps);
        builder.complete(client, status, steps);
        return { client, status, steps };
      });
      for (const [level, orders] of [
        ['serializable', () => false],
        ['sequential', (a: Txn, b: Txn) => a.client === b.client],
        ['strict-serializable', () => true],
      ] as const) {
        const { verdict } = checkAll(builder.build(), { only: [level], initial }).verdicts[0]!;
        expect(verdict, `${level} ${JSON.stringify(all)}`).toBe(
          hasOrder(all, states[0]!, orders) ? 'holds' : 'violated',
        );
        seen.add(verdict);
      }
    }
    expect(seen.size).toBe(2);
  });
}
