import { describe, expect, it } from 'vitest';

import { historyMatchers } from '../../../src/api/matchers/history-matchers.ts';
import { check, checkAll, type CheckOptions, type Verdict } from '../../../src/checker/index.ts';
import { parseHistory, type HistoryEvent } from '../../../src/history/index.ts';
import { RandomStream } from '../../../src/sim/index.ts';

type Fields = Readonly<Record<string, unknown>>;
type Step = readonly [client: number, op: string, value: unknown, more?: Fields];
type ReadOptions = Parameters<typeof parseHistory>[1];

const toLines = (records: readonly Fields[]): string =>
  records.map((record) => JSON.stringify(record)).join('\n');

const toRows = (steps: readonly Step[]): Fields[] =>
  steps.map(([client, op, value, more], n) => ({
    client,
    op,
    value,
    start: 10 * n,
    end: 10 * n + 5,
    ...more,
  }));

const toEvents = (steps: readonly Step[]): Fields[] =>
  steps.flatMap(([process, f, value, more]) => [
    { process, type: 'invoke', f, value: f === 'read' ? null : value, ...more },
    { process, type: 'ok', f, value, ...more },
  ]);

const checkText = (text: string, read?: ReadOptions, options?: CheckOptions): Verdict =>
  check(parseHistory(text, read).history, options);

const checkRows = (steps: readonly Step[], read?: ReadOptions, options?: CheckOptions): Verdict =>
  checkText(toLines(toRows(steps)), read, options);

/** The verdict, or that of each reading. */
const summarize = ({
  verdict,
  vacuous,
  readings,
}: Pick<Verdict, 'vacuous' | 'readings'> & { verdict: string }): unknown =>
  readings === undefined
    ? vacuous === undefined
      ? verdict
      : 'vacuous'
    : Object.fromEntries(readings.map((one) => [one.options.join(' '), one.verdict]));

const ENTRANCES: Readonly<Record<string, (steps: readonly Step[], read?: ReadOptions) => unknown>> =
  {
    rows: (steps, read) => summarize(checkRows(steps, read)),
    'rows in reverse': (steps, read) =>
      summarize(checkText(toLines(toRows(steps).toReversed()), read)),
    'JSON Lines': (steps, read) => summarize(checkText(toLines(toEvents(steps)), read)),
    'an array of events': (steps, read) =>
      summarize(check(toEvents(steps) as unknown as HistoryEvent[], read)),
    checkAll: (steps, read) =>
      summarize(
        checkAll(toEvents(steps) as unknown as HistoryEvent[], { ...read, only: ['linearizable'] })
          .verdicts[0]!,
      ),
  };

const [apple, pear] = [{ product: 'apple' }, { product: 'pear' }];
const TWO_KEYS: readonly Step[] = [
  [1, 'write', 1, apple],
  [1, 'write', 2, pear],
  [2, 'read', 1, apple],
];

/** A write that the field marks as refused, and a read that returns `read`. */
const refuse = (fine: Fields, refused: Fields, read: number): Step[] => [
  [1, 'write', 1, fine],
  [1, 'write', 2, refused],
  [2, 'read', read, fine],
];

