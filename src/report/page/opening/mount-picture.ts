import type { OpenRun } from '../app/open-run.ts';
import type { Store } from '../app/store.ts';
import { byId, escapeControls, replace } from '../view/dom.ts';
import { createLoadPicture } from './load/load-picture.ts';
import { createLockPicture } from './locks/lock-picture.ts';
import { createLogPicture } from './logs/log-picture.ts';
import type { CreatePicture, Picture } from './picture.ts';
import { createTransactionPicture } from './transactions/transaction-picture.ts';

/** The first picture that applies to a run is shown. */
const PICTURES: readonly CreatePicture[] = [
  createLockPicture,
  createLoadPicture,
  createLogPicture,
  createTransactionPicture,
];

/** Mounts the opening picture. A comparison has none, because its headline describes two runs. */
export function mountPicture(store: Store, isComparison: boolean): void {
  const figure = byId('opening');
  let run: OpenRun | null = null;
  let picture: Picture | null = null;
  let drawnWidthPx = 0;
  const select = (row: number): void => {
    store.moveTo(row);
    byId('picture').scrollIntoView({ block: 'nearest' });
    byId('space-time').focus({ preventScroll: true });
  };
  const draw = (): void => {
    const widthPx = figure.clientWidth;
    // The width is 0 while the page is hidden.
    if (picture === null || widthPx === 0 || widthPx === drawnWidthPx) return;
    drawnWidthPx = widthPx;
    replace(figure, ...picture.draw({ widthPx, select }));
  };
  store.listen(() => {
    if (store.current !== run) {
      run = store.current;
      picture = isComparison ? null : choosePicture(run);
      drawnWidthPx = 0;
      placeFigure(figure, picture);
    }
    // Reading the width forces a layout, which would slow down playback.
    if (drawnWidthPx === 0) draw();
  });
  // Drawing changes the height, which is an error inside the observer's callback.
  new ResizeObserver(() => requestAnimationFrame(draw)).observe(figure);
}

function choosePicture(run: OpenRun): Picture | null {
  const { story, experiment } = run.model.data.head;
  if ((story ?? experiment) !== undefined) return null;
  for (const create of PICTURES) {
    const picture = create(run);
    if (picture !== null) return picture;
  }
  return null;
}

/** Puts the picture below its explanation, or else below the cause and the claim. */
function placeFigure(figure: HTMLElement, picture: Picture | null): void {
  const explanation = byId('explanation');
  explanation.textContent = escapeControls(picture?.explanation ?? '');
  explanation.hidden = explanation.textContent === '';
  (explanation.hidden ? byId('claim') : explanation).after(figure);
  figure.hidden = picture === null;
  figure.setAttribute('aria-label', picture?.label ?? '');
  replace(figure);
  byId('main').classList.toggle('has-picture', picture !== null);
}
