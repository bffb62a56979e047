import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Browser, waitForRedraw } from './browser.ts';
import { Reports } from './reports.ts';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const MARKUP = '<img src=x onerror=alert(1)>';

const browser = new Browser();
const reports = new Reports();
let file = '';
beforeAll(async () => {
  const { workshop } = reports;
  workshop.write(
    'api.cjs',
    `require('node:http').createServer(() => {
      console.error('failed: ${MARKUP}');
      throw new Error('${MARKUP}', { cause: new Error('disk \\u202e') });
    }).listen(80);`,
  );
  workshop.write(
    'client.mjs',
    `export async function client({ http, wait }) {
      await wait('100ms');
      await http.post('api', '/notes', '${MARKUP}').catch(() => null);
    }`,
  );
  const scenario =
    'name: notes\nservices: { api: { entry: ./api.cjs } }\nclients: { entry: ./client.mjs }\nduration: 1s\n';
  file = await reports.write('story', [workshop.write('notes.yaml', scenario)]);
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

describe('the report of a service failure', () => {
  it('opens on the story, with the text of the user as text', async () => {
    const { page, errors } = await browser.open(file, { width: 1440, height: 900 });
    const story = page.locator('#story');
    const { y, height } = (await story.boundingBox())!;
    expect(y + height).toBeLessThan(900);
    const text = await story.innerText();
    expect(text).toContain(`POST /notes "${MARKUP}"`);
    expect(text).toContain(`failed: ${MARKUP}`);
    expect(text).toContain('disk \\u202e');
    expect(await story.locator('img').count()).toBe(0);
    await page.evaluate(AXE);
    const { violations } = await page.evaluate<{ violations: { id: string }[] }>(
      'axe.run({ resultTypes: ["violations"] })',
    );
    expect(violations.map(({ id }) => id)).toEqual([]);
    expect(errors).toEqual([]);
  });

  it('selects the event of a row in the timeline', async () => {
    const { page } = await browser.open(file);
    await page.locator('#story button', { hasText: 'POST /notes' }).click();
    await waitForRedraw(page);
    expect(await page.locator('#inspector h2').innerText()).toContain('POST /notes');
  });
});
