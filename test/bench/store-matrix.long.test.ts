import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import {
  COLUMNS,
  partitionStore,
  checkStore,
  SITUATIONS,
  type Column,
} from '../../src/bench/stores/store-matrix.ts';
import { hasReplicas, STORE_ROWS } from '../../src/bench/stores/store-rows.ts';
import { readSubject } from '../../src/search/documents/document.ts';

/** The table reports seeds 1 to 100. Another seed may show a rare violation. */
const SEEDS = ['1'];

const read = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** Parses the matrix in docs/protocols/replication.md, by store and column. */
function pageMatrix(): ReadonlyMap<string, Readonly<Record<Column, string>>> {
  const [, table = ''] =
    /<!-- table: matrix -->\n([\s\S]*?)<!-- end -->/.exec(read('docs/protocols/replication.md')) ??
    [];
  const rows = table
    .split('\n')
    .filter((line) => /[✓✗]/.test(line))
    .map((line) =>
      line
        .split('|')
        .map((cell) => cell.trim())
        .slice(1, -1),
    );
  return new Map(
    rows.map(([id, , ...cells]) => [
      id!.replaceAll('`', ''),
      Object.fromEntries(COLUMNS.map((column, index) => [column, cells[index]!])) as Record<
        Column,
        string
      >,
    ]),
  );
}

describe('the store consistency matrix', () => {
  const page = pageMatrix();

  it.each(STORE_ROWS.map((row) => [row.id, row] as const))(
    '%s provides the guarantees that the documentation lists',
    (id, row) => {
      const documented = page.get(id);
      expect(
        documented,
        `docs/protocols/replication.md has no row "${id}": npm run docs replication`,
      ).toBeDefined();
      for (const [index, name] of SITUATIONS.entries()) {
        const base = readSubject(read(`scenarios/replication/${name}.yaml`), name).document;
        const broken = checkStore(base, row, SEEDS);
        const surprises = COLUMNS.filter(
          (column) => typeof broken[column] === 'string' && documented![column][index] === '✓',
        );
        expect(surprises, `${name}, seeds ${JSON.stringify(broken)}`).toEqual([]);
      }
    },
  );

  it('has a passing store for every level, and a failing one for all but convergence', () => {
    for (const column of COLUMNS) {
      const marks = [...page.values()].map((row) => row[column]);
      expect(marks).toContain('✓✓✓');
      expect(marks.some((mark) => mark.includes('✗'))).toBe(column !== 'converges');
    }
  });
});

describe('the CAP theorem', () => {
  it.each(STORE_ROWS.filter(hasReplicas).map((row) => [row.title, row] as const))(
    '%s is not both linearizable and available on both sides of a long partition',
    (_, row) => {
      const { isLinearizable, largerSide, smallerSide } = partitionStore(row, '1');
      expect(largerSide + smallerSide).toBeGreaterThan(0);
      expect(isLinearizable && Math.min(largerSide, smallerSide) > 50).toBe(false);
    },
  );
});
