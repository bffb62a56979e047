import type { Page } from 'playwright-core';

/** Lists the texts of the opening picture that overlap each other or are clipped. */
export async function findLabelProblems(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    // Line boxes are a little taller than their glyphs.
    const TOLERANCE_PX = 1.5;
    const figure = document.getElementById('opening')!;
    const labels: { node: Node; text: string; box: DOMRect }[] = [];
    const problems: string[] = [];
    const walker = document.createTreeWalker(figure, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.nodeValue!.trim();
      const parent = node.parentElement!;
      if (
        text === '' ||
        parent.closest('title, .visually-hidden, details:not([open]) > button') !== null
      )
        continue;
      const range = document.createRange();
      range.selectNode(node);
      const frames = [figure, parent.closest('svg, button, td, th') ?? figure].map((frame) =>
        frame.getBoundingClientRect(),
      );
      for (const box of range.getClientRects()) {
        labels.push({ node, text, box });
        const excess = frames.map(({ left, right, top, bottom }) =>
          Math.max(left - box.left, box.right - right, top - box.top, box.bottom - bottom),
        );
        if (Math.max(...excess) > TOLERANCE_PX) problems.push(`"${text}" is clipped`);
      }
    }
    for (const [index, a] of labels.entries())
      for (const b of labels.slice(index + 1)) {
        const width = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const height = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        if (a.node !== b.node && Math.min(width, height) > TOLERANCE_PX)
          problems.push(`"${a.text}" overlaps "${b.text}"`);
      }
    return labels.length === 0 ? ['the picture has no text'] : problems;
  });
}
