import { describe, expect, it } from 'vitest';

import { parseMappings } from '../../../src/cli/inputs/field-option.ts';
import { check, checkAll } from '../../../src/checker/index.ts';
import { parseHistory, type HistoryMappings } from '../../../src/history/index.ts';

type Fields = Readonly<Record<string, unknown>>;
type Step = readonly [op: string, value: unknown, response?: Fields];

const toRows = (steps: readonly Step[]): Fields[] =>
  steps.map(([op, value, more], n) => ({ client: 1, op, value, start: n, end: n + 1, ...more }));

const toEvents = (steps: readonly Step[]): Fields[] =>
  steps.flatMap(([f, value, { status, result, ...more } = {}]) => [
    { process: 1, type: 'invoke', f, value: ['get', 'dequeue'].includes(f) ? null : value },
    {
      process: 1,
      type: status ?? (more['error'] ? 'info' : 'ok'),
      f,
      value: result ?? value,
      ...more,
    },
  ]);

/** Returns the verdict, or that of each reading after confirming that its options give it. */
function summarize(records: readonly Fields[]): unknown {
  const text = records.map((record) => JSON.stringify(record)).join('\n');
  const run = (mappings?: HistoryMappings) => check(parseHistory(text, mappings).history);
  const { verdict, readings } = run();
  if (readings === undefined) return verdict;
  for (const { options, verdict: expected } of readings) {
    const select = (flag: string): string[] =>
      options
        .filter((option) => option.startsWith(flag))
        .map((option) => option.slice(flag.length + 1).replace(/^['"](.*)['"]$/s, '$1'));
    const mappings = parseMappings({ field: select('--field'), status: select('--status') });
    expect(run(mappings).verdict, options.join(' ')).toBe(expected);
  }
  return Object.fromEntries(readings.map((one) => [one.options.join(' '), one.verdict]));
}

const WRITTEN: readonly Step[] = [
  ['put', 1],
  ['get', 1],
];

describe.each([
  ['rows', toRows],
  ['events', toEvents],
])('in %s', (_, write) => {
  const run = (...steps: Step[]): unknown => summarize(write([...WRITTEN, ...steps]));

  it.each([
    ['get', { status: 'fail' }, 'fail'],
    ['get', { status: 'info' }, 'info'],
    ['get', {}, 'info'],
    ['delete', { status: 'fail' }, 'fail'],
  ])('the error of a %s with %j may hide a lost write', (op, response, outcome) => {
    const failed: Step = [op, undefined, { ...response, error: 'Absent' }];
    expect(run(failed, ['put', 2])).toEqual({
      [`--status Absent=${outcome}`]: 'holds',
      '--status Absent=not-found': 'violated',
    });
    expect(run(['delete', undefined], failed, ['put', 2])).toBe('holds');
  });

  it('many errors have one option', () => {
    const failed = [...'abcdefg'].map((id): Step => ['get', undefined, { error: `no row ${id}` }]);
    expect(run(...failed)).toEqual({
      '--status "*=info"': 'holds',
      '--status "*=not-found"': 'violated',
    });
  });

  it('an error may be in an unused field', () => {
    expect(run(['get', undefined, { status: 'fail', why: 'Absent' }])).toHaveProperty(
      ['--field why=ignore'],
      'holds',
    );
  });

  it('the error of a cas may say that it found another value', () => {
    const cas = (from: number): Step => ['cas', [from, 2], { status: 'fail', error: 'Stale' }];
    expect(run(cas(1))).toHaveProperty(['--status Stale=mismatch'], 'violated');
    expect(run(cas(3))).toBe('holds');
  });

  it('an error says nothing about the data if no answer came, or a plain write has it too', () => {
    for (const error of [
      'request timed out',
      'java.net.SocketTimeoutException: Read timed out',
      'timeout of 5000ms exceeded',
      'context deadline exceeded',
      'connect ECONNREFUSED 127.0.0.1:6379',
      'EAI_AGAIN',
      '503',
      '504 Gateway Timeout',
    ])
      expect(run(['get', undefined, { error }]), error).toBe('holds');
    const busy = { status: 'fail', error: 'Busy' };
    expect(run(['get', undefined, busy], ['put', 2, busy])).toBe('holds');
  });

  it.each([
    'KeyError: u1 (request timeout=5s)',
    'key not found: session-timeout',
    'KeyError: timeout',
    'no such key after ECONNRESET',
    '503 no such key',
    'timeout 404',
  ])('"%s" is more than a timeout or a network error', (error) => {
    expect(Object.values(run(['get', undefined, { error }])!)).toEqual(['holds', 'violated']);
  });

  it.each(['None', false, -1])('a result of %s that no operation wrote may be null', (word) => {
    expect(run(['delete', undefined], ['get', word])).toEqual({
      [`--status ${word}=ok`]: 'violated',
      [`--status ${word}=not-found`]: 'holds',
    });
    expect(run(['get', word])).toBe('violated');
    expect(run(['put', word], ['delete', undefined], ['get', word])).toBe('violated');
  });

  it('such a word may be the result of an empty queue', () => {
    const steps: Step[] = [
      ['enqueue', 1],
      ['dequeue', 1],
      ['dequeue', 'empty'],
    ];
    expect(summarize(write(steps))).toHaveProperty(['--status empty=not-found'], 'holds');
  });

  it('the result of a write may be a refusal', () => {
    expect(run(['put', 2, { result: 'DENIED' }], ['get', 2])).toEqual({
      '--status DENIED=ok': 'holds',
      '--status DENIED=fail': 'violated',
    });
    expect(run(['put', 2, { result: 'OK' }], ['get', 2])).toBe('holds');
  });
});

it('an error without a status may say that a write had no effect', () => {
  const run = (response: Fields): unknown =>
    summarize(toRows([...WRITTEN, ['put', 2, { error: 'Quota', ...response }], ['get', 2]]));
  expect(run({})).toEqual({ '--status Quota=info': 'holds', '--status Quota=fail': 'violated' });
  expect(run({ status: 'info' })).toBe('holds');
});

describe('a failed write that is read later', () => {
  const failAndRead = (...responses: Fields[]): Step[] => [
    ...WRITTEN,
    ...responses.flatMap((response, n): Step[] => [
      ['put', n + 2, response],
      ['get', n + 2],
    ]),
  ];
  const run = (...responses: Fields[]): unknown => summarize(toRows(failAndRead(...responses)));
  const settle = (records: readonly Fields[], mappings: HistoryMappings): string =>
    check(parseHistory(records.map((one) => JSON.stringify(one)).join('\n'), mappings).history)
      .verdict;
  const late = { status: 'failed', error: 'Late' };
  const OPEN = { '--status Late=fail': 'violated', '--status Late=info': 'holds' };

  it('may have had an unknown outcome if it has an error', () => {
    expect(run(late)).toEqual(OPEN);
    expect(run({ success: false, error: 'Late' })).toEqual(OPEN);
    expect(run({ status: 'timeout' }, { ...late, error: 'timeout' })).toHaveProperty(
      ['--status timeout=info'],
      'holds',
    );
    expect(run({ status: 'failed', why: 'Late' })).toEqual({
      '--field why=ignore': 'violated',
      '--field why=error --status Late=info': 'holds',
    });
  });

  it("does so in Porcupine's structs, and in events with a mapped status", () => {
    const structs = failAndRead(late).map(([op, value, response], n) => ({
      ClientId: 1,
      Input: { op, key: 'x', ...(op === 'put' && { value }) },
      Output: op === 'put' ? (response ?? null) : { value },
      Call: 2 * n,
      Return: 2 * n + 1,
    }));
    expect(summarize(structs)).toEqual(OPEN);
    const events = toEvents(failAndRead({ state: 'failed', error: 'Late' }));
    expect(settle(events, { fields: { state: 'status' } })).toBe('inconclusive');
  });

  it('violates no level, not even one that an unknown outcome leaves unchecked', () => {
    const text = toRows(failAndRead(late)).map((row) => JSON.stringify(row));
    const { verdicts } = checkAll(parseHistory(text.join('\n')).history);
    expect(new Set(verdicts.map(({ verdict }) => verdict))).toEqual(
      new Set(['inconclusive', 'not judged']),
    );
  });

  it('names only the errors that matter', () => {
    const busy = { ...late, error: 'Busy' };
    expect(summarize(toRows([['put', 9, busy], ...failAndRead(late)]))).toEqual(OPEN);
    expect(run(late, busy)).toHaveProperty(['--status Late=info --status Busy=info'], 'holds');
    const many = [1, 2, 3, 4, 5, 6, 7].map((n) => ({ ...late, error: `timed out after ${n} s` }));
    expect(run(...many)).toEqual({ '--status "*=fail"': 'violated', '--status "*=info"': 'holds' });
  });

  it('is a violation if the failure is definite, or another read is wrong', () => {
    expect(run({ status: 'failed' })).toBe('violated');
    expect(run({ status: 409, error: 'Late' })).toBe('violated');
    expect(run(late, { status: 'failed' })).toBe('violated');
    expect(summarize(toEvents(failAndRead({ ...late, status: 'fail' })))).toBe('violated');
    expect(settle(toRows(failAndRead(late)), { statuses: { failed: 'fail' } })).toBe('violated');
  });

  it('gets the outcome that --status gives its error, whatever its status', () => {
    const events = toEvents(failAndRead({ ...late, status: 'fail' }));
    expect(settle(events, { statuses: { '*at*': 'info' } })).toBe('holds');
    expect(settle(events, { statuses: { '*': 'info' } })).toBe('violated');
    expect(settle(toRows(failAndRead(late)), { statuses: { '*at*': 'info' } })).toBe('holds');
    const unknown = toRows(failAndRead({ ...late, status: 'error' }));
    expect(settle(unknown, { statuses: { Late: 'fail' } })).toBe('violated');
  });
});

it('a member of the result of an event may be a refusal', () => {
  const steps: Step[] = [
    ...WRITTEN,
    ['cas', [1, 2], { result: { swapped: false, at: 7 } }],
    ['get', 2],
  ];
  expect(summarize(toEvents(steps))).toHaveProperty(
    [`--status '*"swapped":false*=fail'`],
    'violated',
  );
});

it('a word that occurs as a status applies to no result', () => {
  const rows = toRows([
    ['get', undefined, { status: 5 }],
    ...WRITTEN,
    ['delete', undefined],
    ['get', 5],
  ]);
  const text = rows.map((row) => JSON.stringify(row)).join('\n');
  expect(check(parseHistory(text, { statuses: { 5: 'not-found' } }).history).verdict).toBe(
    'violated',
  );
});

it("the errors in splitbrain's exports add nothing to their statuses", () => {
  const events = [
    '{:process 1 :type :invoke :f :write :value 1}',
    '{:process 1 :type :ok :f :write :value 1}',
    '{:process 1 :type :invoke :f :read}',
    '{:process 1 :type :fail :f :read :error "wrong server"}',
    '{:process 1 :type :invoke :f :read}',
    '{:process 1 :type :ok :f :read :value 1}',
  ];
  const run = (...head: string[]): string =>
    check(parseHistory([...head, ...events].join('\n')).history).verdict;
  expect([run(), run('; splitbrain check --nil-read value')]).toEqual(['inconclusive', 'holds']);
});
