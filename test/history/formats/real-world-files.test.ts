import { Buffer } from 'node:buffer';
import { describe, expect, it } from 'vitest';
import { check } from '../../../src/checker/check.ts';
import { parseHistory, type ReadOptions } from '../../../src/history/formats/read-history.ts';
import { writeJsonl } from '../../../src/history/formats/write-jsonl.ts';
import { matchMessage } from '../../message.ts';

const verdictOf = (text: string, options: ReadOptions = {}): string =>
  check(parseHistory(text, options).history, { model: 'register' }).verdict;

interface Span {
  readonly client: number;
  readonly f: string;
  readonly value: number;
  readonly call: string;
  readonly end: string;
}
const spans = (list: readonly Span[]): string =>
  list
    .map(({ client, f, value, call, end }) => {
      const [input, output] = f === 'read' ? ['', `"value":${value}`] : [`,"value":${value}`, ''];
      return `{"ClientId":${client},"Input":{"f":"${f}"${input}},"Call":${call},"Output":{${output}},"Return":${end}}`;
    })
    .join('\n');

describe("Porcupine's operations", () => {
  const stale = (first: number, second: number, ends: readonly string[]): string =>
    spans([
      { client: first, f: 'write', value: 1, call: ends[0]!, end: ends[1]! },
      { client: second, f: 'write', value: 2, call: ends[2]!, end: ends[3]! },
      { client: 7, f: 'read', value: 1, call: ends[4]!, end: ends[5]! },
    ]);

  it('are ordered with nanosecond precision', () => {
    const ns = [100, 200, 300, 400, 500, 600].map((n) => `1766020000123456${n}`);
    expect(verdictOf(stale(0, 1, ns))).toBe('violated');
    expect(verdictOf(stale(0, 0, ns))).toBe('violated');
  });

  it('keep their order when they touch within one client, but overlap across clients', () => {
    const touching = ['1', '2', '2', '3', '5', '6'];
    expect(verdictOf(stale(0, 0, touching))).toBe('violated');
    expect(verdictOf(stale(0, 1, touching))).toBe('holds');
  });

  it('may all have the same ClientId, which Porcupine uses only for display', () => {
    const text = stale(0, 0, ['1', '4', '2', '3', '5', '6']);
    expect(verdictOf(text)).toBe('holds');
    const unset = text.replaceAll(/"ClientId":\d/g, '"ClientId":0');
    expect(parseHistory(unset).notes).toEqual([matchMessage()]);
  });

  it.each([
    ['a plain value', '1', 'violated'],
    ['a plain value that fits', '2', 'holds'],
    ['an object', '{"value":1}', 'violated'],
  ])('may return %s from a read, and null from a write', (_, output, expected) => {
    const text = `[{"ClientId":0,"Input":{"op":"write","value":2},"Call":1,"Output":null,"Return":2},
      {"ClientId":1,"Input":{"op":"read"},"Call":3,"Output":${output},"Return":4}]`;
    expect(verdictOf(text)).toBe(expected);
  });

  it('from a Go key-value store use numeric operation codes and an empty initial string', () => {
    const store = (found: string): ReturnType<typeof parseHistory> =>
      parseHistory(`[{"ClientId":0,"Input":{"Op":0,"Key":"a","Value":""},"Call":"1","Output":{"Value":""},"Return":"2"},
        {"ClientId":0,"Input":{"Op":1,"Key":"a","Value":"x"},"Call":"3","Output":{"Value":""},"Return":"4"},
        {"ClientId":1,"Input":{"Op":2,"Key":"a","Value":"y"},"Call":"5","Output":{"Value":""},"Return":"6"},
        {"ClientId":1,"Input":{"Op":0,"Key":"a","Value":""},"Call":"7","Output":{"Value":"${found}"},"Return":"8"}]`);
    expect(check(store('xy').history)).toMatchObject({ model: 'kv', verdict: 'holds' });
    expect(check(store('x').history).verdict).toBe('violated');
  });

  it('are rejected if their Output is not recognized', () => {
    const text = '{"ClientId":1,"Input":{"op":"read"},"Call":3,"Output":{"payload":1},"Return":4}';
    expect(() => parseHistory(text)).toThrow(
      matchMessage('line 1, column 1', 'operation 0', 'Output'),
    );
  });

  it("from etcd's robustness tests become puts and gets, or transactions", () => {
    const put = (key: string, value: string): object => ({
      Type: 'put-operation',
      Put: { Key: key, Value: { Value: value }, LeaseID: 0 },
    });
    const write = (operations: object[]): string =>
      JSON.stringify({
        ClientId: 1,
        Input: { Type: 'txn', Txn: { Conditions: null, OperationsOnSuccess: operations } },
        Call: 10,
        Output: { Txn: { Failure: false, Results: [{ KVs: null }] }, Error: '' },
        Return: 20,
      });
    const read = JSON.stringify({
      ClientId: 2,
      Input: { Type: 'range', Range: { Start: 'a', End: '', Revision: 0 } },
      Call: 30,
      Output: { Range: { KVs: [{ Key: 'a', Value: { Value: '1' } }] }, Error: '' },
      Return: 40,
    });
    expect(parseHistory(`${write([put('a', '1')])}\n${read}`).history.operations()).toMatchObject([
      { f: 'put', key: 'a', input: '1', status: 'ok' },
      { f: 'get', key: 'a', output: '1', status: 'ok' },
    ]);
    const both = parseHistory(`${write([put('a', '1'), put('b', '2')])}\n${read}`).history;
    expect(both.operations()).toMatchObject([
      {
        f: 'txn',
        output: [
          ['w', 'a', '1'],
          ['w', 'b', '2'],
        ],
      },
      { f: 'txn', output: [['r', 'a', '1']] },
    ]);
  });
});

