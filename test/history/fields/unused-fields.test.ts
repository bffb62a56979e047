import { describe, expect, it } from 'vitest';

import { check, checkAll, type Verdict } from '../../../src/checker/index.ts';
import { parseHistory, type FieldMapping, type HistoryEvent } from '../../../src/history/index.ts';
import { historyMatchers } from '../../../src/api/matchers/history-matchers.ts';
import { matchMessage } from '../../message.ts';

type Fields = Readonly<Record<string, unknown>>;

/** One successful operation, with further fields in its request and its response. */
type Step = readonly [
  client: number,
  f: string,
  value: unknown,
  request?: Fields,
  response?: Fields,
];

const toEvents = (steps: readonly Step[]): Fields[] =>
  steps.flatMap(([process, f, value, request, response]) => [
    { process, type: 'invoke', f, value: f === 'read' ? null : value, ...request },
    { process, type: 'ok', f, value, ...request, ...response },
  ]);

const toRows = (steps: readonly Step[]): Fields[] =>
  steps.map(([client, op, value, request, response], n) => ({
    ...{ client, op, value, start: 2 * n, end: 2 * n + 1 },
    ...request,
    ...response,
  }));

const toLines = (records: readonly Fields[]): string =>
  records.map((record) => JSON.stringify(record)).join('\n');

const formatEdn = (value: unknown): string => (value === null ? 'nil' : JSON.stringify(value));
const formatMap = (record: Fields): string =>
  `{${Object.entries(record)
    .map(([name, value]) => `:${name} ${formatEdn(value)}`)
    .join(', ')}}`;

function toTable(steps: readonly Step[], separator: string): string {
  const rows = toRows(steps);
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  return [names, ...rows.map((row) => names.map((name) => row[name]))]
    .map((cells) => cells.join(separator))
    .join('\n');
}

const WRITERS: Readonly<Record<string, (steps: readonly Step[]) => string>> = {
  'JSON Lines': (steps) => toLines(toEvents(steps)),
  'a JSON array': (steps) => JSON.stringify(toEvents(steps), null, 2),
  EDN: (steps) => toEvents(steps).map(formatMap).join('\n'),
  'Jepsen text': (steps) =>
    toEvents(steps)
      .map(({ process, type, f, value, ...rest }) =>
        [process, `:${String(type)}`, `:${String(f)}`, formatEdn(value), formatMap(rest)].join(
          '\t',
        ),
      )
      .join('\n'),
  'JSON rows': (steps) => toLines(toRows(steps)),
  CSV: (steps) => toTable(steps, ','),
  TSV: (steps) => toTable(steps, '\t'),
  Porcupine: (steps) =>
    toLines(
      steps.map(([ClientId, f, value, request, response], n) => ({
        ClientId,
        Input: { f, ...(f !== 'read' && { value }), ...request },
        Output: { status: 'ok', ...(f === 'read' && { value }), ...response },
        Call: 2 * n,
        Return: 2 * n + 1,
      })),
    ),
};

type Check = (steps: readonly Step[], fields?: FieldMapping) => Verdict;

const ENTRANCES: readonly (readonly [string, Check])[] = [
  ...Object.entries(WRITERS).map(([name, write]): [string, Check] => [
    name,
    (steps, fields) => check(parseHistory(write(steps), { fields }).history, { nilRead: 'value' }),
  ]),
  [
    'an array of events',
    (steps, fields) => check(toEvents(steps) as unknown as HistoryEvent[], { fields }),
  ],
];

/** Enough for the JSON Lines scanner to take over. */
const repeat = (step: Step): Step[] => Array.from({ length: 5 }, () => step);

const WRONG_KEY: readonly Step[] = [
  ...repeat([0, 'write', 1, { register: 'x' }]),
  [0, 'write', 2, { register: 'y' }],
  [1, 'read', 2, { register: 'x' }],
];

