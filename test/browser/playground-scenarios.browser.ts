import { afterAll, expect, it } from 'vitest';

import { listScenarioFiles } from '../../src/search/documents/scenario-names.ts';
import { Browser } from './browser.ts';
import { exportPlayground, Reader } from './playground.ts';
import { Reports } from './reports.ts';

/** One scenario of each protocol. */
const NAMES = [
  'showcase',
  'gap-left-open',
  'kleppmann-gc-pause',
  'zk-herd',
  'etcd-late-release',
  '2pc-one-no',
  '3pc-partition',
  'paxos-commit-coordinator-crash',
  'percolator-late-prewrite',
  'tcc-suspension',
  'at-without-global-locks',
  'mq-async-flush-loses',
  'notify-dual-write-gap',
  'failover-loses-writes',
  'page-cache',
];

const browser = new Browser();
const reports = new Reports();
afterAll(async () => {
  await browser.close();
  reports.close();
});

it('opens the bundled scenarios from the guide, with their declared results', async () => {
  const { page, errors } = await Reader.open(browser, await exportPlayground(reports), {
    reducedMotion: true,
    width: 1024,
    height: 300,
  });
  const scenarios = listScenarioFiles();
  const links = await page
    .locator('#guide a')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href')!));
  const named = links.flatMap((link) => new URLSearchParams(link.slice(1)).getAll('run'));
  expect(
    named.filter(
      (name) =>
        scenarios.filter((one) => one.name === name || one.qualifiedName === name).length !== 1,
    ),
  ).toEqual([]);
  const selected = scenarios.filter(({ name }) => NAMES.includes(name));
  expect(selected).toHaveLength(NAMES.length);
  const problems: string[] = [];
  for (const { qualifiedName } of selected) {
    const result = await page.evaluate(async (name) => {
      const bench = window.__playground;
      const previous = bench.scenario;
      const pause = (): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, 2));
      document.querySelector<HTMLElement>(`#guide a[href="#run=${name}"]`)!.click();
      await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
      while (bench.task !== null) await pause();
      if (bench.error !== '' || bench.scenario === previous) return bench.error;
      const { model } = bench.scenario.run;
      bench.player.seek(model.timeUs(model.count >> 1));
      for (const { kind } of bench.lesson.pictures[0]) bench.set({ view: kind, hasReport: true });
      // The report below the lesson is drawn after the next frame.
      await new Promise(requestAnimationFrame);
      await pause();
      return window.__r.facts().hash === model.data.head.hash
        ? model.data.head.outcome
        : 'no report';
    }, qualifiedName);
    if (result !== 'passed') problems.push(`${qualifiedName}: ${result}`);
  }
  expect([...problems, ...errors]).toEqual([]);
});
