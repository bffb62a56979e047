// These functions run inside the playground's page, so they use nothing outside their bodies.

import type { Workbench } from '../../src/report/page/playground/workbench.ts';

declare const __playground: Workbench;

/** The page at one step. */
export interface Screen {
  readonly timeUs: number;
  readonly heading: string;
  readonly caption: string;
  readonly verdicts: string;
  readonly pictures: readonly { kind: string; text: string; isOnFirstScreen: boolean }[];
}

interface TimedText {
  readonly timeUs: number;
  readonly text: string;
}

/** The simulator's report of a run. Nothing here comes from the lesson. */
export interface RunFacts {
  readonly moments: readonly TimedText[];
  /** A violation that only the end of the run reveals has no time. */
  readonly violation: { timeUs: number | null; text: string } | null;
  readonly metrics: readonly { name: string; value: string }[];
  /** The names of nodes and tiers, keys, values and message types. */
  readonly names: readonly string[];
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
      timeUs: __playground.player.timeUs,
      heading: read(find('claim')[0]!),
      caption: read(find('caption')[0]!),
      verdicts: find('verdicts').map(read).join(' '),
      pictures: find('picture').map(describePicture),
    });
  }
  return screens;
}

export function readRunFacts(): RunFacts[] {
  return __playground.scenarios.map(({ run: { model }, document: { config } }) => {
    const {
      moments = [],
      figures = [],
      operations,
      properties,
      told,
      violationRow,
    } = model.data.head;
    const reported = properties[told];
    const timeUs = violationRow < 0 ? null : model.timeUs(violationRow);
    const messages = Array.from({ length: model.count }, (_, row) => {
      const { type = '', key = '' } = (model.payload(row) ?? {}) as Record<string, string>;
      return `${/^[A-Z]/.test(type) ? type : ''} ${key}`;
    });
    const values = operations.map(({ key, input, output }) => JSON.stringify([key, input, output]));
    const tiers = Object.keys(config?.['tiers'] ?? {});
    return {
      moments,
      violation: reported?.verdict === 'violated' ? { timeUs, text: reported.sentence } : null,
      metrics: figures,
      names: [...new Set([...model.names, ...tiers, ...messages, ...values])],
    };
  });
}