describe('one operation per line with start and end times', () => {
  const operations = (begin: string, end: string, times: readonly string[]): string =>
    [
      `{"client":1,"op":"write","key":"x","value":1,"${begin}":${times[0]!},"${end}":${times[1]!}}`,
      `{"client":1,"op":"write","key":"x","value":2,"${begin}":${times[2]!},"${end}":${times[3]!}}`,
      `{"client":2,"op":"read","key":"x","value":1,"${begin}":${times[4]!},"${end}":${times[5]!}}`,
    ].join('\n');
  const checkText = (text: string) => check(parseHistory(text).history);

  it.each([
    ['start', 'end'],
    ['call', 'return'],
    ['invoke_time', 'complete_time'],
    ['begin', 'end'],
    ['startTime', 'endTime'],
  ])('accepts the field names %s and %s', (begin, end) => {
    const stale = operations(begin, end, ['1', '2', '3', '4', '5', '6']);
    expect(checkText(stale)).toMatchObject({ model: 'kv', anomaly: { kind: 'stale read' } });
    expect(checkText(`[${stale.replaceAll('\n', ',')}]`).verdict).toBe('violated');
    expect(checkText(operations(begin, end, ['1', '2', '3', '9', '5', '6'])).verdict).toBe('holds');
  });

  it('accepts dates, fractions and a missing end', () => {
    const dates = [1, 2, 3, 4, 5, 6].map((ns) => `"2024-05-01T12:00:00.00000000${ns}Z"`);
    expect(checkText(operations('start', 'end', dates)).verdict).toBe('violated');
    const seconds = ['0.1', '0.2', '0.3', '0.4', '0.5', '0.6'];
    expect(checkText(operations('start', 'end', seconds)).verdict).toBe('violated');
    const unknown = operations('start', 'end', ['1', '2', '3', 'null', '5', '6']);
    expect(parseHistory(unknown).history.operation(1).status).toBe('info');
    expect(checkText(unknown).verdict).toBe('holds');
  });

  it('takes the outcome from status, ok, type or error', () => {
    const write = (more: string): string =>
      `{"client":1,"op":"write","value":1,"start":1,"end":2,${more}}`;
    const statusOf = (more: string) => parseHistory(write(more)).history.operation(0).status;
    expect(statusOf('"status":"ok"')).toBe('ok');
    expect(statusOf('"ok":false')).toBe('fail');
    expect(statusOf('"type":"fail"')).toBe('fail');
    expect(statusOf('"error":"timeout"')).toBe('info');
  });

  it('is suggested when a line is neither an operation nor an event', () => {
    const text = '{"client":1,"op":"write","value":1,"time":5}';
    expect(() => parseHistory(text)).toThrow(/"start": 10, "end": 20/);
  });
});

describe('an incomplete history', () => {
  it('with only completions lets each operation start after the previous one of its process', () => {
    const completions = (...list: readonly [process: number, f: string, value: number][]): string =>
      list.map(([p, f, v]) => `{:type :ok :process ${p} :f :${f} :value ${v}}`).join('\n');
    // The read may have started before the second write completed, unless its process completed
    // another operation in between.
    expect(verdictOf(completions([0, 'write', 1], [0, 'write', 2], [1, 'read', 1]))).toBe(
      'inconclusive',
    );
    const later = completions([0, 'write', 1], [0, 'write', 2], [1, 'read', 2], [1, 'read', 1]);
    expect(verdictOf(later)).toBe('violated');
    expect(parseHistory(later).notes).toEqual([matchMessage()]);
  });

  it('with a process that continues after an unknown outcome lets that operation take effect later', () => {
    const event = (type: string, f: string, value: string): string =>
      `{:process 0 :type :${type} :f :${f} :value ${value} :index -1}`;
    const text = [
      event('invoke', 'write', '1'),
      event('info', 'write', '1'),
      event('invoke', 'read', 'nil'),
      event('ok', 'read', '0'),
      event('invoke', 'read', 'nil'),
      event('ok', 'read', '1'),
    ].join('\n');
    expect(verdictOf(text, { dialect: { initial: 0 } })).toBe('holds');
    expect(parseHistory(text).notes).toEqual([]);
  });
});

