// Compares `splitbrain check` with `JSON.parse`, Porcupine and Elle on the same histories.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { importSource } from '../build/bundle.mjs';
import { commandOf, cost, median, memory, ratio } from './cost.mjs';

const ROUNDS = 3;
/** If the other tool takes longer, it runs only once. */
const MAX_REPEATED_S = 5;
/** Without a limit, Porcupine would fill the memory on one of the histories. */
const PORCUPINE_LIMIT_S = 30;
const ABOVE_START = 'without Node.js start-up';

/** The baseline: a program that only parses each line. */
const PARSE = `
import { createReadStream } from 'node:fs';
let rest = '';
let events = 0;
for await (const chunk of createReadStream(process.argv[2], { encoding: 'utf8', highWaterMark: 1 << 18 })) {
  const lines = (rest + chunk).split('\\n');
  rest = lines.pop();
  for (const line of lines) events += JSON.parse(line).process >= 0 ? 1 : 0;
}
`;

const MILLION = { operations: 1_000_000 };
const PARSED = {
  'one register': { ...MILLION, model: 'register' },
  '1,000 registers': { ...MILLION, keys: 1000, model: 'kv' },
};
const UNKNOWN_CAS = { kind: 'cas', clients: 5, crashedPerMille: 20, model: 'cas-register' };
const LINEARIZED = {
  '10,000 on one register, one stale read': {
    operations: 10_000,
    staleRead: true,
    model: 'register',
  },
  '30,000 on one register': { operations: 30_000, model: 'register' },
  'a million on 1,000 registers': PARSED['1,000 registers'],
  '10,000 with compare-and-set': { kind: 'cas', operations: 10_000, model: 'cas-register' },
  '30,000 with compare-and-set': { kind: 'cas', operations: 30_000, model: 'cas-register' },
  // The hardest cases for a search: high concurrency, unknown outcomes and repeated values.
  '10,000 from 50 clients, one stale read': {
    operations: 10_000,
    clients: 50,
    staleRead: true,
    model: 'register',
  },
  '10,000, 5% of writes with unknown outcome': {
    operations: 10_000,
    crashedPerMille: 50,
    model: 'register',
  },
  '10,000 with compare-and-set, 20 clients': {
    kind: 'cas',
    operations: 10_000,
    clients: 20,
    model: 'cas-register',
  },
  '5,000 with compare-and-set, 5 clients, 2% unknown': { ...UNKNOWN_CAS, operations: 5000 },
  '20,000 of the same': { ...UNKNOWN_CAS, operations: 20_000 },
};
const SERIALIZED = {
  'list-append, 100,000': { kind: 'list-append', transactions: 100_000 },
  'list-append, 10,000, with write skew': {
    kind: 'list-append',
    transactions: 10_000,
    store: 'snapshots',
  },
  'rw-register, 10,000': { kind: 'rw-register', transactions: 10_000 },
  'rw-register, 100,000': { kind: 'rw-register', transactions: 100_000 },
};

const source = (root, name) => importSource(root, join(root, 'src', name));

function written(folder, name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Returns a function that writes a register history to a file. */
async function registers({ root, folder }) {
  const { writeJsonl } = await source(root, 'history/formats/write-jsonl.ts');
  const { generateHistory } = await source(root, 'bench/checker/generate-history.ts');
  const usual = { kind: 'register', clients: 10, keys: 1, crashedPerMille: 0, staleRead: false };
  return (options) =>
    written(
      folder,
      'history.jsonl',
      writeJsonl(generateHistory({ ...usual, ...options, seed: 1 })),
    );
}

/** Returns a function that writes a transaction history in Jepsen's EDN format. */
async function transactions({ root, folder }) {
  const { writeJsonl } = await source(root, 'history/formats/write-jsonl.ts');
  const { generateTransactions } = await source(root, 'bench/checker/generate-transactions.ts');
  const usual = { clients: 20, keys: 10, writesPerKey: 100, store: 'serial', staleRead: false };
  return (options) => {
    const lines = writeJsonl(generateTransactions({ ...usual, ...options, seed: 1 }));
    const events = lines.trimEnd().split('\n').map(JSON.parse);
    const maps = events.map(
      ({ process, type, f, value }, index) =>
        `{:index ${index}, :time ${index}, :process ${process}, :type :${type}, :f :${f}, :value ${edn(value)}}\n`,
    );
    return written(folder, 'history.edn', maps.join(''));
  };
}

function edn(value) {
  if (Array.isArray(value)) return `[${value.map(edn).join(' ')}]`;
  return typeof value === 'string' ? `:${value}` : String(value ?? 'nil');
}

/**
 * Runs both tools alternately, and returns the cells of a row. Both must exit with `code`, so a
 * different verdict aborts.
 */
async function pairs(ours, theirs, { cwd, code = 0, limitS = 300 }) {
  const options = { cwd, codes: [code], limitS };
  const all = [];
  while (all.length < ROUNDS) {
    const bare = await cost([process.execPath, '-e', '0'], { cwd });
    const own = await cost(ours, options);
    const other = await cost(theirs, options);
    if (other === null) return [`peer timed out after ${limitS} s`, '', memory(own.mebibytes), ''];
    all.push({ bare, own, other });
    if (all[0].other.seconds > MAX_REPEATED_S) break;
  }
  const peak = (which) => memory(median(all.map((round) => round[which].mebibytes)));
  const seconds = (which) => median(all.map((round) => round[which].seconds));
  const [bare, own, other] = ['bare', 'own', 'other'].map(seconds);
  return [ratio(own / other), ratio((own - bare) / other), peak('own'), peak('other')];
}

/** Returns one row per history: its name and the results of `measure`. */
async function rowsOf(histories, fileOf, measure) {
  const rows = [];
  for (const [name, options] of Object.entries(histories))
    rows.push([name, ...(await measure(fileOf(options), options))]);
  return rows;
}

export const parse = {
  heads: ['history of a million operations', 'time relative to JSON.parse', 'memory'],
  async rows(places) {
    const { root, folder } = places;
    const program = written(folder, 'parse.mjs', PARSE);
    return rowsOf(PARSED, await registers(places), async (file, { model }) => {
      const ours = commandOf(root, 'check', file, '--model', model);
      const [time, , peak] = await pairs(ours, [process.execPath, program, file], { cwd: folder });
      return [time, peak];
    });
  },
};

export const porcupine = {
  needs: 'porcupine',
  heads: ['history', 'time relative to Porcupine', ABOVE_START, 'memory', 'Porcupine memory'],
  async rows(places) {
    return rowsOf(LINEARIZED, await registers(places), (file, { model, staleRead }) => {
      const ours = commandOf(places.root, 'check', file, '--model', model);
      return pairs(ours, [places.porcupine, file], {
        cwd: places.folder,
        code: staleRead === true ? 1 : 0,
        limitS: PORCUPINE_LIMIT_S,
      });
    });
  },
};

export const elle = {
  needs: 'elle',
  heads: ['transactions', 'time relative to Elle', ABOVE_START, 'memory', 'Elle memory'],
  async rows(places) {
    return rowsOf(SERIALIZED, await transactions(places), (file, { kind, store }) => {
      const ours = commandOf(places.root, 'check', file, '--consistency', 'serializable');
      return pairs(ours, [places.elle, file, kind], {
        cwd: places.folder,
        code: store === 'snapshots' ? 1 : 0,
      });
    });
  },
};
