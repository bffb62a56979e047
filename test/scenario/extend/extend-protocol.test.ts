import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { extendProtocol } from '../../../src/scenario/extend/extend-protocol.ts';
import { EXTENSION_POINTS } from '../../../src/scenario/extend/rules.ts';
import { PROTOCOLS } from '../../../src/scenario/registry.ts';
import { runScenario } from '../../../src/scenario/run/run.ts';
import { matchMessage } from '../../message.ts';
import { violatedOf } from '../../protocols/run-text.ts';

function run(protocol, lines: string) {
  const text = `protocol: ${protocol.name}\nduration: 2s\n${lines}`;
  return runScenario(compileScenario(text, 't.yaml', { [protocol.name]: protocol }), { seed: '1' });
}

const extend = (protocol, subclass) => extendProtocol(protocol, { name: 'mine', subclass });
const drop = (types: string) => `{ at: 0ms, kind: messages, types: [${types}], drop: 40% }`;

it.each([
  ['raft', ''],
  ['redlock', ''],
  [
    'redlock',
    'config: { fair: true, allowEven: true, wait: notify }\ntopology: { servers: [r, store] }',
  ],
  [
    'zookeeper',
    'config: { sessionTimeout: 400ms, hold: 2s }\nfaults: [{ when: { mark: acquired }, kind: partition, groups: [[clients], [servers]] }]',
  ],
  ['etcd', ''],
  ['commit', `faults: [${drop('Vote, Decision')}, { at: 800ms, kind: kill, target: coordinator }]`],
  [
    'three-phase',
    `faults: [{ at: 0ms, for: 200ms, kind: messages, types: [Vote], drop: 100% }, ${drop('PreCommitAck')}]`,
  ],
  ['tcc', `faults: [${drop('Try')}]`],
  ['saga', `config: { timeout: 150ms }\nfaults: [${drop('Action')}]`],
  ['saga', `config: { timeout: 150ms, undo: image }\nfaults: [${drop('Action')}]`],
])('%s calls every rule, and runs like the original if they call super (%#)', (name, lines) => {
  const { rules } = EXTENSION_POINTS[name];
  const called = new Set();
  const variant = extend(name, (Base) => {
    class Spy extends Base {}
    for (const rule of rules)
      Spy.prototype[rule] = function (...args) {
        called.add(rule);
        return Base.prototype[rule].apply(this, args);
      };
    return Spy;
  });
  const [changed, original] = [run(variant, lines), run(PROTOCOLS[name], lines)];
  expect(called).toEqual(new Set(rules));
  expect(changed.hash).toBe(original.hash);
  expect(changed.properties).toEqual(original.properties);
});

it('the guide lists exactly the rules that can be overridden', () => {
  const guide = readFileSync(
    new URL('../../../docs/guides/change-a-rule.md', import.meta.url),
    'utf8',
  );
  const rows = [...guide.matchAll(/^\| (`.*`) \| `(\w+)\(/gm)];
  for (const [name, { rules }] of Object.entries(EXTENSION_POINTS))
    expect(rows.filter((row) => row[1]!.includes(`\`${name}\``)).map((row) => row[2])).toEqual(
      rules,
    );
});

it('checks a changed rule with the invariants of the original', () => {
  const variant = extend(
    'zookeeper',
    (Base) =>
      class extends Base {
        blocker() {
          return null;
        }
      },
  );
  expect(violatedOf(run(variant, ''))).toEqual(['mutual-exclusion-grant']);
});

it('keeps the planted bugs, except those that the subclass would hide', () => {
  const variant = extend(
    'raft',
    (Base) =>
      class extends Base {
        isUpToDate() {
          return true;
        }
      },
  );
  expect(variant.bugs.map(({ id }) => id)).not.toContain('equal-log-refused');
  expect(PROTOCOLS.raft!.bugs.map(({ id }) => id)).toContain('equal-log-refused');
  expect(violatedOf(run(variant, 'bug: half-is-enough'))).toContain('committed-on-durable-quorum');
});

describe('rejects', () => {
  it.each([
    [
      'a misspelled rule',
      (B) =>
        class extends B {
          isUptoDate() {}
        },
      ['isUptoDate', 'isUpToDate'],
    ],
    [
      'a public helper',
      (B) =>
        class extends B {
          compare() {}
        },
      ['#compare'],
    ],
    [
      'an internal method',
      (B) =>
        class extends B {
          grantVote() {}
        },
      ['grantVote'],
    ],
    [
      'an async rule',
      (B) =>
        class extends B {
          async majority() {}
        },
      ['majority', 'async'],
    ],
    [
      'a static rule',
      (B) =>
        class extends B {
          static majority() {}
        },
      ['majority', 'static'],
    ],
    ['an empty subclass', (B) => class extends B {}, ['isUpToDate']],
    ['an unrelated class', () => Map, ['extends']],
    ['a class in place of the function', class extends Map {}, ['(Base)']],
  ])('%s', (_, subclass, details) => {
    expect(() => extend('raft', subclass)).toThrow(matchMessage('raft', ...details));
  });

  it('an unknown protocol, an unknown key and a missing name', () => {
    expect(() => extend('tiers', Object)).toThrow(matchMessage('tiers', 'raft'));
    expect(() => extendProtocol('raft', { subclas: 1 })).toThrow(matchMessage('subclass'));
    expect(() => extendProtocol('raft', {})).toThrow(matchMessage('my-raft'));
  });

  it.each([
    ['votes', 0],
    ['heartbeat', 0],
    ['isUptoDate', () => true],
  ])('the field %s when a node starts', (field, value) => {
    const variant = extend(
      'raft',
      (Base) =>
        class extends Base {
          [field] = value;
          majority() {
            return 3;
          }
        },
    );
    const failure = run(variant, '').properties.find(({ name }) => name === 'no-exceptions');
    expect(failure!.sentence).toContain(`#${field}`);
  });
});