it('nemesis lines in a log are skipped, whatever they contain', () => {
  const text = [
    ':nemesis\t:info\t:kill\t#object[java.lang.Object 0x12 "x"]',
    ':nemesis\t:info\t:start\tCut off (n1: "n2',
    '0\t:invoke\t:write\t1',
    '0\t:ok\t:write\t1',
  ].join('\n');
  expect(parseHistory(text)).toMatchObject({ skipped: 2, format: 'jepsen-text' });
});

it('the history is extracted from the map of a whole Jepsen test', () => {
  const text = `{:name "etcd", :history [{:process 0, :type :invoke, :f :write, :value 1}
    {:process 0, :type :ok, :f :write, :value 1} {:process 1, :type :invoke, :f :read}
    {:process 1, :type :ok, :f :read, :value 2}]}`;
  expect(verdictOf(text)).toBe('violated');
  const { history } = parseHistory(text);
  expect(history.operations().map(({ line, completeLine }) => [line, completeLine])).toEqual([
    [1, 2],
    [2, 3],
  ]);
});

describe('comments before and between events are skipped', () => {
  const json = [
    '{"process":0,"type":"invoke","f":"write","value":1}',
    '{"process":0,"type":"ok","f":"write","value":1}',
  ];
  const edn = [
    '{:process 0 :type :invoke :f :write :value 1}',
    '{:process 0 :type :ok :f :write :value 1}',
  ];
  const span = ['{"client":0,"op":"write","value":1,"start":1,"end":2}'];
  it.each([
    ['JSON lines', json],
    ['a JSON array', ['[', `${json[0]!},`, json[1]!, ']']],
    ['operations', span],
    ['EDN', edn],
    ['history.txt', ['0\t:invoke\t:write\t1', '0\t:ok\t:write\t1']],
  ])('in %s', (_, lines) => {
    for (const mark of ['//', '# ', ';']) {
      const comment = `${mark} run 7, "seed": {3`;
      const text = [comment, '', comment, lines[0], comment, ...lines.slice(1)].join('\n');
      const { history } = parseHistory(text);
      expect(history.operations()).toMatchObject([{ f: 'write', status: 'ok' }]);
    }
  });
});

describe('values', () => {
  it('in EDN are parsed without loss', () => {
    const text =
      '{:process 0 :type :invoke :f :write :value [##NaN ##Inf ##-Inf \\u00e9 \\o101 \\formfeed "\\u00e9\\101" ' +
      '#{3 1 2} #:user{:name 1} #inst "2024-01-01" 1.5M 0.12345678901234567890M #_ gone é]}';
    expect(parseHistory(text).history.operation(0).input).toEqual([
      NaN,
      Infinity,
      -Infinity,
      'é',
      'A',
      '\f',
      'éA',
      [1, 2, 3],
      { 'user/name': 1 },
      '2024-01-01',
      1.5,
      '0.12345678901234567890',
      'é',
    ]);
  });

  it.each([
    ['JSON lines', (deep: string) => `{"process":0,"type":"invoke","f":"w","value":${deep}}`],
    ['a JSON array', (deep: string) => `[{"process":0,"type":"invoke","f":"w","value":${deep}}]`],
    ['EDN', (deep: string) => `{:process 0 :type :invoke :f :w :value ${deep}}`],
    ['history.txt', (deep: string) => `0\t:invoke\t:w\t${deep}`],
  ])('in %s may be nested 500 deep, and 5,000 deep is an error with a position', (_, write) => {
    const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);
    expect(parseHistory(write(nested(500))).history.length).toBe(1);
    expect(() => parseHistory(write(nested(5000)))).toThrow(matchMessage(/^line 1, column \d+/));
  });
});

it('invalid UTF-8 far into a file is reported with its line', () => {
  const line =
    '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write"}\n';
  const bytes = Buffer.from(
    `${line.repeat(5000)}{"process":0,"type":"invoke","f":"caf\xe9"}\n`,
    'latin1',
  );
  expect(() => parseHistory(bytes, { file: 'h' })).toThrow(/^h:10001: .*UTF-8/);
});

it('an invalid or missing time is reported with its line', () => {
  const line = (type: string, time: string): string =>
    `{"process":0,"type":"${type}","f":"write","value":1${time}}\n`;
  const read = (text: string) => (): unknown => parseHistory(text, { order: 'time' });
  expect(read(line('invoke', ',"time":"noon"'))).toThrow(
    matchMessage('line 1, column 1', '"noon"'),
  );
  expect(read(line('invoke', ',"time":1') + line('ok', ''))).toThrow(matchMessage('line 2'));
});

