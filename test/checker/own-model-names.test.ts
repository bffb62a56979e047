import { describe, expect, it } from 'vitest';

import { check, checkAll } from '../../src/checker/index.ts';
import { parseHistory } from '../../src/history/index.ts';

/** A name from each list of the readers and the built-in models, and one from none. */
const NAMES = [
  'other',
  'read',
  'contains',
  'dequeue',
  'consume',
  'take',
  'write',
  'add',
  'acquire',
];

const allows = (output, answer) => output === undefined || output === answer;

/** Each is the step of the operation X, beside `fill`, which adds its argument to a total. */
const STEPS = {
  clear: (total) => (total > 0 ? 0 : undefined),
  query: (total, { output }) => (allows(output, total === 0 ? null : total) ? total : undefined),
  strictQuery: (total, { output }) => (output === (total || undefined) ? total : undefined),
  subtract: (total, { input }) => (input <= total ? total - input : undefined),
  count: (total, { input }) => total + (input ?? 1),
  trySubtract(total, { input, output }) {
    if (!allows(output, input <= total)) return undefined;
    return input <= total ? total - input : total;
  },
  takeAll: (total, { output }) => (allows(output, total === 0 ? null : total) ? 0 : undefined),
};

const toJson = (...lines) => lines.map((line) => JSON.stringify(line)).join('\n');
const events = (...operations) =>
  toJson(
    ...operations.flatMap(([f, input, output, type = 'ok']) => [
      { process: 0, type: 'invoke', f, value: input },
      { process: 0, type, f, value: output },
    ]),
  );
const completions = (...operations) =>
  toJson(...operations.map(([f, value]) => ({ process: 0, type: 'ok', f, value })));
const rows = (header, ...lines) =>
  [
    `client,${header},start,end`,
    ...lines.map((line, index) => `0,${line},${2 * index},${2 * index + 1}`),
  ].join('\n');
const edn = (...operations) =>
  operations
    .flatMap(([f, input, output]) => [
      `{:process 0, :type :invoke, :f :${f}, :value ${input}}`,
      `{:process 0, :type :ok, :f :${f}, :value ${output}}`,
    ])
    .join('\n');

const FILL = ['fill', 5];
const _ = undefined;

