import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type * as CheckModule from '../../../src/checker/check.ts';
import type * as FrontierModule from '../../../src/checker/linearizability/search/frontier-search.ts';
import type * as TasksModule from '../../../src/checker/linearizability/compile/search-tasks.ts';
import type * as RegistersModule from '../../../src/checker/linearizability/compile/compile-registers.ts';
import type * as CatalogueModule from '../../../src/checker/models/catalogue.ts';
import type * as RegisterModelModule from '../../../src/checker/models/register.ts';
import { bruteForce } from '../oracle/brute-force.ts';
import { ORACLE_TYPES } from '../oracle/data-types.ts';
import type { OracleType } from '../oracle/data-types.ts';
import { drawFrom, randomHistory } from '../oracle/random-histories.ts';
import type { History } from '../../../src/history/history.ts';
import { selectSlice } from '../../support/seeds.ts';
import { MUTANTS } from './mutants.ts';

const source = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..', 'src');
const MAX_HISTORIES = 12_000;

interface Checkers {
  readonly check: typeof CheckModule.check;
  /** Whether the frontier search finds every object linearizable. */
  readonly frontier: (history: History, type: OracleType) => boolean;
}

function compile(text: string): string {
  return ts.transpileModule(text, {
    compilerOptions: {
      target: ts.ScriptTarget.ES2023,
      module: ts.ModuleKind.ESNext,
      rewriteRelativeImportExtensions: true,
      verbatimModuleSyntax: true,
    },
  }).outputText;
}

describe('the oracle tests detect a mutation of each checker rule', () => {
  let root: string;
  const files = new Map<string, string>();
  /** The brute-force verdicts by seed: every mutant gets the same histories. */
  const truths: boolean[] = [];
  let copies = 0;

  beforeAll(() => {
    root = mkdtempSync(join(tmpdir(), 'mutants-'));
    writeFileSync(join(root, 'package.json'), '{"type":"module"}');
    symlinkSync(join(source, '../node_modules'), join(root, 'node_modules'));
    for (const layer of ['util', 'history', 'checker'])
      for (const name of readdirSync(join(source, layer), { recursive: true }).map(String)) {
        const file = `${layer}/${name}`;
        if (name.endsWith('.ts'))
          files.set(file, compile(readFileSync(join(source, file), 'utf8')));
      }
  });
  afterAll(() => {
    rmSync(root, { recursive: true });
  });

  async function loadCheckers(file?: string, text?: string): Promise<Checkers> {
    const folder = join(root, String(copies++));
    for (const [name, compiled] of files) {
      const target = join(folder, name.replace(/\.ts$/, '.js'));
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, name === file ? compile(text!) : compiled);
    }
    const load = async <T>(name: string): Promise<T> =>
      (await import(/* @vite-ignore */ pathToFileURL(join(folder, 'checker', name)).href)) as T;
    const { check } = await load<typeof CheckModule>('check.js');
    const { frontierSearch } = await load<typeof FrontierModule>(
      'linearizability/search/frontier-search.js',
    );
    const { compileModelTasks: modelTasks, compileRegisterTasks: registerTasks } = await load<
      typeof TasksModule
    >('linearizability/compile/search-tasks.js');
    const { compileRegisters } = await load<typeof RegistersModule>(
      'linearizability/compile/compile-registers.js',
    );
    const { findModel: modelNamed, selectVariant: variantFor } =
      await load<typeof CatalogueModule>('models/catalogue.js');
    const { isRegisterModel } = await load<typeof RegisterModelModule>('models/register.js');
    const frontier = (history: History, type: OracleType): boolean => {
      const model = variantFor(modelNamed(type.model)!, history.columns.functions);
      const objects = history.columns.keys.map((_, i) => i + 1);
      const tasks = isRegisterModel(model)
        ? registerTasks(
            history,
            compileRegisters(history, model, history.dialect),
            new Set([0, ...objects]),
          )
        : modelTasks(history, model, history.dialect);
      const budget = { configurations: 100_000, bytes: 1 << 28 };
      return tasks.every(({ task }) => frontierSearch(task, budget).outcome === 'linearizable');
    };
    return { check, frontier };
  }

  /**
   * Returns the number of histories checked until a verdict was wrong or a checker threw, or
   * undefined if none did.
   */
  function countUntilDetected(checkers: Checkers, maxHistories: number): number | undefined {
    for (let seed = 1; seed <= maxHistories; seed++) {
      const type = ORACLE_TYPES[seed % ORACLE_TYPES.length]!;
      const draw = drawFrom(seed + 90_000);
      const history = randomHistory(
        draw,
        4 + draw(4),
        3 + draw(2),
        type.requests(),
        type.dialect,
        4 + draw(5),
      );
      const truth = (truths[seed] ??= bruteForce(history, type.initial, type.step, type.role));
      try {
        if ((checkers.check(history, { model: type.model }).verdict === 'holds') !== truth)
          return seed;
        if (checkers.frontier(history, type) !== truth) return seed;
      } catch {
        return seed;
      }
    }
    return undefined;
  }

  it('the unmutated checker is correct on the same histories', async () => {
    expect(countUntilDetected(await loadCheckers(), 3_000)).toBeUndefined();
  });

  it('the source contains every text to mutate', () => {
    for (const { rule, file, from } of MUTANTS)
      expect(readFileSync(join(source, file), 'utf8'), rule).toContain(from);
  });

  it.each(selectSlice(MUTANTS, 3).map((mutant) => [mutant.rule, mutant] as const))(
    '%s',
    async (_, mutant) => {
      const text = readFileSync(join(source, mutant.file), 'utf8');
      const checkers = await loadCheckers(
        mutant.file,
        text.replaceAll(mutant.from, () => mutant.to),
      );
      expect(countUntilDetected(checkers, MAX_HISTORIES)).toBeDefined();
    },
  );
});
