import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import {
  compileDocument,
  readSubject,
  type ScenarioDocument,
} from '../../src/search/documents/document.ts';
import { omit } from '../../src/util/objects.ts';
import { writeScenario } from '../../src/search/documents/write-scenario.ts';
import { listViolationsByPriority } from '../../src/search/campaign/signature.ts';
import { shrink } from '../../src/search/shrink/shrink.ts';
import {
  listWeakestViolations,
  checkStore,
  getColumnProperty,
  SITUATIONS,
} from '../../src/bench/stores/store-matrix.ts';
import { STORE_ROWS } from '../../src/bench/stores/store-rows.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { runScenario } from '../../src/scenario/runner/run.ts';
import type { RunResult } from '../../src/scenario/run/run-result.ts';

const SEEDS = Array.from({ length: 100 }, (_, i) => String(i + 1));
const MAX_SHRINK_MS = 10_000;

/**
 * Finds, shrinks and writes a failing scenario for each level that a store violates. This is slow.
 */
export function writeStoreScenarios(root: string, only: RegExp): void {
  const folder = join(root, 'scenarios', 'stores');
  mkdirSync(folder, { recursive: true });
  for (const row of STORE_ROWS.filter(({ id }) => only.test(id))) {
    const written = new Set<string>();
    for (const situation of SITUATIONS) {
      const file = join(root, 'scenarios', 'replication', `${situation}.yaml`);
      const base = readSubject(readFileSync(file, 'utf8'), file).document;
      for (const [column, seed] of listWeakestViolations(checkStore(base, row, SEEDS))) {
        const name = `${row.id}-${column.replaceAll(' ', '-')}`;
        if (written.has(column)) continue;
        written.add(column);
        const level = getColumnProperty(
          column,
          (row.set['protocol'] as string | undefined) ?? 'replication',
        )!;
        const document: ScenarioDocument = {
          ...base,
          ...row.set,
          name,
          // Some protocols also guarantee linearizability, which is then violated too.
          properties: { linearizable: 'violated', [level]: 'violated' },
        };
        const path = join(folder, `${name}.yaml`);
        rmSync(path, { force: true });
        try {
          const subject = { document, file: `${name}.yaml`, protocols: PROTOCOLS };
          const first = runScenario(compileDocument(subject), { seed });
          const failure = listViolationsByPriority(first).find(
            ({ property }) => property === level,
          )!;
          const shrunk = shrink({
            subject,
            seed,
            signature: failure.signature,
            explain: false,
            // The title names the store, so the scenario must still run that store.
            keepSystem: true,
            limits: { maxMs: MAX_SHRINK_MS },
          });
          const small: ScenarioDocument = {
            ...withExpectedViolations(
              omit(shrunk.document, 'claim', 'source', 'tags', 'require'),
              shrunk.result,
            ),
            name,
            title: `Minimal violation of ${level}: ${row.title}`,
          };
          writeFileSync(
            path,
            `# yaml-language-server: $schema=../scenario.schema.json\n${writeScenario(small)}`,
          );
          process.stderr.write(
            `${name}: ${shrunk.after.operations} operations, ${shrunk.after.faults} faults\n`,
          );
        } catch (error) {
          process.stderr.write(`${name}: ${(error as Error).message.split('\n')[0]!}\n`);
        }
      }
    }
  }
}

/**
 * Declares every violated property as expected, because violating a level also violates the
 * stronger ones.
 */
function withExpectedViolations(
  document: Omit<ScenarioDocument, 'claim' | 'source' | 'tags' | 'require'>,
  { properties }: RunResult,
): ScenarioDocument {
  const broken = properties.filter(({ verdict }) => verdict === 'violated');
  return {
    ...document,
    properties: Object.fromEntries(broken.map(({ name }) => [name, 'violated' as const])),
  };
}
