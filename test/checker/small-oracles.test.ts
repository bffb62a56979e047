// Compares each checker with brute force on a few small histories. The long tests try thousands.
import { describe, expect, it } from 'vitest';

import { NO_VALUE } from '../../src/checker/consistency/causal/memory.ts';
import { check, checkAll, ISOLATION_LEVELS } from '../../src/checker/index.ts';
import { DEFAULT_BUDGET } from '../../src/checker/linearizability/search/budget.ts';
import { compileModelTasks } from '../../src/checker/linearizability/compile/search-tasks.ts';
import { frontierSearch } from '../../src/checker/linearizability/search/frontier-search.ts';
import { proveLinearizable } from '../../src/checker/linearizability/check-linearizable.ts';
import { IncrementalChecker } from '../../src/checker/linearizability/stream/incremental-checker.ts';
import { findModel, selectVariant } from '../../src/checker/models/catalogue.ts';
import { listEventsInOrder } from '../../src/history/formats/write-jsonl.ts';
import { HistoryBuilder, type History } from '../../src/history/index.ts';
import { RandomStream } from '../../src/sim/engine/random.ts';
import { expectOfSample, listSeeds } from '../support/seeds.ts';
import { oracle } from './consistency/causal/memory-oracle.ts';
import { randomMemory } from './consistency/causal/random-memory.ts';
import { bruteForce, inClientOrder } from './oracle/brute-force.ts';
import { ORACLE_TYPES } from './oracle/data-types.ts';
import { createRole, createStep, LIVE_OBJECTS, liveHistory } from './oracle/live-objects.ts';
import { drawFrom, randomHistory } from './oracle/random-histories.ts';
import { verifyCoreOf } from './oracle/verify-core.ts';
import { verifyVerdict } from './oracle/verify-verdict.ts';
import {
  execute,
  isCausal,
  isSequential,
  isWeaklyCausal,
  type DataType,
  type Plain,
  type Step,
} from './transactions/causal-oracle.ts';
import { isolationOracle } from './transactions/isolation-oracle.ts';
import { randomTransactions } from './transactions/random-transactions.ts';
import { compareWithOracle, ORACLES } from './workloads/oracles/compare.ts';

const SEEDS = listSeeds(24);
const toVerdict = (holds: boolean) => (holds ? 'holds' : 'violated');

/** Both verdicts must occur, or the comparison proves little. */
function compareSeeds(compare: (seed: number) => boolean, seeds = SEEDS): void {
  const truths = seeds.map((seed) => {
    try {
      return compare(seed);
    } catch (error) {
      throw new Error(`seed ${seed}`, { cause: error });
    }
  });
  expectOfSample(new Set(truths).size).toBe(2);
}

function holdsIncrementally(history: History, model: string): boolean {
  const checker = new IncrementalChecker(model, history.dialect);
  for (const event of listEventsInOrder(history)) {
    const { process, f, key, input, output, status, error } = history.operation(event >> 1);
    if (event % 2 === 0) checker.invoke(process, f, key, input);
    else checker.complete(process, status, output, error);
  }
  expect(checker.undecided).toBe(false);
  return checker.violation === undefined;
}

describe('linearizability', () => {
  it.each(ORACLE_TYPES)('of $name with random results, with its certificate', (type) => {
    const object = {
      ...type,
      role: (op) => (type.role(op) === 'nothing' ? 'ignore' : type.role(op)),
      observes: ({ f, status }) =>
        ['read', 'get', 'contains', 'peek'].includes(f) || (f === 'cas' && status === 'fail'),
    };
    compareSeeds((seed) => {
      const draw = drawFrom(seed + 900_000);
      const history = randomHistory(draw, 2 + draw(6), 3, type.requests(), type.dialect, 7);
      const truth = bruteForce(history, type.initial, type.step, type.role);
      const verdict = check(history, { model: type.model, witness: true });
      expect(verdict.verdict).toBe(toVerdict(truth));
      expect(verifyVerdict(history, verdict, object).accepted).toBe(true);
      const { core } = verdict;
      if (core.length > 1)
        expect(verifyCoreOf(history, verdict, core.toSpliced(seed % core.length, 1), object)).toBe(
          false,
        );
      expect(holdsIncrementally(history, type.model)).toBe(truth);
      const model = selectVariant(findModel(type.model)!, history.columns.functions);
      expect(proveLinearizable(history, model, DEFAULT_BUDGET)).toBe(truth);
      // A small history never reaches this search by itself.
      if (!['register', 'cas-register', 'kv'].includes(type.model))
        expect(
          compileModelTasks(history, model, history.dialect).every(
            ({ task }) =>
              frontierSearch(task, DEFAULT_BUDGET, seed % 2 === 0).outcome === 'linearizable',
          ),
        ).toBe(truth);
      return truth;
    });
  });

  it.each(LIVE_OBJECTS)('and sequential consistency of $name with few wrong results', (object) => {
    const { model, initial } = object;
    const [step, role] = [createStep(object), createRole(object)];
    compareSeeds((seed) => {
      const draw = drawFrom(seed + 800_000);
      const history = liveHistory(draw, object, {
        operations: 4 + draw(4),
        clients: 2 + draw(3),
        wrongOneIn: 4,
        crashOneIn: [0, 4][draw(2)]!,
        deniedOneIn: 8,
      });
      const truth = bruteForce(history, initial, step, role);
      expect(check(history, { model }).verdict).toBe(toVerdict(truth));
      if (!truth)
        expect(check(history, { model, consistency: 'sequential' }).verdict).toBe(
          toVerdict(bruteForce(history, initial, step, role, inClientOrder)),
        );
      return truth;
    });
  });
});

