import { expect, it } from 'vitest';

import {
  compileDocument,
  DEFAULT_PLAN,
  generateDocument,
  readSubject,
} from '../../../src/search/index.ts';
import { listOpenRisks } from '../../../src/scenario/model/open-risks.ts';
import { readScenarioText } from '../../bundled/bundled.ts';

/** Returns the scenarios of 40 seeds of a suite, with settings as `--set` gives them. */
function draw(suite: string, config = {}) {
  const subject = readSubject(readScenarioText(`core/${suite}`), suite);
  const keys = Object.keys(config).map((key) => `config.${key}`);
  const document = {
    ...subject.document,
    ...(keys.length > 0 && { config: { ...subject.document.config, ...config }, pinned: keys }),
  };
  return Array.from({ length: 40 }, (_, seed) =>
    compileDocument({
      ...subject,
      document: generateDocument({ ...subject, document }, String(seed + 1), DEFAULT_PLAN),
    }),
  );
}

it.each(['2pc', 'causal', 'leaderless', 'raft', 'redlock', 'sequential', 'tcc', 'zookeeper'])(
  'each run of the suite %s has written down what its settings need',
  (suite) => {
    expect(draw(suite).flatMap(listOpenRisks)).toEqual([]);
  },
);

it.each([
  // Not product wording: the name of an assumption.
  ['redlock', { fence: 'none' }, 'pauses are shorter than leases'],
  ['redlock', { restartDelay: '0s' }, 'servers do not crash'],
  ['raft', { sessions: false }, 'requests are not duplicated'],
  ['sequential', { acknowledge: 1 }, 'acknowledged-kept'],
  ['leaderless', { repair: 'never', clock: 'asked' }, 'linearizable'],
])('the suite %s with %j never adds "%s"', (suite, config, name) => {
  const list = (scenarios) => scenarios.flatMap(({ assumes, mayFail }) => [...assumes, ...mayFail]);
  expect(list(draw(suite))).toContain(name);
  expect(list(draw(suite, config))).not.toContain(name);
});

it('what a suite accepts does not hide the risk of a setting', () => {
  const unsafe = draw('redlock', { restartDelay: '0s' }).filter(
    ({ config }) => config.aof !== 'always',
  );
  expect(unsafe.flatMap(({ mayFail }) => mayFail)).not.toContain('mutual-exclusion-grant');
});

it('a setting keeps the variants that it contradicts', () => {
  const leasesUs = draw('redlock', { fence: 'none' }).map(({ config }) => config.ttlUs);
  expect(leasesUs).toContain(1_000_000);
});

it('no variant makes a safe setting unsafe', () => {
  const scenarios = draw('leaderless', { writeCopies: 'majority' });
  expect(scenarios.flatMap(listOpenRisks)).toEqual([]);
});
