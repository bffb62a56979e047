import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

import type { ScenarioDocument } from '../../src/search/documents/document.ts';
import { COLUMNS, measureStore, SITUATIONS } from '../../src/bench/stores/store-matrix.ts';
import { STORE_ROWS } from '../../src/bench/stores/store-rows.ts';
import { marks } from '../../src/bench/text/store-matrix-text.ts';
import { markdown } from './table.ts';

const RUNS = 100;

export function replicationTables(root: string): Readonly<Record<string, string>> {
  const seeds = Array.from({ length: RUNS }, (_, at) => String(at + 1));
  const bases = SITUATIONS.map(
    (name) =>
      parse(
        readFileSync(join(root, 'scenarios', 'replication', `${name}.yaml`), 'utf8'),
      ) as ScenarioDocument,
  );
  const matrix: string[][] = [
    ['store', 'description', ...COLUMNS, 'availability in a partition', 'read, write latency'],
  ];
  for (const row of STORE_ROWS) {
    const { broken, divided, cost } = measureStore(bases, row, seeds);
    matrix.push([
      `\`${row.id}\``,
      row.title,
      ...COLUMNS.map((column) => marks(broken, column)),
      divided === null
        ? '-'
        : [divided.largerSide, divided.smallerSide]
            .map((share) => `${Math.round(share)} %`)
            .join(', '),
      cost === null
        ? '-'
        : [cost.readUs, cost.writeUs].map((us) => `${Math.round(us / 1_000)} ms`).join(', '),
    ]);
    process.stderr.write(`${row.id}\n`);
  }
  return { matrix: markdown(matrix) };
}
