import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import type { CheckOptions } from '../../src/checker/check-options.ts';
import { readHistory } from '../../src/history/formats/read-history.ts';
import { EXTERNAL_HISTORIES, knownVerdicts, NEEDS_EXTERNAL_HISTORIES } from './shared-histories.ts';
import type { KnownVerdict } from './shared-histories.ts';

/** Translates the model description in a row of VERDICTS.tsv to checker options. */
function optionsFor(model: string): CheckOptions {
  if (model.includes('multi-register')) return { model: 'multi-register', initial: 0 };
  if (model.includes('cas-register (initial 0)')) return { model: 'cas-register', initial: 0 };
  if (model.includes('comparison failed'))
    return { model: 'cas-register', casFail: 'compare-failed' };
  if (model.includes('cas-register')) return { model: 'cas-register' };
  if (model.includes('put/append/get')) return { model: 'kv' };
  return { model: 'register' };
}

async function checkFile(folder: string, known: KnownVerdict): Promise<string> {
  const { history } = await readHistory(join(folder, known.file));
  return check(history, optionsFor(known.model)).verdict;
}

const expected = { ok: 'holds', violation: 'violated' };
const isLinearizability = (row: KnownVerdict): boolean => row.model.startsWith('linearizable');

describe('recorded histories get their known verdicts', () => {
  const rows =
    EXTERNAL_HISTORIES === undefined
      ? []
      : knownVerdicts(EXTERNAL_HISTORIES).filter(isLinearizability);
  it(
    'agrees with the linearizability verdicts of other projects',
    NEEDS_EXTERNAL_HISTORIES,
    async () => {
      const wrong: string[] = [];
      for (const row of rows) {
        const verdict = await checkFile(EXTERNAL_HISTORIES!, row);
        if (verdict !== expected[row.expected]) wrong.push(`${row.file}: ${verdict}`);
      }
      expect(wrong).toEqual([]);
      expect(rows.length).toBeGreaterThan(150);
    },
  );
});
