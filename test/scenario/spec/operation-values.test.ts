import { describe, expect, it } from 'vitest';
import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { getOutcome } from '../../../src/scenario/run/run-result.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { matchMessage } from '../../message.ts';
import { shippedProtocols } from '../../protocols/shipped.ts';
import { findProblems, scenarioText, unmark, listWarnings } from './marked-file.ts';

const BANK = ['commit', 'three-phase', 'paxos-commit', 'percolator', 'tcc', 'saga'];
const TWO_BOOKS = ['messaging', 'notification'];
const LOCKS = ['redlock', 'zookeeper', 'etcd'];

/** Returns a scenario with one scripted operation. `step` has the keys that follow `client`. */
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

/** Compiles a step, and returns its errors and whether they are at the `@@` marks. */
function compileStep(protocol: string, step: string): { found: string[]; there: boolean } {
  const { text, places } = unmark(scripted(protocol, step));
  const problems = findProblems(text);
  return {
    found: problems.texts.map((one) => one.replace('script[0].', '')),
    there: problems.places.join(' ') === places.join(' '),
  };
}

describe('an invalid operation value is rejected with its position and the expected shape', () => {
  const bank = [...BANK, ...TWO_BOOKS].flatMap((protocol): [string, string, unknown][] => [
    [
      protocol,
      'do: transfer, key: x, value: { to: y, @@amout: 30 }',
      matchMessage('value.amout:', 'transfer', 30, '"amout"', '"amount"'),
    ],
    [
      protocol,
      'do: transfer, key: x, value: { to: y, amount: @@"30" }',
      matchMessage('value.amount:', 'transfer', 30, '"30"', 1),
    ],
    [protocol, 'do: order, key: x, @@value: {}', matchMessage('value:', 'order', 7)],
  ]);
  const raft: [string, string, unknown][] = [
    [
      'raft',
      'do: cas, key: x, value: @@3',
      matchMessage('value:', 'cas', '[expected, new]', 3, '[1, 2]'),
    ],
    ['raft', 'do: append, key: x, @@value: { a: 1 }', matchMessage('value:', 'append', '{"a":1}')],
  ];

  it.each([...bank, ...raft])('%s: %s', (protocol, step, expected) => {
    const { found, there } = compileStep(protocol, step);
    expect(found).toEqual([expected]);
    expect(there).toBe(true);
  });

  it('a transfer to the same account is rejected, unless the accounts are in different stores', () => {
    const step = 'do: transfer, key: x, value: { to: x, amount: 3 }';
    for (const protocol of BANK)
      expect(compileStep(protocol, step).found).toEqual([
        matchMessage('value.to:', 'x', 'to', 'key'),
      ]);
    for (const protocol of TWO_BOOKS) expect(compileStep(protocol, step).found).toEqual([]);
  });

  it('every operation of every protocol validates its value', () => {
    for (const { name, operations } of shippedProtocols())
      for (const f of operations.filter((one) => one !== 'write')) {
        const step = `do: ${f}, key: x, value: { what: ever }`;
        const { length } = compileStep(name, step).found;
        expect([name, f, length || listWarnings(scripted(name, step)).length]).toEqual([
          name,
          f,
          1,
        ]);
      }
  });
});

describe('a value that an operation ignores is accepted with a warning', () => {
  const bank = [...BANK, ...TWO_BOOKS].flatMap((protocol): [string, string, unknown][] => [
    [protocol, 'do: read, key: x, value: 5', matchMessage('value:', 'read', 'outcomes')],
    [
      protocol,
      'do: audit, key: x, value: "x, y"',
      matchMessage('value:', 'audit', '"x, y"', '[x, y]'),
    ],
    [
      protocol,
      'do: transfer, key: x, value: { to: y, amount: 3, memo: rent }',
      matchMessage('value.memo:', 'transfer', 30, '"memo"'),
    ],
  ]);
  const locks = LOCKS.flatMap((protocol): [string, string, unknown][] => [
    [protocol, 'do: increment, key: x, value: 5', matchMessage('value:', 'increment', 1, 'value')],
    [protocol, 'do: read, key: x, value: 5', matchMessage('value:', 'read', 'value')],
  ]);
  const others: [string, string, unknown][] = [
    ['raft', 'do: read, key: x, value: 3', matchMessage('value:', 'read', 'outcomes')],
    ['raft', 'do: delete, key: x, value: 3', matchMessage('value:', 'delete', 'value')],
    [
      'raft',
      'do: cas, key: x, value: [1, 2, 3]',
      matchMessage('value:', 'cas', '[expected, new]', '[1,2,3]', '[1, 2]'),
    ],
    ['raft', 'do: append, key: x, value: 7', matchMessage('value:', 'append', 7, "'7'")],
    ['raft', 'do: write, key: x', matchMessage('value:', 'write', 1)],
    ['raft', 'do: append, key: x', matchMessage('value:')],
    ['notification', 'do: change, key: x, value: 2', matchMessage('value:', 'change', 'value')],
  ];

  it('an explicit null gets no warning', () => {
    expect(listWarnings(scripted('raft', 'do: write, key: x, value: null'))).toEqual([]);
  });

  it.each(LOCKS)('%s: the value does not affect the checker', (protocol) => {
    const text = scripted(protocol, 'do: increment, key: x, value: 5');
    const { properties } = runScenario(compileScenario(text, 't.yaml', PROTOCOLS), { seed: '1' });
    expect(getOutcome(properties)).toBe('passed');
  });

  it.each([...bank, ...locks, ...others])('%s: %s', (protocol, step, expected) => {
    const found = listWarnings(scripted(protocol, step));
    expect(found.map((one) => one.replace('script[0].', ''))).toEqual([expected]);
  });
});
