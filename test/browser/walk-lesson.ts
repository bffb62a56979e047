// This function runs inside the playground's page, so it uses nothing outside its body.

import type { Workbench } from '../../src/page/playground/workbench.ts';

declare const __playground: Workbench;

/** The page at one step. */
export interface Screen {
  readonly heading: string;
  readonly caption: string;
  readonly verdicts: string;
  readonly pictures: readonly { kind: string; text: string; isOnFirstScreen: boolean }[];
}

/** Goes back to the start, and presses Next until it is disabled, or too often. */
export async function walkLesson(maxPresses: number): Promise<Screen[]> {
  const find = (id: string): HTMLElement[] => [
    ...document.querySelectorAll<HTMLElement>(`#desk [data-testid=${id}]`),
  ];
  // `textContent` would join the last word of one label and the first of the next.
  const read = (node: Node): string => node.nodeValue ?? [...node.childNodes].map(read).join(' ');
  const describePicture = (picture: HTMLElement): Screen['pictures'][number] => {
    const { top, left, bottom, right, width, height } = picture.getBoundingClientRect();
    const isInside = top >= 0 && left >= 0 && bottom <= innerHeight && right <= innerWidth;
    return {
      kind: picture.dataset['kind']!,
      text: read(picture).trim(),
      isOnFirstScreen: isInside && scrollY === 0 && width * height > 0,
    };
  };
  const next = document.querySelector<HTMLElement>('#caption .turn .primary')!;
  const screens: Screen[] = [];
  __playground.player.seek(0);
  await new Promise(requestAnimationFrame);
  while (!next.matches(':disabled, [aria-disabled=true]') && screens.length < maxPresses) {
    next.click();
    screens.push({
      heading: read(find('claim')[0]!),
      caption: read(find('caption')[0]!),
      verdicts: find('verdicts').map(read).join(' '),
      pictures: find('picture').map(describePicture),
    });
  }
  return screens;
}
