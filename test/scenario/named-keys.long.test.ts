import { describe, expect, it } from 'vitest';

import { runText, violatedOf } from '../protocols/run-text.ts';

const run = (workload: string, rest = '') =>
  runText(`protocol: raft
topology: { servers: 3, clients: 2 }
duration: 1s
workload: { mix: { read: 1, write: 1 }, ${workload} }
${rest}`);

describe('named workload keys', () => {
  it('are the only keys of the history, including the final reads', () => {
    const result = run('keyNames: [cart, search]');
    expect(new Set(result.history.columns.keys)).toEqual(new Set(['cart', 'search']));
    const names = result.figures.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['cart-availability', 'search-availability']));
  });

  it('are limited to the first ones by a number of keys', () => {
    expect(run('keys: 1, keyNames: [cart, search]').history.columns.keys).toEqual(['cart']);
  });

  it('fail a bound on a key that was never requested', () => {
    const require = 'require: { metrics: { rare-availability: { atLeast: 1% } } }';
    const result = run('keys: [a, b, c, rare], skew: 10, operations: 2', require);
    expect(violatedOf(result)).toEqual(['expectations-met']);
  });

  it.each([
    ['keys: [cart, cart]', '', 'listed twice'],
    ['keys: 3, keyNames: [a, b]', '', 'only 2 of 3'],
    ['keys: []', '', 'list of names'],
    ['keys: [cart]', 'require: { metrics: { card-availability: {} } }', 'cart-availability'],
  ])('are checked when the file is read: %s %s', (workload, rest, phrase) => {
    expect(() => run(workload, rest)).toThrow(phrase);
  });
});
