// Runs each protocol through a subclass that only observes, and compares what it sees with the docs.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

import { EXTENSION_POINTS } from '../../../src/scenario/extend/extension-points.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { extend, run } from './variants.ts';

const page = readFileSync(new URL('../../../docs/reference/rules.md', import.meta.url), 'utf8');

/** Returns the code spans in the first two cells of each row of a section's table. */
function readTable(heading: string): string[][][] {
  const section = page.split(/\n#+ /).find((text) => text.startsWith(`${heading}\n`))!;
  return [...section.matchAll(/^\| (`.*?) \| (`.*?) \|/gm)].map((row) =>
    row.slice(1).map((cell) => [...cell.matchAll(/`(.*?)`/g)].map((span) => span[1]!)),
  );
}

const listNames = (heading: string, key: string): string[] =>
  readTable(heading)
    .flatMap(([keys, names]) => (keys!.includes(key) ? names! : []))
    .map((name) => name.replace(/\(.*/, ''));

/** A protocol with many rules has its own table. The others share one. */
function listRules(protocol: string): string[] {
  const section = page.split(/\n#+ /).find((text) => text.startsWith(`\`${protocol}\`\n`));
  return section === undefined
    ? listNames('Transactions and replicated stores', protocol)
    : [...section.matchAll(/^\| `(\w+)\(/gm)].map(([, name]) => name!);
}

const drop = (types: string) => `{ at: 0ms, kind: messages, types: [${types}], drop: 40% }`;
const ISOLATE_LEADER = '{ at: 500ms, for: 700ms, kind: isolate, target: leader }';

/** Together, the runs of a protocol reach all of its rules. */
const RUNS = {
  raft: [
    `config: { followerReads: true, snapshotEvery: 20, transferEvery: 1500ms }\nfaults: [{ at: 400ms, for: 500ms, kind: kill, target: follower }]`,
    `config: { reads: lease, checkQuorum: true, stickyLeader: true, preVote: true, reconfigure: [{ at: 1700ms, remove: n1 }] }\nfaults: [${ISOLATE_LEADER}]`,
  ],
  redlock: [
    'config: { ttl: 600ms, hold: 700ms, extend: auto, extendThreshold: 200ms }',
    'config: { fair: true, allowEven: true, wait: notify }\ntopology: { servers: [r, store] }',
  ],
  zookeeper: [
    'config: { sessionTimeout: 400ms, hold: 2s }\nfaults: [{ when: { mark: acquired }, kind: partition, groups: [[clients], [servers]] }]',
    'config: { hold: 1ms }\ntopology: { clients: 6 }',
    'config: { hold: 1ms }\ntopology: { clients: 6 }\nfaults: [{ when: { mark: acquired }, for: 200ms, kind: kill, target: servers }]',
    'config: { hold: 1ms }\ntopology: { clients: 6 }\nfaults: [{ at: 1s, for: 200ms, kind: kill, target: servers }]',
  ],
  etcd: [
    'config: { hold: 3s }',
    'config: { hold: 50ms, requestTimeout: 100ms, fencedRetries: true }\nfaults: [{ when: { mark: acquired }, for: 400ms, kind: messages, from: clients, to: servers, types: [Propose], drop: 100% }]',
  ],
  commit: [
    `faults: [${drop('Vote, Decision')}, { at: 800ms, kind: kill, target: coordinator }]`,
    `config: { termination: wait, recoveryPeriod: 100ms, orphanSafety: 100ms }\nfaults: [{ when: { mark: prepared }, for: 100ms, kind: kill, target: coordinator }]`,
  ],
  'three-phase': [
    `faults: [{ at: 0ms, for: 200ms, kind: messages, types: [Vote], drop: 100% }, ${drop('PreCommitAck')}]`,
  ],
  tcc: [`faults: [${drop('Try')}, { at: 800ms, for: 100ms, kind: kill, target: coordinator }]`],
  replication: [
    `config: { reads: session, failoverAfter: 200ms }\nfaults: [${ISOLATE_LEADER}]`,
    'config: { writes: regions, causal: true }',
  ],
  saga: [
    `config: { timeout: 150ms }\nfaults: [${drop('Action')}]`,
    `config: { timeout: 150ms, undo: image }\nfaults: [${drop('Action')}]`,
  ],
};

const TRANSACTION = ['gid', 'state', 'participants', 'votes', 'unacked'];
/** The documented fields of a rule's first argument. */
const ARGUMENT_FIELDS = {
  conflicts: ['index', 'term'],
  install: ['lastIncludedIndex', 'lastIncludedTerm'],
  nextAfterRejection: ['matchIndex', 'nextIndex', 'round', 'active'],
  validityUs: ['key', 'startUs'],
  isWon: ['yes', 'no', 'silent'],
  releaseTargets: ['acked'],
  extend: ['key', 'untilUs', 'extensions', 'over'],
  votesOverdue: TRANSACTION,
  toCancel: ['services', 'tried'],
  shouldRetry: ['attempts'],
  onStepTimeout: ['attempts'],
  countStepsToUndo: ['sent', 'current'],
};

const listMissing = (object, paths: string[]): string[] =>
  paths.filter((path) => path.split('.').reduce((one, key) => one?.[key], object) === undefined);

it.each(Object.keys(EXTENSION_POINTS))(
  '%s has the documented rules, state and messages',
  (name) => {
    const { rules, mechanismChecks } = EXTENSION_POINTS[name];
    expect(listRules(name)).toEqual(rules);
    expect(listNames('Safety checks and mechanism checks', name)).toEqual(mechanismChecks);
    expect(PROTOCOLS[name]!.invariants.map((one) => one.name)).toEqual(
      expect.arrayContaining(mechanismChecks),
    );

    const calls = new Map();
    const messages = new Map();
    const variant = extend(name, (Base) => {
      class Spy extends Base {}
      for (const rule of rules)
        Spy.prototype[rule] = function (...args) {
          calls.set(rule, { node: this, argument: args[0] });
          if (rule === 'step') messages.set(args[1].type, args[1]);
          return Base.prototype[rule].apply(this, args);
        };
      return Spy;
    });
    for (const lines of RUNS[name]) {
      const [changed, original] = [run(variant, lines), run(PROTOCOLS[name], lines)];
      expect(changed.hash).toBe(original.hash);
      const [actual, expected] = [changed, original].map(({ properties }) =>
        properties.map(({ name, verdict, sentence }) => [name, verdict, sentence]),
      );
      expect(actual).toEqual(expected);
    }

    expect(rules.filter((rule) => !calls.has(rule))).toEqual([]);
    expect(listMissing(calls.get(rules[0]).node, listNames('State', name))).toEqual([]);
    for (const [rule, { argument }] of calls)
      expect(listMissing(argument, ARGUMENT_FIELDS[rule] ?? []), rule).toEqual([]);
    if (name === 'raft')
      for (const [[type], fields] of readTable('Raft messages').slice(1))
        expect(listMissing(messages.get(type), fields), type).toEqual([]);
  },
);