const MEMORY_LEVELS = {
  sequential: 'sequential',
  'causal-memory': 'CM',
  'causal-convergence': 'CCv',
  'weak-causal': 'CC',
  pram: 'PRAM',
  'writes-follow-reads': 'writes-follow-reads',
  'monotonic-writes': 'monotonic-writes',
  'monotonic-reads': 'monotonic-reads',
  'read-your-writes': 'read-your-writes',
} as const;

it.each([true, false])('the levels of registers (unique values: %s)', (unique) => {
  compareSeeds((seed) => {
    const random = new RandomStream(String(seed), 'registers');
    const shape = { steps: 3 + random.below(3), processes: 2, keys: 1 + random.below(2) };
    const drawn = randomMemory(random, { ...shape, unique, cas: 80, optional: 0 });
    const times = Int32Array.from(drawn.process.keys());
    const memory = { ...drawn, invoke: times, complete: times };
    const builder = new HistoryBuilder();
    for (const [step, process] of memory.process.entries()) {
      const [read, write] = [memory.read[step], memory.write[step]];
      const f = read === NO_VALUE ? 'write' : write === NO_VALUE ? 'read' : 'cas';
      builder.invoke(process, f, memory.key[step], { write, cas: [read, write] }[f] ?? null);
      builder.complete(process, 'ok', f === 'read' ? read : undefined);
    }
    const { verdicts } = checkAll(builder.build(), {
      model: 'kv',
      initial: memory.initial,
      only: Object.keys(MEMORY_LEVELS),
      independently: seed % 4 > 0,
    });
    for (const { consistency, verdict } of verdicts)
      expect(verdict, consistency).toBe(toVerdict(oracle(memory, MEMORY_LEVELS[consistency])));
    return verdicts[0]!.verdict === 'holds';
  }, listSeeds(50));
});

it.each(['list-append', 'rw-register'] as const)('the isolation levels of %s', (kind) => {
  compareSeeds((seed) => {
    const random = new RandomStream(String(seed), kind);
    const shape = { transactions: 2 + random.below(4), keys: 1 + random.below(2), processes: 3 };
    const history = randomTransactions(random, kind, shape);
    const { verdicts } = checkAll(history, { only: ISOLATION_LEVELS });
    for (const { consistency, verdict } of verdicts.filter((one) => one.verdict !== 'not judged'))
      expect(verdict, consistency).toBe(
        toVerdict(isolationOracle(history, kind === 'list-append', consistency)),
      );
    return verdicts[0]!.verdict === 'holds';
  });
});

/** Each transaction sees a random subset of the earlier ones, mostly with those of its client. */
function drawViews(random: RandomStream, type: DataType, isSingle: boolean, repeats: boolean) {
  let fresh = 0;
  const drawStep = (): Step => {
    const [key, value] = [isSingle ? 0 : random.below(2), repeats ? 1 + random.below(2) : ++fresh];
    const isOther = isSingle && repeats && random.below(3) === 0;
    if (random.below(2) === 0) return isOther ? ['contains', key, [value]] : ['r', key, null];
    return [isOther ? 'remove' : type === 'list' ? 'append' : 'w', key, value];
  };
  const all: Plain[] = [];
  for (let start = 0; start < (isSingle ? 5 : 4); start += 1) {
    const next = {
      start,
      end: start,
      process: random.below(2),
      status: (['fail', 'info'] as const)[random.below(16)] ?? 'ok',
      steps: Array.from({ length: isSingle ? 1 : 1 + random.below(3) }, drawStep),
    };
    const visible = all.filter(({ process }) => random.below(process === next.process ? 5 : 2) > 0);
    all.push({ ...next, steps: execute(type, visible, next) });
  }
  return all;
}

it.each([
  { type: 'register', isSingle: false, repeats: false },
  { type: 'register', isSingle: false, repeats: true },
  { type: 'list', isSingle: false, repeats: false },
  { type: 'set', isSingle: false, repeats: false },
  { type: 'set', isSingle: true, repeats: false },
  { type: 'set', isSingle: true, repeats: true },
] as const)('causal consistency of %j', ({ type, isSingle, repeats }) => {
  compareSeeds((seed) => {
    const all = drawViews(new RandomStream(String(seed), type), type, isSingle, repeats);
    const builder = new HistoryBuilder();
    for (const { process, status, steps } of all) {
      const [f, key, value] = steps[0]!;
      const [input, output] = f === 'contains' ? value : [f === 'r' ? null : value, value];
      if (isSingle) builder.invoke(process, { r: 'read', w: 'add' }[f] ?? f, key, input);
      else builder.invoke(process, 'txn', undefined, steps);
      builder.complete(process, status, isSingle ? output : steps);
    }
    const [sequential, convergent, weak] = checkAll(builder.build(), {
      only: ['sequential', 'causal-convergence', 'weak-causal'],
      independently: true,
      model: isSingle ? 'set' : 'transactions',
    }).verdicts.map(({ verdict }) => verdict);
    const causal = isCausal(type, all);
    expect(convergent).toBe(toVerdict(causal));
    expect(weak).toBe(toVerdict(isSingle && repeats ? isWeaklyCausal(all) : causal));
    expect(sequential).toBe(toVerdict(isSequential(type, all)));
    return causal;
  });
});

it.each(ORACLES)('the workload $model', (workload) => {
  const { holds, violated, differences } = compareWithOracle(workload, 30);
  expect(differences.slice(0, 1)).toEqual([]);
  expectOfSample(Math.min(holds, violated)).toBeGreaterThan(0);
});
