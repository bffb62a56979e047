import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';

import { listFindings } from '../../../src/report/campaign/shrink-text.ts';
import { replayStory, shrunkToFailedRun } from '../../../src/report/replay-story.ts';
import { splitExplanation } from '../../../src/report/explanation.ts';
import { getOutcome, runScenario } from '../../../src/scenario/index.ts';
import {
  compileDocument,
  DEFAULT_PLAN,
  generateDocument,
  readSubject,
  shrink,
  withDocument,
  writeScenario,
} from '../../../src/search/index.ts';
import { factText, omit } from '../../../src/util/index.ts';
import { findBySeed } from '../../support/find-seed.ts';
import { formatInFull } from '../../../src/report/text/screen.ts';
import { PLAIN } from '../../../src/report/text/format.ts';

function shrinkFirstFailure(name: string, bug: string) {
  const file = new URL(`../../../scenarios/core/${name}.yaml`, import.meta.url);
  const suite = readSubject(`${readFileSync(file, 'utf8')}bug: ${bug}\n`, `${name}.yaml`);
  const failing = findBySeed({ count: 100 }, (number) => {
    const seed = String(number);
    const subject = withDocument(suite, generateDocument(suite, seed, DEFAULT_PLAN));
    const { properties } = runScenario(compileDocument(subject), { seed, judgeBug: false });
    return getOutcome(properties) === 'failed' ? { subject, seed } : undefined;
  });
  if (failing === undefined) throw new Error(`no seed finds ${bug}`);
  return shrink({ ...failing, explain: false });
}

describe('a shrunk failure of a standard suite', () => {
  it.each([
    ['tcc', 'fence-deleted-on-duplicate', /duplicate Try[^\n]*-fence/],
    ['redlock', 'plain-delete', /receives Del\(command=\[DEL/],
  ])('%s with %s is not random, passes after the fix, and shows the cause', (name, bug, cause) => {
    const shrunk = shrinkFirstFailure(name, bug);
    const { document, seed, subject, result } = shrunk;
    expect(shrunk.chance).toEqual([]);
    expect(writeScenario(omit(document, 'claim', 'title'))).not.toMatch(
      /(?<!100)%|random|shuffled|nemesis|workload/,
    );
    expect(result.scenario.network.latency.kind).toBe('constant');

    const fixed = runScenario(compileDocument(withDocument(subject, omit(document, 'bug'))), {
      seed,
    });
    expect(getOutcome(fixed.properties)).toBe('passed');
    expect(formatInFull(listFindings(shrunk, PLAIN, true)).join('\n')).toMatch(
      /Changed settings:[^]*network\.[^]*correct code passes/,
    );

    const { steps } = splitExplanation(replayStory(shrunkToFailedRun(shrunk))).past!;
    // Every required message is a step, but a screen has room for only the best.
    const best = steps.filter(({ rank }) => rank! < 12);
    expect(best.map(({ text }) => factText(text)).join('\n')).toMatch(cause);
  });

  it('is the same on a slow machine', () => {
    const { document } = shrinkFirstFailure('tcc', 'reservation-expires');
    let nowMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1_000));
    try {
      expect(shrinkFirstFailure('tcc', 'reservation-expires').document).toEqual(document);
    } finally {
      clock.mockRestore();
    }
  });
});

describe('without correct code to compare with', () => {
  it('keeps the setting that protects against a fault', () => {
    // Without `aof`, the power loss alone would cause the same violation.
    const subject = readSubject(
      `
protocol: redlock
topology: { servers: [r1, r2, r3, store], clients: [c1, c2] }
config: { fence: quorum-max-writeback, aof: always, ttl: 1s }
network: { latency: 2ms }
duration: 6s
script:
  - { at: 3s, client: c1, do: increment, key: x }
  - { at: 5s, client: c2, do: increment, key: x }
faults:
  - { at: 4s, for: 50ms, kind: disk-loss, target: [r1, r2, r3] }
  - { at: 4500ms, for: 50ms, kind: power-loss, target: [r1, r2, r3] }
properties: { token-monotone: violated }
`,
      'wiped.yaml',
    );
    const { document } = shrink({ subject, seed: '1', explain: false });
    expect(document.config).toMatchObject({ aof: 'always' });
    expect(document.faults!.map(({ kind }) => kind)).toEqual(['disk-loss']);
  });
});

it('an exceeded bound does not shrink to a metric that was not measured', () => {
  const subject = readSubject(
    `
protocol: raft
topology: { servers: 3, clients: 2 }
duration: 1s
network: { latency: 20ms }
require: { metrics: { read-latency-p99: { atMost: 10ms } } }
`,
    'slow.yaml',
  );
  const { failure } = shrink({ subject, seed: '2', explain: false });
  expect(failure.sentence).toContain('at most');
});
