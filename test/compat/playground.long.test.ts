import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';

import { collectPlayground } from '../../src/cli/report/playground-data.ts';
import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { JOBS } from '../../src/page/playground/engine/jobs.ts';
import { parseLink } from '../../src/page/playground/link.ts';
import { Workbench } from '../../src/page/playground/workbench.ts';
import { compileScenario, PROTOCOLS } from '../../src/scenario/index.ts';
import { findClaim, listScenarioFiles } from '../../src/search/index.ts';
import { listReleasesWith, readPacked, readRecorded } from '../../tools/compat/records.mjs';

// The page runs its jobs in a web worker.
vi.mock('../../src/page/playground/engine/engine.ts', async () => {
  const { open } = await import('../page/playground/random-actions.ts');
  return {
    Cancellation: class extends Error {},
    Engine: class {
      run = open;
      cancel() {}
    },
  };
});

const CHAPTERS = readChapters();
const LISTED = listScenarioFiles().map(({ qualifiedName, file }) => ({
  name: qualifiedName,
  text: readFileSync(file, 'utf8'),
}));

// The index of ad21711c has the same claims in the same order as that of 3cc5bcb3.
it.each(listReleasesWith('lessons.json.gz'))('opens the lesson links of %s', async (release) => {
  const { chapters, scenarios } = collectPlayground([]);
  const links = readPacked<string[]>(release, 'lessons');
  expect(links).not.toEqual([]);
  for (const link of links) {
    const stored = new URLSearchParams(link.slice(1));
    const { sources, claim, step } = await parseLink(`${link}&step=4`, scenarios, chapters);
    // A link to an edited run has only the scenarios that the claim had then.
    expect(findClaim(chapters, stored.getAll('run'), claim), link).toMatchObject({
      id: Number(stored.get('claim')),
      scenarios: sources.map(({ name }) => name.split('/').at(-1)),
    });
    expect(step).toBe(3);
  }
});

// Each entry is a bundled scenario after five actions, as the release saved and shared it.
describe.each(listReleasesWith('playground.json'))('the playground of %s', (release) => {
  describe.each(readRecorded(release, 'playground.json'))('$name', (saved) => {
    it('opens the link to the bundled scenario', async () => {
      const { sources } = await parseLink(saved.runLink, LISTED);
      expect(sources).toMatchObject([LISTED.find(({ name }) => name.endsWith(`/${saved.name}`))!]);
    });

    it('opens the shared link and the saved file as the same run', async () => {
      const { sources, atUs } = await parseLink(saved.dataLink, LISTED);
      const linked = JOBS.run(sources[0]);
      expect(atUs).toBe(700_000);
      expect(linked.setup.document.faults.map(({ id }) => id)).toEqual(saved.faults);
      // A link is known to come from the playground. A file of this release does not say so.
      const opened = JOBS.run({ name: 'saved.yaml', text: `edited: true\n${saved.file}` });
      expect(opened.run.head.hash).toBe(linked.run.head.hash);
      expect(
        compileScenario(saved.file, 'saved.yaml', PROTOCOLS).faults.map(({ id }) => id),
      ).toEqual(saved.faults);
    });
  });
});

it.each([
  ['step=5', 4, 521_000, 1],
  ['at=521000', 5, 521_000, 2],
  ['at=515000', 3, 515_000, 1],
  ['at=521000&step=5', 4, 521_000, 1],
  ['step=10', 8, 565_000, 2],
])('opens a lesson link with %s at its event', async (position, stop, timeUs, commitIndex) => {
  const bench = new Workbench({ scenarios: LISTED, chapters: CHAPTERS });
  bench.open(`#run=write-flow-trace&claim=125&${position}`);
  await vi.waitUntil(() => bench.task === null, 60_000);
  expect(bench.error).toBe('');
  expect(bench.player.stop).toBe(stop);
  expect(bench.cursor.timeUs).toBe(timeUs);
  expect(bench.scenario.run.states.at(0, bench.cursor.row).fields.commitIndex).toBe(commitIndex);
});
