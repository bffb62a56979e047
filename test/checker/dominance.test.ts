import { describe, expect, it } from 'vitest';
import { ConfigTable } from '../../src/checker/linearizability/search/config-table.ts';
import { CrashTable } from '../../src/checker/linearizability/search/crash-table.ts';
import { keepUndominated } from '../../src/checker/linearizability/search/dominance.ts';

/** Counts the undominated configurations. Each is [state, crash vector, used bits, spared bits]. */
function countUndominated(configs: readonly number[][], crash = new CrashTable()): number {
  const from = new ConfigTable(4);
  for (const config of configs) from.add(Int32Array.from(config), 0);
  const to = new ConfigTable(4);
  keepUndominated(from, to, 1, crash);
  return to.count;
}

describe('one configuration dominates another', () => {
  it('when an operation is spared in it and used or free in the other', () => {
    expect(
      countUndominated([
        [1, 0, 0b0, 0b1],
        [1, 0, 0b1, 0b0],
      ]),
    ).toBe(1);
    expect(
      countUndominated([
        [1, 0, 0b0, 0b1],
        [1, 0, 0b0, 0b0],
      ]),
    ).toBe(1);
  });

  it('but not when an operation is used in one and free in the other', () => {
    expect(
      countUndominated([
        [1, 0, 0b001, 0b110],
        [1, 0, 0b000, 0b000],
      ]),
    ).toBe(2);
    expect(
      countUndominated([
        [1, 0, 0b000, 0b110],
        [1, 0, 0b001, 0b000],
      ]),
    ).toBe(2);
  });

  it('but not when their states differ', () => {
    expect(
      countUndominated([
        [1, 0, 0, 0b1],
        [2, 0, 0, 0b0],
      ]),
    ).toBe(2);
  });

  it('only if it has used no more crashed operations of any kind', () => {
    const crash = new CrashTable();
    const one = crash.plus(0, 0);
    const other = crash.plus(0, 1);
    expect(
      countUndominated(
        [
          [1, one, 0, 0],
          [1, 0, 0, 0],
        ],
        crash,
      ),
    ).toBe(1);
    expect(
      countUndominated(
        [
          [1, one, 0, 0],
          [1, other, 0, 0],
        ],
        crash,
      ),
    ).toBe(2);
    expect(
      countUndominated(
        [
          [1, one, 0, 0b11],
          [1, 0, 0, 0],
        ],
        crash,
      ),
    ).toBe(2);
    expect(
      countUndominated(
        [
          [1, crash.plus(one, 1), 0, 0],
          [1, other, 0, 0],
        ],
        crash,
      ),
    ).toBe(1);
  });
});