describe.each(ENTRANCES)('in %s', (_, run) => {
  it('a harmless field passes and is named, until it is declared irrelevant', () => {
    const steps: Step[] = [
      ...[1, 2, 3, 4, 5].map((id): Step => [0, 'write', 1, { trace_id: `t${id}`, id }]),
      [1, 'read', 1, { trace_id: 'b', id: 6 }],
    ];
    const { verdict, evidence } = run(steps);
    expect(verdict).toBe('holds');
    expect(evidence![0]).toContain('"trace_id"');
    expect(run(steps, { traceId: 'ignore', id: 'ignore' }).evidence!.join()).not.toContain(
      '--field',
    );
  });

  it('a key prevents a verdict, and is used once it is mapped', () => {
    expect(run(WRONG_KEY).readings![1]!.options).toEqual(['--field register=key']);
    expect(run(WRONG_KEY, { register: 'key' }).verdict).toBe('violated');
    expect(run(WRONG_KEY, { register: 'ignore' }).verdict).toBe('holds');
  });

  it('two fields form one key', () => {
    const steps: Step[] = [
      [0, 'write', 1, { table: 'a', key: 'x' }],
      [0, 'write', 2, { table: 'b', key: 'x' }],
      [1, 'read', 1, { table: 'a', key: 'x' }],
    ];
    expect(run(steps).readings![1]!.options).toEqual(['--field table=key']);
    expect(run(steps, { table: 'key' }).verdict).toBe('holds');
  });

  it('a result prevents a pass, and is checked once it is mapped', () => {
    const add = (second: number): Step[] => [
      [0, 'add', 1, {}, { observed: 1 }],
      [1, 'add', 1, {}, { observed: second }],
      [1, 'add', 1],
      [1, 'read', 3],
    ];
    const { verdict, summary } = run(add(1));
    expect(verdict).toBe('inconclusive');
    expect(summary).toContain('--field observed=output');
    expect(run(add(1), { observed: 'output' }).verdict).toBe('violated');
    expect(run(add(2), { observed: 'output' }).verdict).toBe('holds');
  });

  it('an outcome prevents a verdict, and is checked once it is mapped', () => {
    const write = (applied: boolean): Step[] => [
      ...repeat([0, 'write', 1, {}, { applied: true }]),
      [0, 'write', 2, {}, { applied }],
      [1, 'read', 2],
    ];
    expect(run(write(true)).verdict).toBe('inconclusive');
    expect(run(write(true), { applied: 'status' }).verdict).toBe('holds');
    expect(run(write(false)).readings![1]!.options).toEqual(['--field applied=status']);
    expect(run(write(false), { applied: 'status' }).verdict).toBe('violated');
  });

  it('a fencing token prevents a pass unless it increases, and is checked once it is mapped', () => {
    const steps = (second: number): Step[] => [
      [0, 'acquire', null, {}, { grant: 7 }],
      [0, 'release', null],
      [1, 'acquire', null, {}, { grant: second }],
    ];
    for (const second of [6, 7]) {
      expect(run(steps(second)).readings![1]!.options).toEqual(['--field grant=output']);
      expect(run(steps(second), { grant: 'output' }).verdict).toBe('violated');
    }
    expect(run(steps(8)).verdict).toBe('holds');
  });

  it('a condition prevents a pass, but not a violation', () => {
    const steps = (read: number): Step[] => [
      [0, 'write', 1, { if_match: 4 }],
      [1, 'read', read],
    ];
    expect(run(steps(1)).verdict).toBe('inconclusive');
    expect(run(steps(2)).verdict).toBe('violated');
    expect(run(steps(1), { if_match: 'ignore' }).verdict).toBe('holds');
  });

  it('a mapping without a field is an error', () => {
    expect(() => run([[0, 'write', 1]], { regster: 'key' })).toThrow('--field regster=key');
  });

  it('writes of the initial value test nothing', () => {
    const steps: Step[] = [
      [0, 'write', null],
      [1, 'read', null],
    ];
    expect(run(steps).vacuousCause).toBe('values-unchanged');
  });
});

