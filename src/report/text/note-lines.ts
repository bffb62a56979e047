import type { LimitTally } from '../../search/campaign/limit-tally.ts';
import { paint, getTextWidth, visible, wrap, type Style } from './format.ts';

const WIDTH = 100;

/** Formats the caveats of a run or a campaign for the terminal. */
export function formatNotes(messages: readonly string[], style: Style): string[] {
  return messages.flatMap((message) =>
    wrap(`Note: ${visible(message)}`, getTextWidth(style, WIDTH) - 4, '  ').map(
      (line) => `    ${paint(style, 'yellow', line)}`,
    ),
  );
}

/** Returns the notes of a campaign, each with the number of runs that it applies to. */
export function listCampaignNotes(tally: LimitTally & { readonly runs: number }): string[] {
  return (tally.notes ?? []).map(
    ({ message, runs }) => `${message} (${runs} of ${tally.runs} runs)`,
  );
}
