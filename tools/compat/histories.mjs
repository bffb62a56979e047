// Histories whose verdicts each release records: every format, level and kind of model, both ways.

const jsonl = (...operations) =>
  operations
    .flatMap(([process, f, input, output, type = 'ok']) => [
      { process, type: 'invoke', f, key: 'x', value: input },
      { process, type, f, key: 'x', value: output },
    ])
    .map((event) => `${JSON.stringify(event)}\n`)
    .join('');
const edn = (...operations) =>
  operations
    .flatMap(([process, f, input, output]) => [
      `{:process ${process}, :type :invoke, :f :${f}, :value ${input}}\n`,
      `{:process ${process}, :type :ok, :f :${f}, :value ${output}}\n`,
    ])
    .join('');
const csv = (...rows) =>
  ['client,op,key,value,start,end', ...rows.map((row, at) => `${row},${2 * at},${2 * at + 1}`)]
    .map((line) => `${line}\n`)
    .join('');

const JOBS = `export default {
  name: 'jobs',
  functions: ['offer', 'consume'],
  init: () => 'none',
  step(state, { f }) {
    if (f === 'offer') return state === 'none' ? 'open' : undefined;
    return state === 'open' ? 'done' : undefined;
  },
};
`;
const STOCK = `export default {
  name: 'stock',
  functions: ['supply', 'take', 'read'],
  init: () => 0,
  step(count, { f, input, output }) {
    if (f === 'read') return output === undefined || output === count ? count : undefined;
    if (f === 'supply') return count + input;
    return input <= count ? count - input : undefined;
  },
};
`;

const _ = undefined;
const WRITES = [
  [0, 'write', 1, 1],
  [0, 'write', 2, 2],
];
const APPEND = [0, 'txn', '[[:append :x 1]]', '[[:append :x 1]]'];
const skewed = (process, read, written) => [
  process,
  'txn',
  `[[:r :${read} nil] [:append :${written} 1]]`,
  `[[:r :${read} []] [:append :${written} 1]]`,
];

/** The files, by their path in a project. */
export const HISTORY_FILES = {
  'jobs.mjs': JOBS,
  'stock.mjs': STOCK,
  'fresh.jsonl': jsonl(...WRITES, [1, 'read', _, 2]),
  'stale.jsonl': jsonl(...WRITES, [1, 'read', _, 1]),
  'backwards.jsonl': jsonl(...WRITES, [1, 'read', _, 2], [1, 'read', _, 1]),
  'unknown-write.jsonl': jsonl(WRITES[0], [0, 'write', 2, _, 'info'], [1, 'read', _, 2]),
  'failed-write.jsonl': jsonl(WRITES[0], [0, 'write', 2, _, 'fail'], [1, 'read', _, 2]),
  'counter.jsonl': jsonl([0, 'add', 2, 2], [1, 'read', _, 2]),
  'lost-add.jsonl': jsonl([0, 'add', 2, 2], [0, 'add', 3, 3], [1, 'read', _, 3]),
  'queue.jsonl': jsonl([0, 'enqueue', 1, 1], [0, 'enqueue', 2, 2], [1, 'dequeue', _, 1]),
  'overtaken.jsonl': jsonl([0, 'enqueue', 1, 1], [0, 'enqueue', 2, 2], [1, 'dequeue', _, 2]),
  'lock.jsonl': jsonl([0, 'acquire'], [0, 'release'], [1, 'acquire']),
  'two-holders.jsonl': jsonl([0, 'acquire'], [1, 'acquire']),
  'fresh.edn': edn(...WRITES, [1, 'cas', '[2 3]', '[2 3]'], [1, 'read', 'nil', 3]),
  'stale.edn': edn(...WRITES, [1, 'read', 'nil', 1]),
  'append.edn': edn(APPEND, [1, 'txn', '[[:r :x nil]]', '[[:r :x [1]]]']),
  'write-skew.edn': edn(skewed(0, 'x', 'y'), skewed(1, 'y', 'x'), [
    2,
    'txn',
    '[[:r :x nil] [:r :y nil]]',
    '[[:r :x [1]] [:r :y [1]]]',
  ]),
  'fresh.csv': csv('0,write,x,1', '0,write,x,2', '1,read,x,2'),
  'stale.csv': csv('0,write,x,1', '0,write,x,2', '1,read,x,1'),
  'jobs.jsonl': jsonl([0, 'offer'], [1, 'consume']),
  'consumed-twice.jsonl': jsonl([0, 'offer'], [1, 'consume'], [2, 'consume']),
  'stock.csv': csv('0,supply,x,5', '1,take,x,2', '1,read,x,3'),
  'oversold.csv': csv('0,supply,x,5', '1,take,x,7', '1,read,x,5'),
};

/** The arguments of `splitbrain check`. */
export const HISTORY_CHECKS = [
  ...['fresh', 'stale', 'backwards'].flatMap((name) =>
    ['linearizable', 'sequential', 'causal'].map((level) => `${name}.jsonl -c ${level}`),
  ),
  ...['unknown-write.jsonl', 'failed-write.jsonl', 'queue.jsonl', 'overtaken.jsonl'],
  ...['counter.jsonl --model counter', 'lost-add.jsonl --model counter'],
  ...['lock.jsonl', 'two-holders.jsonl', 'fresh.edn', 'stale.edn', 'fresh.csv', 'stale.csv'],
  ...['append.edn', 'write-skew.edn', 'write-skew.edn -c snapshot-isolation'],
  ...['jobs.jsonl --model ./jobs.mjs', 'consumed-twice.jsonl --model ./jobs.mjs'],
  ...['stock.csv --model ./stock.mjs', 'oversold.csv --model ./stock.mjs'],
].map((line) => line.split(' '));
