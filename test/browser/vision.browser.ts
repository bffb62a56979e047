import type { CDPSession, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { Browser } from './browser.ts';
import { Reports } from './reports.ts';

const DEFICIENCIES = ['achromatopsia', 'deuteranopia'] as const;

const browser = new Browser();
const reports = new Reports();
let page: Page;
let session: CDPSession;
beforeAll(async () => {
  ({ page } = await browser.open(await reports.write('roles', ['default-faults'])));
  session = await page.context().newCDPSession(page);
});
afterAll(async () => {
  await browser.close();
  reports.close();
});

/** Returns the brightness (0 to 255) of each pixel of a screenshot. */
async function readBrightness(png: Buffer): Promise<number[]> {
  return page.evaluate(
    async (source) => {
      const image = new Image();
      image.src = source;
      await image.decode();
      const canvas = document.createElement('canvas');
      [canvas.width, canvas.height] = [image.width, image.height];
      const context = canvas.getContext('2d')!;
      context.drawImage(image, 0, 0);
      const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
      return Array.from(
        { length: data.length / 4 },
        (_, at) => (data[at * 4]! + data[at * 4 + 1]! + data[at * 4 + 2]!) / 3,
      );
    },
    `data:image/png;base64,${png.toString('base64')}`,
  );
}

/** Subtracts the mean brightness, which leaves only the pattern. */
function extractPattern(pixels: readonly number[]): number[] {
  const mean = pixels.reduce((sum, one) => sum + one, 0) / pixels.length;
  return pixels.map((one) => one - mean);
}

function meanDifference(a: readonly number[], b: readonly number[]): number {
  return a.reduce((sum, one, at) => sum + Math.abs(one - b[at]!), 0) / a.length;
}

describe('roles are distinguishable', () => {
  for (const type of DEFICIENCIES)
    it(`by brightness or pattern with ${type}`, async () => {
      await session.send('Emulation.setEmulatedVisionDeficiency', { type });
      const swatches: [string, number[]][] = [];
      for (const item of await page.locator('#legend .legend-item').all()) {
        const label = (await item.textContent())!;
        if (!/leader|candidate|follower|down/.test(label)) continue;
        swatches.push([label, await readBrightness(await item.locator('canvas').screenshot())]);
      }
      expect(swatches.map(([label]) => label)).toHaveLength(4);
      for (const [at, [first, a]] of swatches.entries())
        for (const [second, b] of swatches.slice(at + 1))
          expect(meanDifference(a, b), `${first} and ${second}`).toBeGreaterThan(12);
    });

  it('by pattern alone when they are equally bright', async () => {
    await session.send('Emulation.setEmulatedVisionDeficiency', { type: 'achromatopsia' });
    const patterns = new Map<string, number[]>();
    for (const role of ['candidate', 'down', 'follower']) {
      const item = page.locator('#legend .legend-item', { hasText: role });
      patterns.set(
        role,
        extractPattern(await readBrightness(await item.locator('canvas').screenshot())),
      );
    }
    const [candidate, down, follower] = [...patterns.values()] as [number[], number[], number[]];
    expect(meanDifference(candidate, down)).toBeGreaterThan(4);
    expect(meanDifference(candidate, follower)).toBeGreaterThan(4);
    expect(meanDifference(down, follower)).toBeGreaterThan(4);
  });
});
