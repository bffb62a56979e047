import { afterAll, expect, onTestFinished, test, vi } from 'vitest';

import { collectPlayground } from '../../../src/cli/report/playground-data.ts';
import { JOBS } from '../../../src/page/playground/engine/jobs.ts';
import { createLesson } from '../../../src/page/playground/lesson/lesson.ts';
import { listDefaults } from '../../../src/page/playground/settings.ts';
import { getOutcome, runScenario } from '../../../src/scenario/index.ts';
import {
  addAssumptions,
  createSearchSubject,
  runDefaultSearch,
} from '../../../src/search/campaign/default-search.ts';
import { compileDocument, readSubject } from '../../../src/search/index.ts';
import { fact, factText } from '../../../src/util/index.ts';
import { withoutThreads, Workshop } from '../../e2e/cli.ts';
import { open, openBundled } from './random-actions.ts';

const { scenarios } = collectPlayground([]);
const workshop = new Workshop(withoutThreads);
afterAll(() => workshop.remove());

const toInput = (document) => ({
  document,
  bundled: scenarios.filter(({ protocol }) => protocol === document.protocol),
  fixed: listDefaults(document.protocol),
});

const openStaleCard = () =>
  openBundled('write-flow-trace')
    .settings.find(({ name }) => name === 'reads')
    .choices.get('leaderLocal');

test('the Raft card with leaderLocal has a stale read, and the result says what was tried', () => {
  // Real time limits the shrinking. With this clock, it ends early and after the same runs.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 50));
  onTestFinished(() => clock.mockRestore());
  const { document, summary } = JOBS.search(toInput(openStaleCard()), () => undefined);
  const found = open({ document });
  // A stale read has the second name if only another read shows that its value was overwritten.
  expect(createLesson([found], undefined).heading).toMatch(/^(?:Stale read|Disagreeing reads)/);
  expect(found.document.config).toMatchObject({ reads: 'leaderLocal' });
  expect(factText(summary)).toMatch(/raft.*read, write/);
});

test('a failure that random faults rarely cause comes from the faults of the scenario', () => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 2_000));
  onTestFinished(() => clock.mockRestore());
  const input = toInput(openBundled('stale-leader-lease-drift').document);
  const { document } = JOBS.search(input, () => undefined);
  expect(open({ document }).run.model.data.head.outcome).toBe('failed');
});

test('a pass names what it assumed, on the page and in the terminal', async () => {
  // Not product wording: the name of an assumption.
  const assumes = ['pauses are shorter than leases'];
  const input = toInput({ ...openBundled('zk-happy').document, assumes });
  const { scenario } = runDefaultSearch(createSearchSubject(input)).next().value.result;
  expect(factText(addAssumptions(fact``, [scenario]))).toContain(assumes[0]);
  const { stdout } = await workshop.cli(
    'fuzz zookeeper-defaults --seeds 1..1 --workers 0'.split(' '),
  );
  // Not product wording: the name of an assumption.
  expect(stdout).toMatch(/assumed .*pauses are shorter than leases/);
});

test.each([
  ['zk-happy', 'event-means-acquired', 'passed'],
  ['write-flow-trace', 'commit-index-as-log-position', 'inconclusive'],
])('%s with the bug %s has the checks of the command line', (name, bug, outcome) => {
  const document = { ...openBundled(name).editable, bug };
  const scenario = compileDocument(readSubject(document, name));
  const { properties } = runScenario(scenario, { seed: scenario.defaultSeed });
  const { head } = open({ document }).run.model.data;
  expect(head.properties).toHaveLength(properties.length);
  expect([head.outcome, getOutcome(properties)]).toEqual([outcome, outcome]);
});

test.each([
  ['keep', 1],
  ['deadline', 0],
])('sessions expire with onSuspended: %s, which exits with %i', async (setting, code) => {
  const settings = `--set config.onSuspended=${setting}`;
  const line = `fuzz zookeeper ${settings} --seeds 13018..13018 --workers 0 --no-shrink`;
  expect(await workshop.cli(line.split(' '))).toMatchObject({ code });
});