describe.each(Object.entries(ENTRANCES))('through %s', (_, run) => {
  it('an unused key does not cause an alarm', () => {
    expect(run(TWO_KEYS)).toEqual({
      '--field product=ignore': 'violated',
      '--field product=key': 'holds',
    });
    expect(run(TWO_KEYS, { fields: { product: 'key' } })).toBe('holds');
    expect(run(TWO_KEYS, { fields: { product: 'ignore' } })).toBe('violated');
  });

  it('an unused key, also a nested one, does not hide a stale read', () => {
    const steps = (a: Fields, b: Fields): Step[] => [
      [1, 'write', 1, a],
      [1, 'write', 2, a],
      [1, 'write', 1, b],
      [2, 'read', 1, a],
    ];
    expect(run(steps(apple, pear))).toEqual({
      '--field product=ignore': 'holds',
      '--field product=key': 'violated',
    });
    const nested = steps({ req: { Cart: apple } }, { req: { Cart: pear } });
    expect(run(nested)).toHaveProperty(['--field req.Cart.product=key'], 'violated');
    expect(run(nested, { fields: { 'req.Cart.product': 'key' } })).toBe('violated');
    expect(run(nested, { fields: { req: 'ignore' } })).toBe('holds');
  });

  it('a delete with 404 has seen that its key is missing', () => {
    const steps = (first: string, last: number | null): Step[] => [
      [1, 'put', 1, { key: 'x', code: 201 }],
      [1, 'delete', undefined, { key: first, code: 204 }],
      [2, 'delete', undefined, { key: 'x', code: 404 }],
      [2, 'read', last, { key: 'x', code: last === null ? 404 : 200 }],
    ];
    const read = { fields: { code: 'status' } } as const;
    expect(run(steps('x', null), read)).toBe('holds');
    expect(run(steps('y', 1), read)).toBe('violated');
    expect(run(steps('x', null))).not.toBe('violated');
    expect(run(steps('y', 1))).not.toBe('holds');
  });

  it('a cas with 412 has seen another value', () => {
    const steps = (expected: number, code: number): Step[] => [
      [1, 'write', 1, { code: 200 }],
      [2, 'cas', [expected, 2], { code }],
      [2, 'read', 1, { code: 200 }],
    ];
    const read = { fields: { code: 'status' } } as const;
    expect(run(steps(1, 412), read)).toBe('violated');
    expect(run(steps(3, 412), read)).toBe('holds');
    expect(run(steps(1, 429), read)).toBe('holds');
  });

  it('a field that only updates have may be a condition', () => {
    const steps: Step[] = [
      [1, 'write', 'a', { since: 7 }],
      [2, 'write', 'b', { since: 7 }],
      [2, 'read', 'b'],
    ];
    expect(run(steps)).toEqual({ '--field since=ignore': 'holds', '': 'inconclusive' });
    expect(run(steps, { fields: { since: 'ignore' } })).toBe('holds');
    expect(run([...steps, [1, 'read', 'a']])).toBe('violated');
  });

  it.each([
    ['north', 'south'],
    [0, 1],
    [true, false],
    ['north', undefined],
  ])('a store that mixes up the parts %s and %s of a key does not pass', (a, b) => {
    const steps = (last: number): Step[] => [
      [1, 'write', 1, { key: 'x', zone: a }],
      [2, 'write', 2, { key: 'x', zone: b }],
      [2, 'read', 2, { key: 'x', zone: b }],
      [1, 'read', last, { key: 'x', zone: a }],
    ];
    expect(run(steps(2))).toEqual({
      '--field zone=ignore': 'holds',
      '--field zone=key': 'violated',
    });
    expect(run(steps(1))).toEqual({
      '--field zone=ignore': 'violated',
      '--field zone=key': 'holds',
    });
  });

  it('a number that decreases from one write to the next may be a fencing token', () => {
    const steps = (gen: number): Step[] => [
      [1, 'write', 'a', { gen: 7 }],
      [2, 'write', 'b', { gen }],
      [2, 'read', 'b', { gen }],
    ];
    expect(run(steps(6))).toEqual({ '--field gen=ignore': 'holds', '': 'inconclusive' });
    expect(run(steps(8))).toBe('holds');
  });

  it('a field may be the argument or the holder', () => {
    expect(
      run([
        [1, 'increment', null, { step: 5 }],
        [2, 'read', 5],
      ]),
    ).toHaveProperty(['--field step=input'], 'holds');
    expect(
      run([
        [1, 'acquire', null, { job: 'a' }],
        [2, 'release', null, { job: 'a' }],
        [1, 'acquire', null, { job: 'b' }],
      ]),
    ).toHaveProperty(['--field job=client'], 'holds');
  });

  it('two unused fields may form the key', () => {
    const at = (shop: string, sku: string): Fields => ({ shop, sku });
    expect(
      run([
        [1, 'write', 1, at('a', 'x')],
        [1, 'write', 2, at('a', 'y')],
        [1, 'write', 3, at('b', 'x')],
        [2, 'read', 1, at('a', 'x')],
      ]),
    ).toHaveProperty(['--field shop=key --field sku=key'], 'holds');
  });

  it('an unused outcome decides neither way', () => {
    const steps = (read: number): Step[] =>
      refuse({ http: { code: 200 } }, { http: { code: 409 } }, read);
    expect(run(steps(2))).toEqual({
      '--field http.code=ignore': 'holds',
      '--field http.code=status': 'violated',
    });
    expect(run(steps(1))).toHaveProperty(['--field http.code=status'], 'holds');
    expect(run(steps(2), { fields: { 'http.code': 'status' } })).toBe('violated');
  });

  it.each([
    ['ok', 'CONFLICT', ' --status CONFLICT=fail'],
    [true, false, ''],
    [false, true, ' --status false=ok --status true=fail'],
    [0, 1062, ' --status 0=ok --status 1062=fail'],
  ])('an outcome may be %s or %s', (fine, refused, statuses) => {
    const steps = refuse({ db: fine }, { db: refused }, 2);
    const [reading] = Object.entries(run(steps) as object).filter(
      ([, verdict]) => verdict === 'violated',
    );
    expect(reading![0].split(' --').toSorted()).toEqual(
      `--field db=status${statuses}`.split(' --').toSorted(),
    );
    const mapping = { [String(fine)]: 'ok', [String(refused)]: 'fail' } as const;
    expect(run(steps, { fields: { db: 'status' }, statuses: mapping })).toBe('violated');
  });

  it('a text on only one write may be its error', () => {
    expect(run(refuse({}, { why: 'connection reset' }, 1))).toHaveProperty(
      ['--field why=error'],
      'holds',
    );
  });

  it('a violation under every reading is reported', () => {
    expect(run([...TWO_KEYS, [1, 'write', 3, apple], [2, 'read', 1, apple]])).toBe('violated');
  });

  it('fields that cannot matter change no verdict', () => {
    const steps = (read: unknown): Step[] =>
      [1, 1, 2, read].map((value, n) => [
        n,
        n % 2 === 0 ? 'write' : 'read',
        value,
        {
          request: `r-${n}`,
          method: n % 2 === 0 ? 'PUT' : 'GET',
          code: n === 0 ? 201 : 200,
          env: 'test',
        },
      ]);
    expect([2, 1, null].map((read) => run(steps(read)))).toEqual(['holds', 'violated', 'violated']);
  });

  it.each<[string, string, unknown, string]>([
    ['register', 'write', 2, 'read'],
    ['set', 'add', [1, 2], 'read'],
    ['counter', 'add', 3, 'read'],
    ['queue', 'enqueue', 1, 'dequeue'],
  ])('a %s that ignores an unused key does not pass', (model, write, result, read) => {
    for (const [a, b] of [
      ['apple', 'pear'],
      [17, 4],
    ]) {
      const steps: Step[] = [
        [1, write, 1, { product: a }],
        [1, write, 2, { product: b }],
        [2, read, result, { product: model === 'queue' ? b : a }],
      ];
      expect(run(steps)).toEqual({
        '--field product=ignore': 'holds',
        '--field product=key': 'violated',
      });
    }
  });

  it('operations can be renamed', () => {
    const steps: Step[] = [
      [0, 'put-item', 1],
      [0, 'put-item', 2],
      [1, 'list-items', [2]],
    ];
    expect(run(steps, { operations: { 'put-item': 'add', 'list-items': 'read' } })).toBe(
      'violated',
    );
  });
});

