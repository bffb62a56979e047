import { writeFileSync } from 'node:fs';

import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { callHook, Browser, waitForRedraw } from './browser.ts';
import { getFixturePath, Reports, readText } from './reports.ts';

const browser = new Browser();
const reports = new Reports();
let showcase = '';

beforeAll(async () => {
  showcase = await reports.write('showcase', ['showcase']);
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

/**
 * Removes the scenario's directory, which a report includes depending on where the repository is.
 */
const withoutFolder = (text: string): string => text.replace(/replay .*\/(?=\S+\.yaml)/, 'replay ');

describe('a report opened from a file', () => {
  it('makes no network requests and logs no errors', async () => {
    const { errors, requests } = await browser.open(showcase);
    expect(errors).toEqual([]);
    expect(requests).toEqual([]);
  });

  it('shows the same text as the command line, but with relative paths', async () => {
    for (const args of [
      ['showcase'],
      [getFixturePath('vacuous')],
      [getFixturePath('inconclusive')],
    ]) {
      const lines = (await reports.cli(['run', ...args, '--no-files'])).stdout.split('\n');
      // Drop the final summary line, which the report does not include.
      const text = lines
        .slice(
          0,
          lines.findLastIndex((line) => / passed, /.test(line)),
        )
        .join('\n');
      const { page } = await browser.open(await reports.write('said', args));
      const shown = (await page.getByTestId('cli-text').textContent())!;
      expect(shown).not.toContain(import.meta.dirname);
      expect(withoutFolder(shown)).toBe(withoutFolder(text));
    }
  });

  it('is byte-identical when generated again', () => {
    expect(reports.workshop.spawned(['report', 'showcase', '-o', 'again.html']).code).toBe(0);
    expect(readText(reports.workshop.path('again.html'))).toBe(readText(showcase));
  });

  it('restores its view from its URL hash', async () => {
    const { page } = await browser.open(showcase, { clock: true });
    await page.keyboard.press('2');
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('+');
    await page.clock.runFor(1_000);
    const hash = await page.evaluate(() => location.hash);
    const before = await callHook<Record<string, unknown>>(page, 'state()');
    const again = await browser.open(showcase, { hash });
    const after = await callHook<Record<string, unknown>>(again.page, 'state()');
    for (const field of ['cursor', 'operation', 'tab', 'axis', 'run'])
      expect(after[field], field).toEqual(before[field]);
    expect(Math.abs((after['from'] as number) - (before['from'] as number))).toBeLessThan(2);
  });
});

describe('a report that cannot be loaded', () => {
  it('lists the supported browsers if DecompressionStream is missing', async () => {
    const { page } = await browser.open(showcase, {
      init: () => {
        Reflect.deleteProperty(globalThis, 'DecompressionStream');
      },
    });
    expect(await page.evaluate(() => typeof DecompressionStream)).toBe('undefined');
    expect(await page.getByTestId('failure').textContent()).toContain('Firefox 115');
  });

  it('shows an error instead of a blank page if the file is truncated', async () => {
    const whole = readText(showcase);
    const data = /id="data">([^<]*)</.exec(whole)![1]!;
    const file = reports.workshop.path('cut.html');
    writeFileSync(file, whole.replace(data, data.slice(0, data.length / 2)));
    const { page } = await browser.open(file);
    expect(await page.getByTestId('failure').textContent()).toMatch(/truncated|corrupt/);
  });
});

describe('malicious payloads', () => {
  it('are shown as text and never executed', async () => {
    const file = await reports.write('hostile', [getFixturePath('hostile')]);
    expect(readText(file)).not.toContain('window.broken');
    const { page, errors } = await browser.open(file);
    await page.fill('#filter', 'script');
    await waitForRedraw(page);
    expect(await page.locator('table.events tbody').textContent()).toContain(
      '</script><script>window.broken',
    );
    await page.fill('#filter', 'NUL');
    await waitForRedraw(page);
    const table = await page.locator('table.events tbody').textContent();
    // Bidirectional overrides and control characters are shown as escapes.
    expect(table).toContain('\\u202e');
    expect(table).not.toContain('\u202e');
    expect(table).not.toContain('\0');
    expect(await page.evaluate('window.broken')).toBeUndefined();
    expect(await page.title()).toBe('hostile, seed 1 - splitbrain');
    expect(errors).toEqual([]);
  });
});
