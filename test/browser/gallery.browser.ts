import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { afterAll, beforeAll, expect, it } from 'vitest';

import { Browser } from './browser.ts';
import { Reports } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
const GALLERY = join(import.meta.dirname, '../../tools/docs/gallery.mjs');
const RUNS = ['leader-read-local', 'tcc-suspension'];
let folder = '';

beforeAll(() => {
  folder = reports.workshop.path('gallery');
  execFileSync(process.execPath, [GALLERY, folder, ...RUNS]);
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

it('each gallery link opens a working report', async () => {
  const index = readFileSync(join(folder, 'index.html'), 'utf8');
  const links = [...index.matchAll(/<a href="([^"]+)">[^<]+\?<\/a>/g)].map(([, link]) => link!);
  expect(links).toEqual(RUNS.map((name) => `${name}.html`));
  for (const link of links) {
    const { page, errors } = await browser.open(join(folder, link));
    expect(await page.locator('#headline').textContent(), link).not.toBe('');
    expect(errors).toEqual([]);
  }
});