it('harmless fields hide no violation of random histories with a key', () => {
  for (let seed = 0; seed < 4; seed++) {
    const stream = new RandomStream(String(seed), 'harmless');
    let value = 0;
    const steps = Array.from({ length: 200 }, (_, n): Step => {
      const client = stream.between(0, 3);
      const isWrite = n === 0 || stream.chance(500_000);
      if (isWrite) value = seed % 2 === 0 ? n + 1 : stream.between(1, 5);
      const more = {
        key: 'x',
        trace: `t${n >> 1}`,
        node: `n${client % 2}`,
        via: stream.pick(['east', 'west']),
        meta: {
          latency: stream.between(1, 9),
          retried: stream.chance(200_000),
          attempt: stream.between(0, 1),
        },
      };
      return [client, isWrite ? 'write' : 'read', value, more];
    });
    const stale = steps.toSpliced(
      199,
      1,
      [0, 'write', -1, steps[0]![3]!],
      [0, 'write', -2, steps[0]![3]!],
      [1, 'read', -1, steps[0]![3]!],
    );
    expect(summarize(checkRows(stale)), `seed ${seed}`).toBe('violated');
  }
});

it('transactions may have a further part of their keys', () => {
  const steps: Step[] = [
    [1, 'txn', [['w', 'x', 1]], { zone: 'a' }],
    [2, 'txn', [['r', 'x', 1]], { zone: 'b' }],
  ];
  expect(summarize(checkRows(steps))).toHaveProperty(['--field zone=key'], 'violated');
  expect(checkRows(steps, { fields: { zone: 'key' } }, { initial: null }).verdict).toBe('violated');
});

