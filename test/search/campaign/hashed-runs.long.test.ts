import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

import { compileDocument, readSubject } from '../../../src/search/documents/document.ts';
import { DEFAULT_PLAN, SeedRunner } from '../../../src/search/campaign/seed-runner.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import { toySubject } from '../toy-subject.ts';

const bundled = (name: string, change = (text: string) => text) =>
  readSubject(change(readFileSync(`scenarios/${name}.yaml`, 'utf8')), `${name}.yaml`);

const NEVER_TWICE = { ...DEFAULT_PLAN, verifyPercent: 0 };

describe('a run with verdictsOnly', () => {
  it.each(['raft/default-faults', 'commit/2pc-nemesis', 'messaging/mq-nemesis'])(
    'differs only in its hash for %s',
    (name) => {
      const scenario = compileDocument(bundled(name));
      const [whole, quick] = [false, true].map((verdictsOnly) => {
        const run = runScenario(scenario, { seed: '3', verdictsOnly });
        const { hash, events, virtualUs, properties, messages } = run;
        return { hash, seen: [events, virtualUs, properties, messages, run.history.operations()] };
      });
      expect(quick!.seen).toEqual(whole!.seen);
      expect(quick!.hash).not.toBe(whole!.hash);
    },
  );
});

describe('the hash that a campaign reports', () => {
  const computeHash = (runner: SeedRunner, seed: string) =>
    runScenario(runner.getScenario(seed), { seed }).hash;

  it("equals the replay's hash for a rare failure", () => {
    const forgetful = bundled('redlock/redlock-faults', (text) =>
      text.replace('aof: always', "aof: 'off'"),
    );
    const runner = new SeedRunner(forgetful, NEVER_TWICE);
    const [, passed, failed] = ['33', '34', '35'].map((seed) => runner.run(seed));
    expect(passed).toMatchObject({ verified: false, failures: [] });
    expect(passed!.hash).not.toBe(computeHash(runner, '34'));
    expect(failed).toMatchObject({ outcome: 'failed', verified: true, divergence: null });
    expect(failed!.hash).toBe(computeHash(runner, '35'));
  });

  it.each([
    ['are run twice', bundled('commit/2pc-nemesis'), { ...DEFAULT_PLAN, verifyPercent: 100 }],
    ['use a user-defined protocol', toySubject(), NEVER_TWICE],
  ])('is the full hash for runs that %s', (_, subject, plan) => {
    const runner = new SeedRunner(subject, plan);
    for (const seed of ['1', '2', '3'])
      expect(runner.run(seed)).toMatchObject({ hash: computeHash(runner, seed), divergence: null });
  });
});