// prettier-ignore
const CASES = [
  ['needs no result', 'clear', events(FILL, ['X']), 'holds'],
  ['needs no result, and is impossible', 'clear', events(FILL, ['X'], ['X']), 'violated'],
  ['needs no value column', 'count', rows('op', 'X', 'X'), 'holds'],
  ['is a query without a result', 'query', events(FILL, ['X']), 'inconclusive'],
  ['is a query that always fails', 'query', events(FILL, ['X', _, _, 'fail']), 'untested'],
  ['returns undefined, as the model expects', 'strictQuery', events(['X'], FILL, ['X', _, 5]), 'holds'],
  ['returns undefined too late', 'strictQuery', events(FILL, ['X']), 'violated'],
  ['never records its optional result', 'trySubtract', events(FILL, ['X', 2]), 'holds'],
  ['loses one of its results', 'takeAll', events(FILL, ['X', _, 5], FILL, ['X']), 'inconclusive'],
  ['has its argument in the completion', 'subtract', events(FILL, ['X', _, 2]), 'holds'],
  ['has too large an argument there', 'subtract', events(FILL, ['X', _, 7]), 'violated'],
  ['has a result, and a default argument', 'count', events(['X', _, 'done'], ['total', _, 1]), 'holds'],
  ['has its argument in "value"', 'subtract', rows('op,value', 'fill,5', 'X,2', 'total,3'), 'holds'],
  ['has too large an argument in "value"', 'subtract', rows('op,value', 'fill,5', 'X,7'), 'violated'],
  ['has an optional argument in "value"', 'count', rows('op,value', 'X,4', 'X,', 'total,5'), 'holds'],
  ['has its result in "value"', 'query', rows('op,value', 'X,', 'fill,5', 'X,5'), 'holds'],
  ['has a wrong result in "value"', 'query', rows('op,value', 'fill,5', 'X,4'), 'violated'],
  ['finds nothing too late', 'query', rows('op,value', 'fill,5', 'X,'), 'violated'],
  ['changes the state, and has a wrong result', 'takeAll', rows('op,value', 'fill,5', 'X,4'), 'violated'],
  ['has "value" beside "output"', 'trySubtract', rows('op,value,output', 'fill,5,', 'X,2,true', 'X,4,false'), 'holds'],
  ['has "value" beside a wrong "output"', 'trySubtract', rows('op,value,output', 'fill,5,', 'X,2,false'), 'violated'],
  ['has "value" beside "input"', 'query', rows('op,input,value', 'fill,5,', 'X,k,4'), 'violated'],
  ['has "value" beside an empty "output"', 'query', rows('op,value,output', 'fill,5,', 'X,5,'), 'holds'],
  ['has a wrong "value" beside an empty "output"', 'query', rows('op,value,output', 'fill,5,', 'X,4,'), 'violated'],
  ['has "value" beside an empty "input"', 'subtract', rows('op,input,value', 'fill,5,', 'X,,7'), 'violated'],
  ['has the only checked result', 'takeAll', events(FILL, ['total', _, _, 'info'], ['X', _, 5]), 'holds'],
  ['is a query that gets 404', 'query', rows('op,value,status', 'fill,5,200', 'X,,404'), 'violated'],
  ['is a change that gets 404', 'subtract', rows('op,value,status', 'fill,5,200', 'X,7,404', 'total,5,200'), 'holds'],
  ['has only a completion', 'subtract', completions(FILL, ['X', 2], ['total', 3]), 'inconclusive'],
  ['has only an impossible completion', 'subtract', completions(FILL, ['X', 7]), 'violated'],
  ['returns nil in a Jepsen file', 'query', edn(['fill', 5, 5], ['X', 'nil', 'nil']), 'violated'],
  ['returns nil, which an option ignores', 'query', edn(['fill', 5, 5], ['X', 'nil', 'nil'], ['X', 'nil', 5]), 'holds', { nilRead: 'unknown' }],
];

function createModel(name, kind) {
  return {
    name: 'total',
    functions: ['fill', 'total', name],
    init: () => 0,
    step(total, call) {
      if (call.f === 'fill') return total + call.input;
      return STEPS[call.f === 'total' ? 'query' : kind](total, call);
    },
    isPure: ({ f }) => f === name && kind === 'query',
  };
}

const summarize = ({ verdict, vacuous }) => (verdict === 'holds' && vacuous ? 'untested' : verdict);

describe("the name of an operation decides nothing for a user's model", () => {
  it.each(CASES)('if the operation %s', (_what, kind, text, expected, options = {}) => {
    const read = (name) => parseHistory(text.replaceAll('X', name)).history;
    const given = (name) => ({ model: createModel(name, kind), ...options });
    const verdicts = NAMES.map((name) => [name, summarize(check(read(name), given(name)))]);
    expect(verdicts).toEqual(NAMES.map((name) => [name, expected]));
    const [level] = checkAll(read('take'), { ...given('take'), only: ['linearizable'] }).verdicts;
    expect(summarize(level)).toBe(expected);
  });
});

it('names an operation whose result the model would check, but that never has one', () => {
  const listNotes = (kind) =>
    check(parseHistory(events(FILL, ['X', 2], ['total', _, 3])).history, {
      model: createModel('X', kind),
    }).notes;
  expect(listNotes('trySubtract')).toEqual([expect.stringContaining(' X ')]);
  expect(listNotes('subtract')).toBeUndefined();
});

it('still requires the result of a built-in query', () => {
  const { history } = parseHistory(events(['write', 1], ['read'], ['read', _, 1]));
  expect(check(history, { model: 'register' }).verdict).toBe('inconclusive');
});