it('a duration is no key', () => {
  const steps = refuse({ ms: 5 }, { ms: 2, end: 12 }, 2);
  expect(summarize(checkRows(steps))).toBe('holds');
});

it('the node of a Jepsen history is no key', () => {
  const edn = toEvents([
    [1, 'write', 1, { node: 'n1' }],
    [2, 'write', 2, { node: 'n2' }],
    [1, 'read', 2, { node: 'n1' }],
  ]).map(
    ({ process, type, f, value, node }) =>
      `{:process ${process} :type :${type} :f :${f} :value ${value ?? 'nil'} :node "${node}"}`,
  );
  expect(summarize(checkText(edn.join('\n')))).toBe('holds');
});

it('the matchers accept neither an assertion nor its negation', () => {
  const events = toEvents(TWO_KEYS);
  expect(() => historyMatchers.toBeLinearizable(events)).toThrow('--field product=key');
});

describe('logs that were joined', () => {
  const log = (
    process: number,
    f: string,
    value: unknown,
    time: number,
    name = 'time',
  ): Fields[] => [
    { process, type: 'invoke', f, value: f === 'read' ? null : value, [name]: time },
    { process, type: 'ok', f, value, [name]: time + 100 },
  ];
  const stale = (name?: string): Fields[] => [
    ...log(2, 'read', null, 300, name),
    ...log(1, 'write', 1, 100, name),
    ...log(1, 'read', 1, 500, name),
  ];

  it('are decided by neither order', () => {
    const correct = toLines([
      ...log(1, 'write', 1, 100),
      ...log(1, 'write', 2, 500),
      ...log(2, 'read', 1, 300),
    ]);
    expect(summarize(checkText(correct))).toEqual({
      '--order line': 'violated',
      '--order time': 'holds',
    });
    expect(summarize(checkText(toLines(stale())))).toEqual({
      '--order line': 'holds',
      '--order time': 'violated',
    });
    expect(checkText(correct, { order: 'line' }).verdict).toBe('violated');
    expect(checkText(correct, { order: 'time' }).verdict).toBe('holds');
  });

  it('may have their times under another name', () => {
    expect(summarize(checkText(toLines(stale('ts'))))).toHaveProperty(
      ['--field ts=time --order time'],
      'violated',
    );
  });

  it('do not pass because one time is missing', () => {
    const events = stale().map((event, n) => (n === 5 ? { ...event, time: undefined } : event));
    expect(checkText(toLines(events)).verdict).toBe('inconclusive');
  });

  it('keep a verdict on which both orders agree', () => {
    expect(
      summarize(checkText(toLines([...log(1, 'write', 1, 100), ...log(2, 'read', 1, 150)]))),
    ).toBe('holds');
  });
});

