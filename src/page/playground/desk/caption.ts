import { capitalizeUnlessName } from '../../../util/index.ts';
import { formatSeconds } from '../../../report/text/format.ts';
import { getLanguage, t } from '../../texts/translate.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { button, setEnabled } from '../controls/widgets.ts';
import type { Checklist } from '../lesson/starters.ts';
import type { Workbench } from '../workbench.ts';
import { renderLetter } from './panels.ts';

/** Creates the sentence of the current step, or a starter's checklist, with Back and Next. */
export function createCaption(bench: Workbench): HTMLElement {
  const { player } = bench;
  const text = h('div', { class: 'sentences', 'aria-live': 'polite', 'data-testid': 'caption' });
  const back = button(t('Back'), player.skip.bind(player, -1));
  const next = button(t('Next'), player.skip.bind(player, 1));
  next.className = 'primary';
  const countDone = (): number =>
    bench.lesson.checklist?.doneUs.filter((timeUs) => timeUs <= player.timeUs).length ?? 0;
  bench.watch(
    () => [
      bench.lesson,
      player.stop,
      player.timeUs > 0,
      countDone(),
      bench.task?.kind === 'search',
    ],
    () => {
      const { checklist, steps } = bench.lesson;
      replace(
        text,
        ...(checklist === null
          ? renderStep(bench)
          : renderChecklist(bench, checklist, countDone())),
      );
      text.classList.toggle('conclusion', bench.isConcluded);
      setEnabled(back, player.stop >= 0 || player.timeUs > 0);
      setEnabled(next, player.stop < steps.length - 1);
    },
  );
  // On a phone, the caption can cover the bottom of the picture.
  const onclick = (): void =>
    (
      document.querySelector('.current .live-picture') ?? document.querySelector('.live-picture')
    )?.scrollIntoView({ block: 'nearest' });
  return h(
    'div',
    { id: 'caption', class: 'box', onclick },
    text,
    h('div', { class: 'turn' }, back, next),
  );
}

function renderStep({
  lesson,
  player: { stop },
  scenarios,
  isConcluded,
}: Workbench): HTMLElement[] {
  const step = lesson.steps[stop];
  if (step === undefined)
    return [h('p', {}, t('The run starts. Press Next for its first key event.'))];
  const names = scenarios.flatMap(({ run, statements }) => [
    ...run.model.names,
    ...Object.keys(statements),
  ]);
  // A Latin word that starts a Chinese sentence is always a name.
  const capitalize = (text: string): string =>
    getLanguage() === 'en' ? capitalizeUnlessName(text, names) : text;
  const position = `${stop + 1} / ${lesson.steps.length} · ${isConcluded ? t('What the run showed') : formatSeconds(step.timeUs)}`;
  return [
    h('span', { class: 'count' }, position),
    ...step.lines.map(({ runs, text, isViolation, isReason }) =>
      h(
        'p',
        { class: isViolation === true ? 'bad' : isReason === true && 'reason' },
        ...(runs.length < scenarios.length ? runs.map(renderLetter) : []),
        escapeControls(capitalize(text).replaceAll(' -> ', ' → ')),
      ),
    ),
  ];
}

function renderChecklist(
  bench: Workbench,
  { tasks, goal, doneUs }: Checklist,
  done: number,
): HTMLElement[] {
  const items = tasks.map(({ text, act }, index) =>
    h(
      'li',
      { class: index < done ? 'done' : null, 'aria-current': index === done && 'step' },
      `${index < done ? '✓' : `${index + 1}.`} ${text} `,
      index === done &&
        act !== undefined &&
        doneUs[index] === Infinity &&
        bench.task?.kind !== 'search' &&
        button(t('Do it'), () => {
          bench.act(text, (edit) => act(edit, bench.scenario.run, bench.player.timeUs));
        }),
    ),
  );
  return [
    h('ol', { class: 'checklist' }, ...items),
    ...(done === tasks.length ? [h('p', { class: 'goal' }, goal)] : []),
  ];
}
