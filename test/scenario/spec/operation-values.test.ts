import { describe, expect, it } from 'vitest';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/registry.ts';
import { outcomeOf } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/run/run.ts';
import { shippedProtocols } from '../../protocols/shipped.ts';
import { problemsOf, scenarioText, unmark, warningsOf } from './marked-file.ts';

const BANK = ['commit', 'three-phase', 'paxos-commit', 'percolator', 'tcc', 'saga'];
const TWO_BOOKS = ['messaging', 'notification'];
const LOCKS = ['redlock', 'zookeeper', 'etcd'];

/** A scenario with one scripted operation; `step`: what follows its client. */
function scripted(protocol: string, step: string): string {
  return scenarioText(
    [
      `protocol: ${protocol}`,
      `topology: { servers: ${TWO_BOOKS.includes(protocol) ? 3 : 4}, clients: 2 }`,
      'workload: { mix: { read: 1 } }',
      `script: [{ at: 1ms, client: c1, ${step} }]`,
    ].join('\n'),
  );
}

/** `@@` marks the place of the complaint. */
function told(protocol: string, step: string): { found: string[]; there: boolean } {
  const { text, places } = unmark(scripted(protocol, step));
  const problems = problemsOf(text);
  return {
    found: problems.texts.map((one) => one.replace('script[0].', '')),
    there: problems.places.join(' ') === places.join(' '),
  };
}

describe('the value of a scripted operation is refused where it is written, with the shape that is wanted', () => {
  const bank = [...BANK, ...TWO_BOOKS].flatMap((protocol): [string, string, string][] => [
    [
      protocol,
      'do: transfer, key: x, value: { to: y, @@amout: 30 }',
      'value.amout: transfer takes { to: y, amount: 30 }, and no "amout" / did you mean "amount"?',
    ],
    [
      protocol,
      'do: transfer, key: x, value: { to: y, amount: @@"30" }',
      'value.amount: transfer takes { to: y, amount: 30 }, and amount is "30" / write a whole number of 1 or more (30)',
    ],
    [
      protocol,
      'do: order, key: x, @@value: {}',
      'value: order takes { price: 7 }, and price is missing / write price',
    ],
  ]);
  const raft: [string, string, string][] = [
    [
      'raft',
      'do: cas, key: x, value: @@3',
      'value: cas takes [expected, new], not 3 / write value: [1, 2]',
    ],
    [
      'raft',
      'do: append, key: x, @@value: { a: 1 }',
      'value: append takes text, not {"a":1} / write value: \'a\'',
    ],
  ];

  it.each([...bank, ...raft])('%s: %s', (protocol, step, said) => {
    const { found, there } = told(protocol, step);
    expect(found).toEqual([said]);
    expect(there).toBe(true);
  });

  it('who pays himself is told so, unless payer and payee are in two books', () => {
    const step = 'do: transfer, key: x, value: { to: x, amount: 3 }';
    for (const protocol of BANK)
      expect(told(protocol, step).found).toEqual([
        'value.to: x cannot pay itself / name another account in `to` or `key`',
      ]);
    for (const protocol of TWO_BOOKS) expect(told(protocol, step).found).toEqual([]);
  });

  it('every operation of every protocol is looked at: none takes just anything without a word', () => {
    for (const { name, operations } of shippedProtocols())
      for (const f of operations.filter((one) => one !== 'write')) {
        const step = `do: ${f}, key: x, value: { what: ever }`;
        const { length } = told(name, step).found;
        expect([name, f, length || warningsOf(scripted(name, step)).length]).toEqual([name, f, 1]);
      }
  });
});

describe('a value that an operation does not look at is accepted, with a warning', () => {
  const READS =
    'read takes no value: it only reads; what it must answer stands in require: { outcomes: { id: { ok: ... } } } / remove `value`';
  const bank = [...BANK, ...TWO_BOOKS].flatMap((protocol): [string, string, string][] => [
    [protocol, 'do: read, key: x, value: 5', `value: ${READS}`],
    [
      protocol,
      'do: audit, key: x, value: "x, y"',
      'value: audit takes a list of accounts, not "x, y" / write value: [x, y]',
    ],
    [
      protocol,
      'do: transfer, key: x, value: { to: y, amount: 3, memo: rent }',
      'value.memo: transfer takes { to: y, amount: 30 }, and no "memo" / remove memo',
    ],
  ]);
  const locks = LOCKS.flatMap((protocol): [string, string, string][] => [
    [
      protocol,
      'do: increment, key: x, value: 5',
      'value: increment takes no value: it adds 1 under the lock / remove `value`',
    ],
    [
      protocol,
      'do: read, key: x, value: 5',
      'value: read takes no value: it reads under the lock / remove `value`',
    ],
  ]);
  const others: [string, string, string][] = [
    ['raft', 'do: read, key: x, value: 3', `value: ${READS}`],
    [
      'raft',
      'do: delete, key: x, value: 3',
      'value: delete takes no value: it removes the key / remove `value`',
    ],
    [
      'raft',
      'do: cas, key: x, value: [1, 2, 3]',
      'value: cas takes [expected, new], not [1,2,3] / write value: [1, 2]',
    ],
    ['raft', 'do: append, key: x, value: 7', "value: append takes text, not 7 / write value: '7'"],
    [
      'raft',
      'do: write, key: x',
      'value: write needs a value: without one it writes null, as if nobody had written / write value: 1',
    ],
    ['raft', 'do: append, key: x', "value: append needs a value: text / write value: 'a'"],
    [
      'notification',
      'do: change, key: x, value: 2',
      'value: change takes no value: it moves the key to its next version / remove `value`',
    ],
  ];

  it('null that is written down is meant', () => {
    expect(warningsOf(scripted('raft', 'do: write, key: x, value: null'))).toEqual([]);
  });

  it.each(LOCKS)('%s: it does not mislead the checker', (protocol) => {
    const text = scripted(protocol, 'do: increment, key: x, value: 5');
    const { properties } = runScenario(compileScenario(text, 't.yaml', PROTOCOLS), { seed: '1' });
    expect(outcomeOf(properties)).toBe('passed');
  });

  it.each([...bank, ...locks, ...others])('%s: %s', (protocol, step, said) => {
    const found = warningsOf(scripted(protocol, step));
    expect(found.map((one) => one.replace('script[0].', ''))).toEqual([said]);
  });
});