describe('transactions without processes', () => {
  const one = '{"type":"ok","value":[["append","x",1]]}';
  const two = '{"type":"ok","value":[["r","x",[1]]]}';

  it.each([
    ['JSON lines', `${one}\n${two}`],
    ['a JSON array', `[${one},${two}]`],
    ['EDN', '{:type :ok :value [[:append :x 1]]}\n{:type :ok :value [[:r :x [1]]]}'],
  ])('in %s each get their own process', (_, text) => {
    const { history } = parseHistory(text);
    expect([0, 1].map((index) => history.operation(index).process)).toEqual([0, 1]);
  });

  it('cannot be mixed with transactions that have one', () => {
    const named = '{"process":0,"type":"ok","value":[["r","x",[1]]]}';
    expect(() => parseHistory(`${one}\n${named}`)).toThrow(matchMessage('line 2, column 1'));
    expect(() => parseHistory(`${named}\n${one}`)).toThrow(matchMessage('line 2, column 1'));
  });
});

it('a process is the same whether it is written as a number or as a string', () => {
  const { history } = parseHistory(
    '{"process":"3","type":"invoke","f":"write","value":1}\n' +
      '{"process":3,"type":"ok","f":"write","value":1}\n' +
      '{"process":"03","type":"invoke","f":"read"}',
  );
  expect(history.operations().map(({ process, status }) => [process, status])).toEqual([
    ['3', 'ok'],
    ['03', 'info'],
  ]);
});

describe('reads marked final', () => {
  // The second client's last successful read was early. Its next request timed out, and it
  // continued as another process.
  const counter = (last: number): string => `
{:process 0, :type :invoke, :f :add, :value 1}
{:process 0, :type :ok, :f :add, :value 1}
{:process 1, :type :invoke, :f :read}
{:process 1, :type :ok, :f :read, :value 0}
{:process 1, :type :invoke, :f :add, :value 2}
{:process 1, :type :info, :f :add, :value 2}
{:process 2, :type :invoke, :f :read, :final? true}
{:process 2, :type :ok, :f :read, :value ${last}, :final? true}`;

  it('select the eventual-counter model, which checks only them', () => {
    const verdict = (last: number) => check(parseHistory(counter(last)).history);
    expect(verdict(3)).toMatchObject({ model: 'eventual-counter', verdict: 'holds' });
    expect(verdict(1).verdict).toBe('holds');
    expect(verdict(2)).toMatchObject({ verdict: 'violated', core: [0, 2, 3] });
  });

  it('stay final after a round trip', () => {
    const { history } = parseHistory(counter(3));
    const again = parseHistory(writeJsonl(history)).history;
    expect(again.operations().map((op) => op.final)).toEqual([
      undefined,
      undefined,
      undefined,
      true,
    ]);
  });
});

describe('times in nanoseconds since 1970', () => {
  it('keep all their digits after a round trip', () => {
    const at = (ns: number): string => `1766020000123456${String(ns).padStart(3, '0')}`;
    const text =
      `{"process":0,"type":"invoke","f":"write","value":1,"time":${at(100)}}\n` +
      `{"process":0,"type":"ok","f":"write","value":1,"time":${at(789)}}\n` +
      `{"process":1,"type":"invoke","f":"read","time":${at(790)}}\n` +
      `{"process":1,"type":"ok","f":"read","value":null,"time":${at(999)}}\n`;
    const once = parseHistory(text, { order: 'time' }).history;
    const written = writeJsonl(once);
    expect(written).toContain('"time":1766020000123456.789');
    const twice = parseHistory(written, { order: 'time' }).history;
    expect(twice.operations().map(({ invoke }) => invoke)).toEqual([0, 2]);
    expect(writeJsonl(twice)).toBe(written);
  });
});

describe('an explanation shows the interval of each operation', () => {
  const lines = [
    '{"process":0,"type":"invoke","f":"write","value":1}',
    '{"process":0,"type":"ok","f":"write","value":1}',
    '{"process":1,"type":"invoke","f":"read"}',
    '{"process":1,"type":"ok","f":"read","value":null}',
  ];
  const explained = (text: string): string => check(parseHistory(text).history).explanation;

  it('as lines, as event numbers if events share a line, or as the recorded times', () => {
    expect(explained(lines.join('\n'))).toContain('line 3 - line 4');
    expect(explained(`[${lines.join(',')}]`)).toContain('event 2 - event 3');
    const operations = spans([
      { client: 1, f: 'write', value: 1, call: '1', end: '2' },
      { client: 2, f: 'read', value: 5, call: '3', end: '4' },
    ]);
    expect(explained(operations)).toContain('line 2: 3 - 4');
  });
});
