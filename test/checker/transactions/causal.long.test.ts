import { describe, expect, it } from 'vitest';
import { checkAll } from '../../../src/checker/index.ts';
import { HistoryBuilder } from '../../../src/history/history-builder.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import {
  execute,
  isCausal,
  isSequential,
  isWeaklyCausal,
  satisfiesCausalAxiom,
  type DataType,
  type Plain,
  type Step,
} from './causal-oracle.ts';
import { expectOfSample, FIRST_SEED } from '../../support/seeds.ts';

interface Shape {
  readonly name: string;
  readonly type: DataType;
  /** Single operations instead of transactions. */
  readonly isSingle?: boolean;
  /** Values repeat, and elements are removed. */
  readonly repeats?: boolean;
}

const SHAPES: Shape[] = [
  { name: 'transactions on registers', type: 'register' },
  { name: 'transactions with repeated values', type: 'register', repeats: true },
  { name: 'transactions on lists', type: 'list' },
  { name: 'transactions on sets', type: 'set' },
  { name: 'growing sets', type: 'set', isSingle: true },
  { name: 'sets with removals', type: 'set', isSingle: true, repeats: true },
];

/** Each transaction sees a causally closed subset of the earlier ones, apart from random mistakes. */
function generate(random: RandomStream, { type, isSingle = false, repeats = false }: Shape) {
  let fresh = 0;
  const keys = isSingle && repeats ? 1 : 1 + random.below(2);
  const drawStep = (): Step => {
    const [key, value] = [random.below(keys), repeats ? 1 + random.below(2) : ++fresh];
    const isOther = isSingle && repeats && random.below(3) === 0;
    if (random.below(2) === 0) return isOther ? ['contains', key, [value]] : ['r', key, null];
    return [isOther ? 'remove' : type === 'list' ? 'append' : 'w', key, value];
  };
  const maxOverlap = random.pick([0, 0, 2]);
  const all = Array.from(
    { length: isSingle || random.below(10) === 0 ? 6 : 5 },
    (_, start): Plain => ({
      start,
      end: start + random.below(maxOverlap + 1),
      process: random.below(isSingle ? 2 : 3),
      status: (['fail', 'info', 'info'] as const)[random.below(20)] ?? 'ok',
      steps: Array.from({ length: isSingle ? 1 : 1 + random.below(3) }, drawStep),
    }),
  );
  const pasts = new Map<Plain, Plain[]>();
  for (const next of all) {
    const direct = [...pasts.keys()].filter(
      ({ process, status }) =>
        (process === next.process && status === 'ok') || random.below(3) === 0,
    );
    const past = all.filter((old) =>
      direct.some((seen) => seen === old || pasts.get(seen)!.includes(old)),
    );
    const drawView = () =>
      [
        () => direct,
        () => past.toReversed(),
        () => past.filter(() => random.below(2) === 0),
        () => all.filter(() => random.below(2) === 0),
      ][random.below(isSingle || type === 'register' ? 4 : 8)]?.() ?? past;
    const results = execute(type, drawView(), next);
    for (const at of next.steps.keys())
      next.steps[at] = (
        random.below(type === 'register' ? 3 : 8) === 0 ? execute(type, drawView(), next) : results
      )[at]!;
    if (next.status !== 'fail') pasts.set(next, past);
  }
  return all;
}

function record(all: readonly Plain[], { isSingle = false }: Shape) {
  const builder = new HistoryBuilder();
  const outputs: unknown[] = [];
  for (const { process, start, steps } of all) {
    const [f, key, value] = steps[0]!;
    const [input, output] =
      f === 'contains' ? (value as unknown[]) : [f === 'r' ? null : value, value];
    if (isSingle) builder.invoke(process, { r: 'read', w: 'add' }[f] ?? f, key, input);
    else builder.invoke(process, 'txn', undefined, steps);
    builder.detach(start);
    outputs.push(isSingle ? output : steps);
    for (const ended of all.filter(({ end }) => Math.min(end, all.length - 1) === start)) {
      builder.attach(ended.start);
      builder.complete(ended.process, ended.status, outputs[ended.start]);
    }
  }
  return builder.build();
}

/** Keeps some transactions, and of their reads only what was not written by the others. */
function restrict(all: readonly Plain[], core: readonly number[]) {
  const others = all.filter((_, index) => !core.includes(index));
  const foreign = new Set(
    others.flatMap(({ steps }) => steps.filter(([f]) => f !== 'r').map((step) => step[2])),
  );
  const restrictStep = ([f, key, value]: Step): Step[] =>
    foreign.has(value)
      ? []
      : [[f, key, Array.isArray(value) ? value.filter((element) => !foreign.has(element)) : value]];
  return core.map((index) => ({ ...all[index]!, steps: all[index]!.steps.flatMap(restrictStep) }));
}

describe('causal and sequential consistency, compared with a brute force', () => {
  it.each(SHAPES)('agrees on $name', (shape) => {
    const { name, type, isSingle = false, repeats = false } = shape;
    const histories = 500;
    const counts = { violations: 0, onlyCausal: 0, sequential: 0 };
    for (let seed = FIRST_SEED; seed < FIRST_SEED + histories; seed += 1) {
      const all = generate(new RandomStream(String(seed), name), shape);
      const label = JSON.stringify(all);
      const [sequential, convergent, weak] = (
        ['sequential', 'causal-convergence', 'weak-causal'] as const
      ).map(
        (level) =>
          checkAll(record(all, shape), {
            only: [level],
            independently: true,
            model: isSingle ? 'set' : 'transactions',
          }).verdicts[0]!,
      );
      const toVerdict = (holds: boolean) => (holds ? 'holds' : 'violated');
      const causal =
        type === 'register' && !repeats ? satisfiesCausalAxiom(all) : isCausal(type, all);
      const serial = isSequential(type, all);
      expect(convergent!.verdict, label).toBe(toVerdict(causal));
      expect(weak!.verdict, label).toBe(
        toVerdict(isSingle && repeats ? isWeaklyCausal(all) : causal),
      );
      if (isSingle || !repeats) expect(sequential!.verdict, label).toBe(toVerdict(serial));
      counts[serial ? 'sequential' : causal ? 'onlyCausal' : 'violations'] += 1;
      if (causal || repeats) continue;
      const { core, coreIsMinimal, reasons } = convergent!;
      expect(coreIsMinimal, label).toBe(true);
      // A proof by a rule is about one read, whose value may come from outside the core.
      if (reasons[0]!.kind === 'rule') continue;
      expect(isCausal(type, restrict(all, core)), label).toBe(false);
      for (const at of core.keys())
        expect(isCausal(type, restrict(all, core.toSpliced(at, 1))), label).toBe(true);
    }
    expectOfSample(counts.violations).toBeGreaterThan(histories * (repeats ? 0.18 : 0.27));
    expectOfSample(counts.sequential).toBeGreaterThan(histories / 5);
    expectOfSample(counts.onlyCausal).toBeGreaterThan(0);
  });
});
