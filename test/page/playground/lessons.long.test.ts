import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';

import { readChapters } from '../../../src/cli/report/read-chapters.ts';
import {
  findMetric,
  type OpenScenario,
} from '../../../src/page/playground/engine/open-scenario.ts';
import { findDecisiveEvents } from '../../../src/page/playground/lesson/decisive-events.ts';
import { createLesson, type Lesson } from '../../../src/page/playground/lesson/lesson.ts';
import { setLanguage } from '../../../src/page/texts/translate.ts';
import { listClaims, type Claim } from '../../../src/search/index.ts';
import { listCaptionMismatches } from './caption-mismatches.ts';
import { listEnglishWords, listNames } from './english-words.ts';
import { stubDocument } from './picture-text.ts';
import { openBundled } from './random-actions.ts';

const MAX_STEPS = 10;
const CORE_PROTOCOLS = ['raft', 'redlock', 'zookeeper', 'commit', 'tcc'];

/** Claims with the same scenarios follow each other, and share their runs. */
const CLAIMS = listClaims(readChapters()).toSorted((a, b) =>
  a.scenarios.join().localeCompare(b.scenarios.join()),
);
let latest: readonly OpenScenario[] = [];

function openRuns({ scenarios }: Claim): readonly OpenScenario[] {
  latest = scenarios.map(
    (name) => latest.find(({ document }) => document.name === name) ?? openBundled(name),
  );
  return latest;
}

afterAll(() => setLanguage('en'));
afterEach(() => void vi.unstubAllGlobals());

// test/bundled runs the scenarios of every claim.
describe.each(CLAIMS.filter(({ id }) => id % 10 === 0 && ![20, 50, 60, 80, 100].includes(id)))(
  'claim $id',
  (claim) => {
    it('shows its decisive events and its reason in both languages', () => {
      const scenarios = openRuns(claim);
      for (const language of ['en', 'zh'] as const) {
        setLanguage(language);
        const lesson = createLesson(scenarios, claim);
        const texts = lesson.steps.flatMap(({ lines }) => lines.map(({ text }) => text));
        expect(lesson.steps.length).toBeLessThanOrEqual(MAX_STEPS);
        expect(texts.at(-1)).toBe(claim.reason[language]);
        checkDecisiveEvents(claim, scenarios, lesson);
        checkOrder(lesson);
        // Neither a missing argument nor JSON is part of a sentence.
        expect(texts.filter((text) => /\w null[)”]|[{[]"/.test(text))).toEqual([]);
        if (language === 'zh') {
          const text = [lesson.heading, lesson.lead, ...texts].join('\n');
          expect(listEnglishWords(text, scenarios.flatMap(listNames)), text).toEqual([]);
        }
      }
      if (scenarios.every(({ document }) => CORE_PROTOCOLS.includes(document.protocol)))
        expect(claim.events).toBeDefined();
    });

    it('draws what each caption names, with the same numbers', () => checkCaptions(claim));

    it('is about metrics and properties that its runs have', () => {
      const scenarios = openRuns(claim);
      const { metrics = [], properties = [] } = claim.subject;
      const checked = scenarios
        .flatMap(({ run }) => run.model.data.head.properties)
        .map(({ name }) => name);
      expect([
        ...metrics.filter((name) => scenarios.every((one) => findMetric(one, name) === undefined)),
        ...properties.filter((name) => !checked.includes(name)),
      ]).toEqual([]);
    });
  },
);

// In these, a caption once differed from its picture.
it.each([16, 78, 85])('the pictures of lesson %i agree with its captions', (id) => {
  checkCaptions(CLAIMS.find((claim) => claim.id === id));
});

function checkCaptions(claim: Claim): void {
  setLanguage('en');
  stubDocument();
  const scenarios = openRuns(claim);
  expect(listCaptionMismatches(createLesson(scenarios, claim), scenarios)).toEqual([]);
}

function checkDecisiveEvents(
  { events = [] }: Claim,
  scenarios: readonly OpenScenario[],
  { steps, pictures }: Lesson,
): void {
  for (const [index, scenario] of scenarios.entries()) {
    const { name } = scenario.document;
    const found = findDecisiveEvents(scenario, events, pictures[index]![0]!.events);
    expect(
      found.map(({ kind }) => kind),
      name,
    ).toEqual(events.flatMap(({ run = name }, at) => (run === name ? `decisive:${at}` : [])));
    const { model } = scenario.run;
    for (const { text, row, timeUs } of found) {
      const { cursors } = steps.find(({ lines }) =>
        lines.some((line) => line.text === text && line.runs.includes(index)),
      );
      expect(cursors[index].timeUs, text).toBe(timeUs);
      if (timeUs > 0 && row < model.count)
        expect(cursors[index].row, text).toBe(model.lastRowOfEvent[row]);
    }
  }
}

/** No run goes back, and a step's event is not in the picture of the step before it. */
function checkOrder({ steps }: Lesson): void {
  for (const [index, { cursors, lines }] of steps.slice(1, -1).entries())
    for (const [run, cursor] of cursors.entries()) {
      const before = steps[index].cursors[run];
      expect(cursor.row).toBeGreaterThanOrEqual(before.row);
      if (cursor.timeUs > 0 && lines.some(({ runs }) => runs.includes(run)))
        expect(cursor, lines[0].text).not.toEqual(before);
    }
}

it('uses a capital letter only for a run that the lesson has', () => {
  // These are the names of keys.
  const KEYS_CLAIM = 33;
  for (const { id, text, reason, scenarios } of listClaims(readChapters())) {
    if (id === KEYS_CLAIM) continue;
    // Chinese has no article "A". A heading is also read without the runs.
    expect(text.zh).not.toMatch(/(?<!（)\b[AB]\b/);
    if (scenarios.length === 1) expect(reason.zh).not.toMatch(/\b[AB]\b/);
  }
});
