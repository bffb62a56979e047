import { describe, expect, it } from 'vitest';

import {
  ALLOWED_BY_SETTINGS,
  compileScenario,
  getOutcome,
  listCheckedLevels,
  PROTOCOLS,
} from '../../../src/scenario/index.ts';
import { excusedOf, runText, violatedOf } from '../../protocols/run-text.ts';

const listHints = ({ properties }) =>
  properties
    .flatMap(({ reasons = [], because }) =>
      because.filter((_, index) => reasons[index]?.kind === ALLOWED_BY_SETTINGS),
    )
    .join('\n');
const findLine = (text, key) => new RegExp(`\`(${key}: [^\`]*)\``).exec(text)[1];
const findUntried = ({ properties }) => properties.find(({ name }) => name === 'settings-tried');

const LOST_WRITE = `protocol: replication
topology: { servers: 3, clients: 2 }
duration: 2s
script: [{ at: 200ms, client: c1, do: write, key: x, value: 1 }]
faults:
  - { at: 190ms, kind: messages, from: n1, types: [Ship], drop: 100% }
  - { at: 300ms, kind: kill, target: n1 }
`;
const PAUSED_HOLDER = `protocol: redlock
topology: { servers: 4, clients: 2 }
config: { ttl: 1s, hold: 100ms, check: none }
network: { latency: 5ms }
duration: 3s
script:
  - { at: 100ms, client: c1, do: increment }
  - { at: 1300ms, client: c2, do: increment }
faults: [{ at: 150ms, kind: pause, target: c1, for: 2s }]
`;

describe.each([
  ['acknowledge', LOST_WRITE, 'acknowledged-kept'],
  ['fence', PAUSED_HOLDER, 'no-lost-update'],
])('a violation that %s allows', (setting, text, property) => {
  it('fails the run, and names the setting and a line that accepts it', () => {
    const failed = runText(text);
    expect(violatedOf(failed)).toContain(property);
    expect(listHints(failed)).toContain(setting);
    const accepted = runText(text + findLine(listHints(failed), 'properties'));
    expect(getOutcome(accepted.properties)).toBe('passed');
    expect(excusedOf(accepted)).toContain(property);
  });

  it('fails the run if the property is declared to hold', () => {
    expect(violatedOf(runText(`${text}properties: { ${property}: holds }`))).toContain(property);
  });
});

it.each([
  ['{ writes: quorum, readCopies: 1, writeCopies: 1 }', '{}', ['linearizable']],
  ['{ writes: quorum, readCopies: 1, writeCopies: 1 }', '{ linearizable: may-fail }', []],
  ['{ reads: pinned }', '{ linearizable: may-fail }', ['monotonic-reads']],
  ['{ reads: random }', '{ read-your-writes: holds }', ['read-your-writes']],
  ['{ reads: primary }', '{ sequential: holds }', ['linearizable', 'sequential']],
])('a store with %s and the properties %s is checked for %j', (config, properties, levels) => {
  const text = `protocol: replication\nconfig: ${config}\nproperties: ${properties}`;
  expect(listCheckedLevels(compileScenario(text, 't.yaml', PROTOCOLS))).toEqual(levels);
});

describe('a run with random faults and no violation', () => {
  const run = (lines) =>
    runText(`duration: 300ms\nfaults: { profile: default, until: 10ms }\n${lines}`);

  it.each([
    ['protocol: raft\nconfig: { sessions: false }', 'assumes'],
    ['protocol: commit\nconfig: { heuristic: commit }', 'properties'],
    ['protocol: replication\nconfig: { writes: quorum, clock: wall }', 'properties'],
  ])('is inconclusive until it accepts the risk of %s', (text, key) => {
    const untried = findUntried(run(text));
    expect(untried.verdict).toBe('vacuous');
    expect(findUntried(run(`${text}\n${findLine(untried.sentence, key)}`))).toBeUndefined();
  });

  it('is inconclusive if no fault can outlast a timeout that it sets', () => {
    const text = 'protocol: tcc\nconfig: { fenceRetention: 24h }\nduration: 300ms\nfaults: default';
    const { sentence } = findUntried(runText(text));
    expect(findUntried(runText(`${text}\n${findLine(sentence, 'assumes')}`))).toBeUndefined();
  });
});

it('a long fault outlasts a timeout that is longer than the run', () => {
  const text =
    'protocol: commit\nconfig: { heuristic: commit, heuristicTimeout: 5s }\nduration: 1s\nfaults: default';
  const failed = runText(text, '7');
  expect(failed.schedule.find(({ id }) => id === 'long-timeout').end.forUs).toBeGreaterThan(5e6);
  expect(violatedOf(failed)).toContain('no-heuristic-damage');
});

it.each([
  // Not product wording: the name of an assumption.
  ['assumes: [pauses are shorter then leases]', 'pauses are shorter than leases'],
  ['properties: { linearizable: may-fail, strict: may-fail }', 'strict'],
])('rejects %s', (line, named) => {
  expect(() => compileScenario(`protocol: redlock\n${line}`, 't.yaml', PROTOCOLS)).toThrow(named);
});
