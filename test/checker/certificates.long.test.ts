import { describe, expect, it } from 'vitest';
import { check } from '../../src/checker/check.ts';
import { compileRegisters } from '../../src/checker/linearizability/compile/compile-registers.ts';
import {
  compileModelTasks,
  compileRegisterTasks,
} from '../../src/checker/linearizability/compile/search-tasks.ts';
import { findModel, selectVariant } from '../../src/checker/models/catalogue.ts';
import { isRegisterModel } from '../../src/checker/models/register.ts';
import { DEFAULT_BUDGET } from '../../src/checker/linearizability/search/budget.ts';
import { depthFirstSearch } from '../../src/checker/linearizability/search/depth-first-search.ts';
import { frontierSearch } from '../../src/checker/linearizability/search/frontier-search.ts';
import type { Verdict } from '../../src/checker/verdict/verdict.ts';
import { verifiedRegister, verifyVerdict } from './oracle/verify-verdict.ts';
import { verifyCoreOf } from './oracle/verify-core.ts';
import type { History } from '../../src/history/history.ts';
import { ORACLE_TYPES } from './oracle/data-types.ts';
import type { OracleType } from './oracle/data-types.ts';
import { drawFrom, randomHistory } from './oracle/random-histories.ts';

const verified = (type: OracleType, history: History) => ({
  initial: type.initial,
  step: type.step,
  role: (op: Parameters<OracleType['role']>[0]) => {
    const role = type.role(op);
    return role === 'nothing' ? ('ignore' as const) : role;
  },
  observes: verifiedRegister(history.dialect).observes,
});

const histories = (type: OracleType, count: number): History[] =>
  Array.from({ length: count }, (_, i) => {
    const draw = drawFrom(i + 7_000_001);
    return randomHistory(
      draw,
      3 + draw(6),
      2 + draw(3),
      type.requests(),
      type.dialect,
      5 + draw(8),
    );
  });

const pure = ['read', 'get', 'contains', 'peek'];

describe.each(ORACLE_TYPES.map((type) => [type.name, type] as const))('%s', (_, type) => {
  it('every verdict has a certificate that an independent verifier accepts', () => {
    for (const history of histories(type, 150)) {
      const verdict: Verdict = check(history, { model: type.model, witness: true });
      const object = {
        ...verified(type, history),
        observes: (op: Parameters<OracleType['role']>[0]) =>
          pure.includes(op.f) || (op.f === 'cas' && op.status === 'fail'),
      };
      expect(verifyVerdict(history, verdict, object)).toMatchObject({ accepted: true });
      if (verdict.verdict === 'holds') continue;
      expect(verdict.coreIsMinimal).toBe(true);
      for (const left of verdict.core)
        if (verdict.core.length > 1)
          expect(
            verifyCoreOf(
              history,
              verdict,
              verdict.core.filter((op) => op !== left),
              object,
            ),
          ).toBe(false);
    }
  });

  it('the depth-first search and the frontier search agree', () => {
    const model = selectVariant(
      findModel(type.model)!,
      ['append'].filter(() => type.name === 'appending stores'),
    );
    for (const history of histories(type, 150)) {
      const { dialect } = history;
      const tasks = isRegisterModel(model)
        ? compileRegisterTasks(
            history,
            compileRegisters(history, model, dialect),
            new Set(Array.from({ length: history.columns.keys.length + 1 }, (__, i) => i)),
          )
        : compileModelTasks(history, model, dialect);
      for (const { task } of tasks) {
        const a = frontierSearch(task, DEFAULT_BUDGET);
        const b = depthFirstSearch(task, DEFAULT_BUDGET);
        const c = frontierSearch(task, DEFAULT_BUDGET, true);
        expect([a.outcome, c.outcome]).toEqual([b.outcome, b.outcome]);
        if (a.outcome === 'violated' && b.outcome === 'violated')
          expect(a.failedReturn).toBe(b.failedReturn);
      }
    }
  });
});
