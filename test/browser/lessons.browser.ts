// Opens every claim of the scenario index as a lesson, and steps through it in both languages.

import { afterAll, beforeAll, expect, it } from 'vitest';

import { collectPlayground } from '../../src/cli/report/playground-data.ts';
import type { Claim } from '../../src/report/html/playground-data.ts';
import { formatSeconds } from '../../src/report/text/format.ts';
import { displayName } from '../../src/util/index.ts';
import { listEnglishWords } from '../report/page/playground/english-words.ts';
import { Browser } from './browser.ts';
import { exportPlayground, Reader } from './playground.ts';
import { Reports } from './reports.ts';
import { readRunFacts, walkLesson, type RunFacts, type Screen } from './walk-lesson.ts';

const MAX_STEPS = 10;
/** Close events of compared runs share a step, which may be late by this share of the lesson. */
const MAX_DELAY_SHARE = 0.05;
/** The accounts that an order changes, and the key of a log that a scenario starts with. */
const BUILT_IN_KEYS = ['merchant', 'stock', 'sold', 'planted'];

const { guides } = collectPlayground([]);
const CHINESE_CLAIMS = guides.zh.flatMap(({ claims }) => claims);
const CLAIMS = guides.en
  .flatMap(({ claims }) => claims)
  .map((claim, index) => ({ ...claim, number: index + 1 }));

const browser = new Browser();
const reports = new Reports();
let reader: Reader;
beforeAll(async () => {
  reader = await Reader.open(browser, await exportPlayground(reports), { reducedMotion: true });
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

it.each(CLAIMS)('claim $number is a lesson: $text', async (claim) => {
  const { page, errors } = reader;
  const earlierErrors = errors.length;
  await reader.follow(`#run=${claim.scenarios.join('&run=')}&claim=${claim.number}&lang=en`);
  const runs = await page.evaluate(readRunFacts);
  const english = await page.evaluate(walkLesson, MAX_STEPS + 1);
  await page.locator('#top button', { hasText: '中文' }).dispatchEvent('click');
  const chinese = await page.evaluate(walkLesson, MAX_STEPS + 1);

  checkScreens(english, claim);
  checkScreens(chinese, CHINESE_CLAIMS[claim.number - 1]!);
  checkDecisiveEvents(english, chinese, claim, runs);
  for (const screens of [english, chinese]) checkMetrics(screens.at(-1)!, claim, runs);
  checkChinese(chinese, runs);
  expect(errors.slice(earlierErrors)).toEqual([]);
});

function checkScreens(screens: readonly Screen[], claim: Claim): void {
  expect(screens.length).toBeGreaterThanOrEqual(2);
  expect(screens.length).toBeLessThanOrEqual(MAX_STEPS);
  for (const { heading, pictures } of screens) {
    expect(heading).toBe(claim.text);
    expect(pictures).toHaveLength(claim.scenarios.length);
    for (const { kind, text, isOnFirstScreen } of pictures) {
      expect(kind).not.toBe('messages');
      expect(text).not.toBe('');
      expect(isOnFirstScreen, 'the picture is on the first screen').toBe(true);
    }
  }
}

/** The decisive events are those that the index quotes, and the violation that a run reports. */
function checkDecisiveEvents(
  english: readonly Screen[],
  chinese: readonly Screen[],
  { quotes }: Claim,
  runs: readonly RunFacts[],
): void {
  const maxDelayUs = MAX_DELAY_SHARE * english.at(-1)!.timeUs;
  const isStep = ({ timeUs, text }: NonNullable<RunFacts['violation']>): boolean => {
    const isOnTime = (screen: Screen): boolean =>
      timeUs === null || (screen.timeUs >= timeUs && screen.timeUs <= timeUs + maxDelayUs);
    const captions = english
      .slice(0, -1)
      .filter(isOnTime)
      .map(({ caption }) => normalize(caption));
    return (
      captions.some((caption) => caption.includes(normalize(text))) &&
      chinese.slice(0, -1).some(isOnTime)
    );
  };
  for (const { moments, violation } of runs) {
    if (violation !== null) expect.soft(isStep(violation), violation.text).toBe(true);
    for (const quote of quotes) {
      const quoted = moments.filter(({ timeUs, text }) =>
        `${formatSeconds(timeUs)} ${text}`.includes(quote),
      );
      if (quoted.length > 0) expect.soft(quoted.some(isStep), quote).toBe(true);
    }
  }
}

/** Removes the differences between the terminal's spelling of a sentence and a caption's. */
function normalize(text: string): string {
  return text
    .toLowerCase()
    .replaceAll('→', '->')
    .replace(/ \(first of \d+\)$|\.$/, '');
}

function checkMetrics({ caption }: Screen, { quotes }: Claim, runs: readonly RunFacts[]): void {
  for (const { name, value } of runs.flatMap(({ metrics }) => metrics))
    if (quotes.some((quote) => quote.replace(/ [-\d].*/, '') === displayName(name)))
      expect.soft(caption, name).toContain(value);
}

function checkChinese(screens: readonly Screen[], runs: readonly RunFacts[]): void {
  const texts = screens.flatMap(({ heading, verdicts, caption, pictures }) => [
    heading,
    verdicts,
    caption,
    ...pictures.map(({ text }) => text),
  ]);
  const names = [...BUILT_IN_KEYS, ...runs.flatMap((run) => run.names)];
  expect.soft(listEnglishWords(texts.join(' '), names), 'English words').toEqual([]);
}
