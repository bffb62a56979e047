import { describe, expect, it } from 'vitest';
import { compileModelTasks } from '../../../src/checker/linearizability/compile/search-tasks.ts';
import { CoreBudget } from '../../../src/checker/explain/core-budget.ts';
import { findLateCore } from '../../../src/checker/explain/late-core.ts';
import { findModel } from '../../../src/checker/models/catalogue.ts';
import { DEFAULT_BUDGET } from '../../../src/checker/linearizability/search/budget.ts';
import { frontierSearch } from '../../../src/checker/linearizability/search/frontier-search.ts';
import { ORACLE_TYPES } from '../oracle/data-types.ts';
import { drawFrom, randomHistory } from '../oracle/random-histories.ts';
import { testLateCores } from './verify-late-cores.ts';

testLateCores(25);

describe('the search for a counterexample after a cut', () => {
  it('gives up when the budget runs out before the cut', () => {
    const draw = drawFrom(3);
    const type = ORACLE_TYPES.find(({ name }) => name === 'counters')!;
    for (;;) {
      const history = randomHistory(draw, 8, 2, type.requests(), type.dialect, 1_000);
      const [object] = compileModelTasks(history, findModel(type.model)!, history.dialect);
      const searched = frontierSearch(object!.task, DEFAULT_BUDGET);
      if (searched.outcome !== 'violated' || searched.failedReturn < 4) continue;
      const budget = new CoreBudget(2);
      const window = { quiescentWithin: -1, busy: 1 };
      expect(findLateCore(object!.task, searched.failedOperation, budget, window)).toBeUndefined();
      expect(budget.left).toBe(0);
      break;
    }
  });
});
