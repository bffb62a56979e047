// Chooses what a report shows before the reader asks for more.

import type { OpenRun } from '../app/open-run.ts';
import { listPictures } from '../pictures/list-pictures.ts';
import type { LivePicture } from '../pictures/live-picture.ts';
import { chooseOpening, type OpeningStep } from './opening.ts';
import { findViolation } from './stated-cause.ts';

/** Without a deciding step, this many steps before the violation give the context. */
const MAX_CONTEXT_STEPS = 3;

export interface FirstScreen {
  readonly picture: LivePicture | undefined;
  /** The step that the picture shows. By default, it shows the end of the run. */
  readonly pictured: OpeningStep | undefined;
  /** The deciding step, or else the most telling steps before the violation. */
  readonly steps: readonly OpeningStep[];
  /** The times of all steps, which give the picture its scale. */
  readonly stepsUs: readonly number[];
}

/** Returns null if the run opens on a story, or has neither a picture nor steps. */
export function chooseFirstScreen(run: OpenRun): FirstScreen | null {
  const opening = chooseOpening(run);
  if (opening === null) return null;
  const { steps, first = steps.at(-1) } = opening;
  const stepsUs = steps.map(({ timeUs }) => timeUs);
  const deciding = steps.find(({ isDeciding }) => isDeciding);
  const violation = steps.findIndex(({ kind }) => kind === 'violation');
  const before = steps.slice(0, Math.max(0, violation));
  const best = before
    .toReversed()
    .sort((a, b) => (a.rank ?? before.length) - (b.rank ?? before.length));
  const context = before.filter((step) => best.indexOf(step) < MAX_CONTEXT_STEPS);
  const shown = { steps: deciding === undefined ? context : [deciding], stepsUs };
  if (opening.picture !== undefined) {
    // Charts are drawn only up to their step.
    const pictured = opening.picture.kind === 'state' ? (deciding ?? first) : first;
    return { ...shown, picture: opening.picture, pictured };
  }
  // The state of the nodes is unknown, so the picture is of the operations that the clients saw.
  // It must open on the level of the headline, because a weaker one has another counterexample.
  const topics = [findViolation(run.model.data.head)?.name ?? ''];
  const pictures = listPictures({ run, runs: [run], topics });
  const picture = pictures.find(({ kind }) => kind === 'history');
  // Without any picture, there is room for all the causes.
  const count = Math.max(MAX_CONTEXT_STEPS, run.model.data.head.past?.essential ?? 0);
  const causes = before.filter((step) => best.indexOf(step) < count);
  const own = picture === undefined && deciding === undefined ? causes : shown.steps;
  return { steps: own, stepsUs, picture, pictured: undefined };
}
