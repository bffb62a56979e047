import { expect, test } from 'vitest';
import { generateReplicated } from '../../../src/bench/checker/generate-replicated.ts';
import { ClockPool, ZERO_CLOCK } from '../../../src/checker/consistency/causal/clock-pool.ts';
import { check, checkAll, type Consistency } from '../../../src/checker/index.ts';
import { parseHistory, writeJsonl, type History } from '../../../src/history/index.ts';
import { RandomStream } from '../../../src/sim/engine/random.ts';
import { scriptHistory } from '../../checker/consistency/lattice/scripted-history.ts';

const verdicts = (history: History, ...only: Consistency[]): string[] =>
  checkAll(history, { only }).verdicts.map(({ verdict }) => verdict);

const parseRows = (...rows: string[]): History =>
  parseHistory(['client,op,key,value,start,end', ...rows].join('\n')).history;

test('a timed-out write follows the earlier operations of its client, also after a round trip', () => {
  const history = parseRows(
    '1,write,x,1,10,20',
    '1,write,x,2,30,',
    '2,read,x,2,50,60',
    '2,read,x,1,70,80',
    '1,read,y,,90,100',
  );
  for (const one of [history, parseHistory(writeJsonl(history)).history]) {
    expect(one.columns.processes).toHaveLength(2);
    expect(verdicts(one, 'sequential', 'weak-causal')).toEqual(['violated', 'violated']);
  }
});

test('a timed-out write may follow the later operations of its client', () => {
  const history = scriptHistory('c1 write x 1 info', 'c1 write x 2', 'c1 read x 2', 'c1 read x 1');
  const found = checkAll(history, { independently: true }).verdicts.map(({ verdict }) => verdict);
  expect(new Set(found)).toEqual(new Set(['holds', 'not judged']));
});

test('in a causal register, a timed-out write follows what its client had read', () => {
  const history = scriptHistory(
    'c0 write x 1 info',
    'c1 read x 1',
    'c1 write x 2 info',
    'c2 read x 2',
    'c2 read x 1',
  );
  expect(check(history, { model: 'causal-register' }).verdict).toBe('violated');
});

test('linearizability settles nothing if equal timestamps hide the order of a client', () => {
  const history = parseRows(
    '1,write,y,1,1,2',
    '2,write,x,1,1,2',
    '1,read,y,1,2,3',
    '2,read,x,,2,3',
  );
  expect(verdicts(history, 'linearizable', 'sequential')).toEqual(['holds', 'violated']);
  expect(verdicts(history, 'weak-causal')).toEqual(['violated']);
});

test('linearizability does not settle convergence if a timed-out write takes effect late', () => {
  const history = scriptHistory('c0 write x 1', 'c0 write x 2 info', 'c1 read x 1', 'c1 read x 2');
  const report = checkAll(history, {
    only: ['linearizable', 'quiescent-convergence'],
    quietFrom: 2,
  });
  expect(report.verdicts).toMatchObject([{ verdict: 'holds' }, { verdict: 'violated' }]);
});

test.each([
  { store: 'linearizable', operations: 2000, level: 'sequential', by: /linearizable/ },
  { store: 'linearizable', operations: 2000, level: 'weak-causal', by: /linearizable/ },
  { store: 'sequential', operations: 2000, level: 'sequential', by: /real-time/ },
  { store: 'sequential', operations: 300, values: 5, level: 'sequential', by: /real-time/ },
  { store: 'causal', operations: 2000, level: 'weak-causal', by: /clocks/ },
] as const)(
  '$operations operations with timeouts on a $store store pass $level',
  ({ level, by, ...options }) => {
    for (const renumbers of [false, true]) {
      const events = [...generateReplicated({ ...options, renumbers, seed: 1 })];
      const { verdict, procedure } = checkAll(events, { only: [level] }).verdicts[0]!;
      expect(verdict).toBe('holds');
      expect(procedure).toMatch(by);
    }
  },
);

test.each([1, 16, 17, 300])('shared clocks with %i entries behave like arrays', (entries) => {
  const random = new RandomStream('clocks', String(entries));
  const pool = new ClockPool(entries);
  const clocks = [{ id: ZERO_CLOCK, plain: new Array<number>(entries).fill(0) }];
  for (let round = 0; round < 200; round += 1) {
    const [a, b] = [random.pick(clocks.slice(-9)), random.pick(clocks.slice(-9))];
    const greater = [...a.plain.keys()].filter((at) => a.plain[at]! > b.plain[at]!);
    const end = random.below(entries + 1);
    expect(pool.findLastGreater(a.id, b.id, end)).toBe(greater.findLast((at) => at < end) ?? -1);
    const [entry, value] = [random.below(entries), random.below(round + 1)];
    clocks.push({
      id: pool.joinAndRaise(a.id, b.id, entry, value),
      plain: a.plain.map((own, at) => Math.max(own, b.plain[at]!, at === entry ? value : 0)),
    });
  }
  for (const { id, plain } of clocks)
    expect(plain.map((_, at) => pool.get(id, at)).join()).toBe(plain.join());
});