describe('values from before the history', () => {
  const [a, b] = [{ key: 'a' }, { key: 'b' }];
  const DEPENDS = { '--initial null': 'violated', '--initial unknown': 'holds' };

  it.each<[string, Step[]]>([
    [
      'registers',
      [
        [1, 'read', 100, a],
        [2, 'read', 250, b],
        [1, 'write', 90, a],
        [2, 'read', 90, a],
      ],
    ],
    [
      'deleted keys',
      [
        [1, 'read', 1, a],
        [1, 'delete', null, a],
        [1, 'read', null, a],
        [2, 'read', null, b],
      ],
    ],
    [
      'counters',
      [
        [1, 'read', 5, a],
        [1, 'read', 7, b],
        [1, 'add', 1, a],
        [2, 'read', 6, a],
      ],
    ],
    [
      'a set',
      [
        [1, 'add', 1],
        [2, 'read', [1, 99]],
      ],
    ],
    [
      'a queue',
      [
        [1, 'enqueue', 1],
        [2, 'dequeue', 99],
        [2, 'dequeue', 1],
      ],
    ],
    [
      'transactions',
      [
        [
          1,
          'txn',
          [
            ['r', 'a', 1],
            ['r', 'b', 2],
            ['w', 'a', 3],
          ],
        ],
        [2, 'txn', [['r', 'a', 3]]],
      ],
    ],
  ])('make the verdict on %s inconclusive', (_, steps) => {
    expect(summarize(checkRows(steps))).toEqual(DEPENDS);
    expect(summarize(checkRows(steps, {}, { unknownInitial: true }))).toBe('holds');
    expect(summarize(checkRows(steps, {}, { initial: null }))).toBe('violated');
  });

  it.each([{}, { unknownInitial: true }])('do not hide a stale read with %o', (options) => {
    const steps: Step[] = [
      [1, 'read', 70, a],
      [1, 'read', 81, b],
      [0, 'write', 1, a],
      [0, 'write', 2, b],
      [0, 'write', 3, b],
      [1, 'read', 2, b],
    ];
    expect(checkRows(steps, {}, options)).toMatchObject({ verdict: 'violated', core: [4, 5] });
  });

  it.each<[string, Step[], RegExp]>([
    [
      'registers',
      [
        [1, 'read', 'old', a],
        [1, 'read', 'other', b],
        [1, 'write', 'old', b],
        [1, 'delete', undefined, a],
        [2, 'read', 'old', a],
      ],
      /delete a.*"old"/s,
    ],
    [
      'counters',
      [
        [1, 'read', 500, a],
        [1, 'read', 700, b],
        [1, 'add', 1, b],
        [2, 'read', 700, b],
      ],
      /-> 700/,
    ],
    [
      'transactions',
      ['a', 'b'].map((key, client) => [
        client,
        'txn',
        [
          ['r', 'a', 70],
          ['r', 'b', 80],
          ['w', key, 1],
        ],
      ]),
      /a → 70, read b → 80.*b = 80.*a = 70/s,
    ],
  ])('are shown as recorded in a counterexample of %s', (_, steps, recorded) => {
    for (const options of [{}, { unknownInitial: true }]) {
      const { explanation } = checkRows(steps, {}, options);
      expect(explanation).toMatch(recorded);
      expect(explanation).not.toMatch(/\(initial value\)|as if/);
    }
  });

  it('explain neither a second value, nor that of a failed write', () => {
    expect(
      checkRows([
        [1, 'read', 1, a],
        [1, 'read', 2, a],
      ]).verdict,
    ).toBe('violated');
    expect(
      checkRows([
        [1, 'write', 1, { status: 'fail' }],
        [1, 'read', 1],
      ]).verdict,
    ).toBe('violated');
  });
});

it('a set is linearizable, unless Jepsen recorded it', () => {
  const steps: Step[] = [
    [1, 'add', 1],
    [1, 'read', [1]],
    [1, 'read', []],
    [1, 'read', [1]],
  ];
  expect(checkRows(steps)).toMatchObject({ verdict: 'violated', model: 'set' });
  expect(checkRows(steps, {}, { model: 'set-full' }).verdict).toBe('holds');
  const jepsen = steps.flatMap(([client, f, value]) =>
    ['invoke', 'ok'].map((type) => `${client}\t:${type}\t:${f}\t${JSON.stringify(value)}`),
  );
  expect(checkText(jepsen.join('\n'))).toMatchObject({ verdict: 'holds', model: 'set-full' });
});

it('a history without reads, or without any order, tests nothing', () => {
  expect(
    checkRows([
      [1, 'write', 1],
      [1, 'write', 2],
    ]).vacuousCause,
  ).toBe('reads-failed');
  for (const times of [
    { start: 7, end: 7 },
    { start: 0, end: 9 },
  ])
    expect(
      checkRows([
        [1, 'write', 1, times],
        [1, 'write', 2, times],
        [2, 'read', 1, times],
      ]).vacuousCause,
    ).toBe('nothing-to-compare');
});

it('the error for a record without a part names the unused fields', () => {
  const text =
    '{"worker":"w0","cmd":"SET","key":"a","arg":"v1","result":"OK","startedAt":1,"finishedAt":2}';
  expect(() => parseHistory(text)).toThrow('"cmd"');
});

