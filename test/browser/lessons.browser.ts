// lessons.long.test.ts checks the steps of every lesson, without a browser.
import { afterAll, beforeAll, expect, it } from 'vitest';

import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { listClaims, type Claim } from '../../src/search/index.ts';
import { openBundled } from '../page/playground/random-actions.ts';
import { listEnglishWords, listNames } from '../page/playground/english-words.ts';
import { Browser } from './browser.ts';
import { exportPlayground, Reader } from './playground.ts';
import { Reports } from './reports.ts';
import { walkLesson, type Screen } from './walk-lesson.ts';

const MAX_STEPS = 10;
/** Messages carry these abort reasons as finished English, so the pictures cannot translate them. */
const ABORT_REASONS = ['could not reserve', 'failed to execute', 'its branch'];

/** One for each picture: replicas, load, a history, both kinds of lock, transactions and Raft. */
const IDS = [1, 52, 34, 69, 78, 91, 147];
const claims = listClaims(readChapters()).filter(({ id }) => IDS.includes(id));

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

it.each(claims)('claim $id is a lesson: $text.en', async (claim) => {
  const { page, errors } = reader;
  const earlierErrors = errors.length;
  await reader.follow(`#run=${claim.scenarios.join('&run=')}&claim=${claim.id}&lang=en`);
  const english = await page.evaluate(walkLesson, MAX_STEPS + 1);
  await page.locator('#top button', { hasText: '中文' }).dispatchEvent('click');
  const chinese = await page.evaluate(walkLesson, MAX_STEPS + 1);

  checkScreens(english, claim, 'en');
  checkScreens(chinese, claim, 'zh');
  checkChinese(chinese, claim);
  expect(errors.slice(earlierErrors)).toEqual([]);
});

function checkScreens(screens: readonly Screen[], claim: Claim, language: 'en' | 'zh'): void {
  expect(screens.at(-1)!.caption).toContain(claim.reason[language]);
  expect(screens.length).toBeGreaterThanOrEqual(2);
  expect(screens.length).toBeLessThanOrEqual(MAX_STEPS);
  for (const { heading, pictures } of screens) {
    expect(heading).toBe(claim.text[language]);
    expect(pictures).toHaveLength(claim.scenarios.length);
    for (const { kind, text, isOnFirstScreen } of pictures) {
      expect(kind).not.toBe('messages');
      expect(text).not.toBe('');
      expect(isOnFirstScreen, 'the picture is on the first screen').toBe(true);
    }
  }
}

function checkChinese(screens: readonly Screen[], claim: Claim): void {
  const texts = screens.flatMap(({ heading, verdicts, caption, pictures }) => [
    heading,
    verdicts,
    caption,
    ...pictures.map(({ text }) =>
      ABORT_REASONS.reduce((rest, reason) => rest.replaceAll(reason, ''), text),
    ),
  ]);
  const names = claim.scenarios.map(openBundled).flatMap(listNames);
  expect.soft(listEnglishWords(texts.join(' '), names), 'English words').toEqual([]);
}
