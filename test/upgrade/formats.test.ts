// Covers the old shapes that no recorded file in test/compat has.
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';

import { findImpliedWeakenings } from '../../src/cli/inputs/implied-weakenings.ts';
import { listGoals } from '../../src/search/campaign/goal-tally.ts';
import { countScenario } from '../../src/search/campaign/scenario-tally.ts';
import { emptyTally, mergeTally } from '../../src/search/campaign/tally.ts';
import {
  upgradeCampaignState,
  upgradeCorpusEntry,
  upgradeFuzzResult,
  upgradeLink,
  upgradeMutantsLine,
  upgradeOrigin,
  upgradeRunRecord,
} from '../../src/upgrade/index.ts';

const upgradeState = (rows) => upgradeCampaignState([rows])[0];
const upgradeRun = (record) =>
  upgradeRunRecord(record, (protocol) => protocol !== 'shop', findImpliedWeakenings);
const upgradeTally = (fields) =>
  upgradeFuzzResult({ format: 'splitbrain-fuzz/1', tally: { ...emptyTally(), ...fields } }).tally;

describe.each([
  ['campaign', upgradeState],
  ['corpus', upgradeCorpusEntry],
  ['fuzz', upgradeFuzzResult],
  ['link', upgradeLink],
  ['mutants', upgradeMutantsLine],
  ['run', upgradeRun],
])('the format %s', (name, upgrade) => {
  it('is left alone in its current version', () => {
    const data = {
      format: `splitbrain-${name}/${['corpus', 'run'].includes(name) ? 3 : 2}`,
      property: 'done-once',
    };
    expect(upgrade(data)).toBe(data);
  });

  it.each([
    [`splitbrain-${name}/10`, true],
    ['splitbrain-other/3', false],
  ])('is not %s', (format, isNewer) => {
    expect(() => upgrade({ format })).toThrow(expect.objectContaining({ isNewer }));
  });
});

it.each([
  ['protocol: raft', {}],
  [
    'protocol: replication',
    { properties: { 'acknowledged-kept': 'may-fail', linearizable: 'may-fail' } },
  ],
  [
    'protocol: raft\nconfig: { sessions: false }\nfaults: default',
    { assumes: ['requests are not duplicated'] },
  ],
])('a run of version 2 gets what its settings implied: %s', (scenarioText, added) => {
  const upgraded = upgradeRun({ format: 'splitbrain-run/2', scenarioText });
  expect(parse(upgraded.scenarioText)).toEqual({ ...parse(scenarioText), ...added });
});

describe('an old tally', () => {
  it('gets the current names', () => {
    const bucket = { property: 'done-once', kind: 'done-once', signature: 'done-once: mail' };
    const tally = upgradeTally({
      figures: { 'a/set-aside': {} },
      skips: { a: { 'durable-before-talk': null } },
      exemptions: { 'a/as-told': { property: 'as-told' } },
      undecided: [{ name: 'requests-end' }],
      smallRuns: { a: { omittedFaults: ['failing-names'] } },
      alsoViolated: { key: { ...bucket, afterKnown: 'services-return' } },
    });
    expect(JSON.stringify(tally)).not.toMatch(
      /set-aside|-talk|as-told|requests-end|failing-names|done-once|services-return/,
    );
  });

  it('does not pass off the counts of some runs as those of all', () => {
    const total = upgradeTally({ runs: 3, verdicts: { 'a/b': { holds: 2, violated: 1 } } });
    mergeTally(total, { ...emptyTally(), runs: 2, scenarios: { a: { runs: 2, operations: 9 } } });
    expect(countScenario(total, 'a')).toEqual({ runs: 5 });
  });

  it('still requires each goal', () => {
    expect(listGoals(upgradeTally({ goals: { a: { leader: 0 } } }))).toEqual([
      { scenario: 'a', goal: 'leader', runs: 0, applicableRuns: 1, minRuns: 1 },
    ]);
  });
});

it.each([
  [{ ended: 'complete' }, []],
  [{ ended: 'interrupted' }, ['seed']],
  [{ ended: 'complete', unfinished: ['a.json'], missing: ['2/2'] }, ['seed', 'shard']],
])('an old result with %j says what did not run', (fields, kinds) => {
  const { notRun } = upgradeFuzzResult({ format: 'splitbrain-fuzz/1', ...fields });
  expect(notRun.filter(({ isIntended }) => !isIntended).map(({ kind }) => kind)).toEqual(kinds);
});

it.each([
  ['topology: { servers: 3 }\nduration: 1s', []],
  ['nodes: 3\nrun-for: 1s', []],
  ['topology: { servers: 3 }', undefined],
  ['topology: { servers: 3, clients: 0 }\nduration: 1s', undefined],
  ['topology: { servers: 3 }\nduration: 1s\nsteps: [{ do: read }]', undefined],
  ['topology: { servers: 3 }\nduration: 1s\nprotocol: shop', undefined],
])('an old run of %j gets the script %j', (keys, script) => {
  const { scenarioText } = upgradeRun({ scenarioText: `name: a\ntitle: A\n${keys}\n` });
  expect(parse(scenarioText).script).toEqual(script);
});

it('an old link keeps its clients idle', () => {
  const scenario = { name: 'a-edited', title: 'A', topology: {}, duration: '1s' };
  expect(upgradeLink([scenario]).scenarios).toEqual([{ ...scenario, edited: true, script: [] }]);
});

it('an old search for a mutant gets the current names', () => {
  const { part } = upgradeMutantsLine({ part: { by: 'chosen-before-told', signature: null } });
  expect(part).toEqual({ by: 'chosen-before-announced', signature: null });
});

it('the overrides of a source get the current keys, unless the protocol has the old one', () => {
  const upgrade = (key: string): string[] =>
    upgradeOrigin(
      { source: { set: ['config.judgeBelief=true', 'duration=1s'] } },
      { configKeys: [key], checksAndMetrics: [] },
    ).source.set;
  expect(upgrade('checkBelief')).toEqual(['config.checkBelief=true', 'duration=1s']);
  expect(upgrade('judgeBelief')).toEqual(['config.judgeBelief=true', 'duration=1s']);
});