it('a first count that is too high may be a start, and one that is too low is a lost update', () => {
  const check = (count: number) =>
    checkRows([
      [1, 'add', 1],
      [1, 'read', count],
    ]).verdict;
  expect([0, 1, 2].map(check)).toEqual(['violated', 'holds', 'inconclusive']);
});

describe('counters that do not start at 0', () => {
  const steps = (last: number, name = 'key'): Step[] =>
    [500, 600].flatMap((start): Step[] => {
      const key = { [name]: `sku-${start}` };
      return [
        [start, 'increment', 8, { ...key, start: 0, end: 9 }],
        [start + 1, 'increment', 3, { ...key, start: 0, end: 9 }],
        [start + 2, 'get', start + 3, { ...key, start: 1, end: 8 }],
        [start, 'increment', 1, { ...key, start: 10, end: 19 }],
        [start + 2, 'get', start + last, { ...key, start: 11, end: 18 }],
      ];
    });

  it('are checked although every read overlaps an update', () => {
    expect(summarize(checkRows(steps(12), {}, { unknownInitial: true }))).toBe('holds');
    expect(summarize(checkRows(steps(10), {}, { unknownInitial: true }))).toBe('violated');
    expect(summarize(checkRows(steps(20)))).toBe('violated');
  });

  it('cause no alarm without options', () => {
    expect(summarize(checkRows(steps(12)))).toHaveProperty(['--initial unknown'], 'holds');
    expect(summarize(checkRows(steps(12, 'sku')))).toHaveProperty(
      ['--field sku=key --initial unknown'],
      'holds',
    );
  });
});

describe('fields inside a result', () => {
  it('may be the value and the outcome', () => {
    const put = (body: string, status: number): Step => [
      1,
      'put',
      undefined,
      { request: { body }, response: { status } },
    ];
    const get: Step = [2, 'get', undefined, { response: { status: 200, body: 'a' } }];
    expect(summarize(checkRows([put('a', 200), put('b', 429), get]))).toHaveProperty(
      ['--field request.body=input --field response.body=output --field response.status=status'],
      'holds',
    );
  });

  it('may be a part of the key once another one is mapped', () => {
    const steps: Step[] = [
      [1, 'put', undefined, { input: { zone: 'a', body: 1 } }],
      [2, 'get', undefined, { input: { zone: 'b', body: null }, output: 1 }],
    ];
    expect(summarize(checkRows(steps, { fields: { 'input.body': 'input' } }))).not.toBe('holds');
  });

  it('may say that a write was refused', () => {
    const steps = refuse({}, { result: { http: 409 } }, 2);
    expect(summarize(checkRows(steps))).toHaveProperty(['--field result.http=status'], 'violated');
  });

  it('are data if reads return the objects that were written', () => {
    const steps = ['ok', 'failed'].flatMap((status): Step[] => [
      [1, 'write', { status }],
      [2, 'read', { status }],
    ]);
    expect(summarize(checkRows(steps))).toBe('holds');
  });
});

it('the counterexample comes from the reading that explains the most', () => {
  const { core, explanation } = checkRows([
    [1, 'write', 1, { http: 200 }],
    [2, 'read', null, { http: 503 }],
    [1, 'write', 2, { http: 200 }],
    [2, 'read', 1, { http: 200 }],
  ]);
  expect(core).not.toContain(1);
  expect(explanation).toContain('with --field http=status');
});

it('no other field is guessed to be the status that the user mapped', () => {
  const fine = { level: 'info', http: 200 };
  expect(summarize(checkRows(refuse(fine, fine, 2), { fields: { http: 'status' } }))).toBe('holds');
});

it('CSV files may be joined with their headers', () => {
  const header = 'client,op,value,start,end,status';
  const text = [header, '1,write,1,0,5,ok', `\uFEFF${header}`, '2,read,1,6,9,ok'].join('\n');
  expect(summarize(checkText(text))).toBe('holds');
});

it('missing end times are reported', () => {
  const rows = toRows(refuse({}, {}, 2)).map((row) => ({ ...row, end: undefined }));
  expect(checkText(toLines(rows)).vacuous).toMatch(/end time/);
});
