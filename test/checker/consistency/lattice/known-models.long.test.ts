import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkAll } from '../../../../src/checker/consistency/lattice/check-all.ts';
import {
  findConsistency,
  type Consistency,
} from '../../../../src/checker/consistency/lattice/consistency.ts';
import { readHistory } from '../../../../src/history/formats/read-history.ts';
import {
  EXTERNAL_HISTORIES,
  knownVerdicts,
  NEEDS_EXTERNAL_HISTORIES,
  type KnownVerdict,
} from '../../shared-histories.ts';

/**
 * Lists the consistency models of a row of VERDICTS.tsv. Linearizability is omitted, because it has
 * its own test.
 */
function listModels(row: KnownVerdict): Consistency[] {
  const names = /^elle [a-z-]+: (.*)$/.exec(row.model)?.[1] ?? /^(CCv?|CM) \(/.exec(row.model)?.[1];
  if (names === undefined) return [];
  return names.split(' / ').map((name) => {
    const model = findConsistency(name);
    if (model === undefined) throw new Error(`unknown model in VERDICTS.tsv: ${row.model}`);
    return model;
  });
}

const rows = (EXTERNAL_HISTORIES === undefined ? [] : knownVerdicts(EXTERNAL_HISTORIES)).flatMap(
  (row) => {
    const models = listModels(row);
    return models.length === 0 ? [] : [{ ...row, models }];
  },
);
const files = new Set(rows.map(({ file }) => file));

test(
  'agrees with the verdicts of other projects on causal and transactional models',
  NEEDS_EXTERNAL_HISTORIES,
  async () => {
    const wrong: string[] = [];
    for (const file of files) {
      const { history } = await readHistory(join(EXTERNAL_HISTORIES!, file));
      const { verdicts } = checkAll(history);
      for (const { models, expected } of rows.filter((row) => row.file === file))
        for (const model of models) {
          const { verdict } = verdicts.find(({ consistency }) => consistency === model)!;
          if (verdict !== (expected === 'ok' ? 'holds' : 'violated'))
            wrong.push(`${file} ${model}: ${verdict}`);
        }
    }
    expect(wrong).toEqual([]);
    expect(rows.length).toBeGreaterThanOrEqual(31);
  },
);

test(
  'register histories from other projects pass all models exactly when they are linearizable',
  NEEDS_EXTERNAL_HISTORIES,
  async () => {
    let checked = 0;
    for (const { file, model, expected } of knownVerdicts(EXTERNAL_HISTORIES!)) {
      if (!model.startsWith('linearizable: read/write register')) continue;
      const { history } = await readHistory(join(EXTERNAL_HISTORIES!, file));
      const { verdicts } = checkAll(history);
      const violated = verdicts.filter(({ verdict }) => verdict === 'violated');
      expect(violated.length > 0, file).toBe(expected === 'violation');
      expect(
        verdicts.some(({ verdict }) => verdict === 'inconclusive'),
        file,
      ).toBe(false);
      checked += 1;
    }
    expect(checked).toBe(16);
  },
);