it('reads the usual names in events', () => {
  const text = toLines([
    { client: 0, type: 'invoke', op: 'write', input: 1 },
    { client: 0, type: 'ok', op: 'write' },
    { client: 1, type: 'invoke', op: 'read' },
    { client: 1, type: 'ok', op: 'read', value: null, result: 1 },
  ]);
  const { history, notes } = parseHistory(text);
  expect(history.operations()).toMatchObject([{ input: 1 }, { process: 1, output: 1 }]);
  expect(notes).toEqual([]);
});

it('finds a CSV header through the mapping', () => {
  const fields = { who: 'client', verb: 'op', t0: 'start', t1: 'end', data: 'value' } as const;
  const { history } = parseHistory('Who,Verb,Data,t0,t1\n1,write,5,0,1\n2,read,,2,3', { fields });
  expect(check(history).verdict).toBe('violated');
});

it.each([
  '{"initial": 5, "events": [{"process":0,"type":"invoke","f":"read"}], "seed": 1}',
  '{:initial 5, :history [{:process 0 :type :invoke :f :read}], :seed 1}',
])('names the fields around the events in %s', (text) => {
  expect(parseHistory(text).notes).toEqual([matchMessage('"initial", "seed"')]);
});

it('takes the mapping in checkAll() and in the matchers', () => {
  const events = toEvents(WRONG_KEY) as unknown as HistoryEvent[];
  const fields = { register: 'key' } as const;
  expect(checkAll(events, { fields, only: ['linearizable'] }).verdicts[0]!.verdict).toBe(
    'violated',
  );
  expect(historyMatchers.toBeLinearizable(events, { fields }).pass).toBe(false);
  expect(() => historyMatchers.toBeLinearizable(events)).toThrow(matchMessage('register=key'));
});

it('rejects a mapping that it cannot apply', () => {
  const text = toLines(toEvents([[0, 'write', 1, { a: 1, b: 2 }]]));
  const { history } = parseHistory(text);
  expect(() => check(history, { fields: { a: 'key' } })).toThrow(matchMessage('readHistory()'));
  expect(() => parseHistory(text, { fields: { key: 'a' as 'key' } })).toThrow(
    matchMessage('"key"', '"a"'),
  );
  expect(() => parseHistory(text, { fields: { a: 'input', b: 'input' } })).toThrow(
    matchMessage('line 1', '"a"', '"b"'),
  );
});

it("does not pass etcd's revision conditions", () => {
  const put = (Value: string, Conditions: unknown, Call: number): Fields => {
    const OperationsOnSuccess = [{ Type: 'put-operation', Put: { Key: 'k', Value: { Value } } }];
    const Input = { Type: 'txn', Txn: { Conditions, OperationsOnSuccess } };
    return { ClientId: Call, Input, Call, Output: { Txn: { Results: [{}] } }, Return: Call + 1 };
  };
  const condition = [{ Key: 'k', ExpectedRevision: 2 }];
  const text = toLines([put('a', null, 0), put('b', condition, 2), put('c', condition, 4)]);
  expect(check(parseHistory(text).history)).toMatchObject({
    verdict: 'inconclusive',
    summary: matchMessage('"Conditions"', 'line 2'),
  });
  const { history } = parseHistory(text, { fields: { Conditions: 'ignore' } });
  expect(check(history).verdict).toBe('holds');
});

it('does not pass a lock that is released under another name', () => {
  const run = (releaser: string, fields?: FieldMapping): Verdict => {
    const rows = ['1,acquire,l,alice,1,2', `1,release,l,${releaser},3,4`, '2,acquire,l,carol,5,6'];
    return check(
      parseHistory(['client,op,key,value,start,end', ...rows].join('\n'), { fields }).history,
    );
  };
  expect(run('alice').verdict).toBe('holds');
  expect(run('alice').evidence).toEqual(matchMessage('"alice"', 'value=client'));
  expect(run('bob').verdict).toBe('inconclusive');
  expect(run('bob', { value: 'client' }).verdict).toBe('violated');
});
