import type { OpenScenario } from '../../../src/page/playground/engine/open-scenario.ts';

/** Chinese technical writing leaves these as they are. */
const TERMS = [
  ...['Raft', 'Multi', 'Paxos', 'Redis', 'Saga', 'Web', 'Try', 'Confirm', 'Cancel'],
  ...['fencing', 'token', 'znode', 'zxid', 'null', 'true', 'false'],
];
const UNITS = ['us', 'ms', 'min', 'ppm'];
const WORD = /[A-Za-z\d]+/g;
/** A field of a message, such as `term=1`, or a path, such as `/lock/x`. */
const CODE = /\w+=[\w./-]+|(?<!\w)\/\w+\/[\w/-]*/g;

/**
 * Lists the English words in a Chinese text. Acronyms and identifiers such as `n1`, `nextIndex` and
 * `AppendEntries` do not count.
 * @param allowed The scenario's node names, keys, values and message types.
 */
export function listEnglishWords(text: string, allowed: readonly string[]): string[] {
  const known = new Set([...TERMS, ...UNITS, ...(allowed.join(' ').match(WORD) ?? [])]);
  return [...new Set(text.replaceAll(CODE, ' ').match(WORD))].filter(
    (word) => /^[A-Za-z][a-z]+$/.test(word) && !known.has(word),
  );
}

/** The accounts that an order changes, and the key of a log that a scenario starts with. */
const BUILT_IN_KEYS = ['merchant', 'stock', 'sold', 'planted'];

/** Lists the names of a run's nodes and tiers, and its keys, values and message types. */
export function listNames({ run: { model }, document: { config } }: OpenScenario): string[] {
  const messages = Array.from({ length: model.count }, (_, row) => {
    const { type = '', key = '' } = (model.payload(row) ?? {}) as Record<string, string>;
    return `${/^[A-Z]/.test(type) ? type : ''} ${key}`;
  });
  const values = model.data.head.operations.map(({ key, input, output }) =>
    JSON.stringify([key, input, output]),
  );
  const tiers = Object.keys(config?.['tiers'] ?? {});
  return [...new Set([...BUILT_IN_KEYS, ...model.names, ...tiers, ...messages, ...values])];
}
