import type { Page } from 'playwright-core';

/** The grid to which both images are downscaled. Text blurs to gray, but lanes and bands remain. */
const CELLS = { width: 64, height: 40 };
/**
 * The brightness difference, out of 255, above which a cell counts as changed. Moved text stays
 * below it.
 */
const CHANGED_THRESHOLD = 60;

/**
 * Compares two PNGs in the browser. Returns the mean difference per cell and the fraction of
 * changed cells.
 */
export async function compareScreenshots(
  page: Page,
  reference: Buffer,
  actual: Buffer,
): Promise<{ mean: number; farShare: number }> {
  const urls = [reference, actual].map((png) => `data:image/png;base64,${png.toString('base64')}`);
  return page.evaluate(
    async ([sources, cells, far]) => {
      const cellsOf = async (source: string): Promise<number[]> => {
        const image = new Image();
        image.src = source;
        await image.decode();
        const canvas = document.createElement('canvas');
        canvas.width = cells.width;
        canvas.height = cells.height;
        const context = canvas.getContext('2d')!;
        context.imageSmoothingQuality = 'high';
        context.drawImage(image, 0, 0, cells.width, cells.height);
        const { data } = context.getImageData(0, 0, cells.width, cells.height);
        return Array.from(
          { length: cells.width * cells.height },
          (_, cell) => (data[cell * 4]! + data[cell * 4 + 1]! + data[cell * 4 + 2]!) / 3,
        );
      };
      const [a, b] = [await cellsOf(sources[0]!), await cellsOf(sources[1]!)];
      const differences = a.map((value, cell) => Math.abs(value - b[cell]!));
      return {
        mean: differences.reduce((sum, one) => sum + one, 0) / differences.length,
        farShare: differences.filter((one) => one > far).length / differences.length,
      };
    },
    [urls, CELLS, CHANGED_THRESHOLD] as const,
  );
}
