import { t } from '../../texts/translate.ts';
import { h, replace } from '../../view/dom.ts';
import { createIcon } from '../../view/playback-toolbar.ts';
import { getLetter } from '../lesson/conclusion.ts';
import { describeFaultStart } from '../lesson/describe-event.ts';
import type { Workbench } from '../workbench.ts';
import { button, setOptions } from './widgets.ts';

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 4];
const SLIDER_STEPS = 1_000;

/** Creates the buttons and the time axis, which all runs share. */
export function createPlayback(bench: Workbench): HTMLElement {
  const { player } = bench;
  const moves = [
    ['back', t('Previous event'), player.step.bind(player, -1)],
    ['play', t('Play or pause'), bench.togglePlay.bind(bench)],
    ['forward', t('Next event'), player.step.bind(player, 1)],
  ] as const;
  const buttons = moves.map(([icon, label, onclick]) =>
    h('button', { 'aria-label': label, title: label, onclick }, createIcon(icon)),
  );
  const speed = h('select', { 'aria-label': t('Speed') });
  speed.onchange = () => {
    player.speed = SPEEDS[speed.selectedIndex]!;
  };
  setOptions(
    speed,
    SPEEDS.map((factor) => `${factor}×`),
    `${player.speed}×`,
  );
  bench.watch(
    () => [player.isPlaying],
    () => {
      buttons[1]!.setAttribute(
        'aria-label',
        player.isPlaying ? t('Pause the animation') : t('Play'),
      );
      replace(buttons[1]!, createIcon(player.isPlaying ? 'pause' : 'play'));
    },
  );
  return h(
    'div',
    { id: 'player', class: 'box bar', role: 'group', 'aria-label': t('Animation') },
    ...buttons,
    speed,
    createStepButtons(bench),
    ...createAxis(bench),
    's',
    h('button', { class: 'action', onclick: bench.extend.bind(bench) }, t('Run longer')),
  );
}

function createStepButtons(bench: Workbench): HTMLElement {
  const { player } = bench;
  const element = h('div', { class: 'step-buttons', role: 'group', 'aria-label': t('Steps') });
  bench.watch(
    () => [bench.lesson],
    () => {
      const steps = bench.lesson.checklist === null ? bench.lesson.steps : [];
      replace(
        element,
        ...steps.map(({ lines }, index) =>
          button(
            String(index + 1),
            player.goTo.bind(player, index),
            lines.map(({ text }) => text).join('\n'),
          ),
        ),
      );
    },
  );
  bench.watch(
    () => [bench.lesson, player.stop],
    () => {
      for (const [index, child] of [...element.children].entries())
        child.setAttribute('aria-pressed', String(index === player.stop));
    },
  );
  return element;
}

function createAxis(bench: Workbench): HTMLElement[] {
  const { player } = bench;
  const slider = h('input', { type: 'range', max: SLIDER_STEPS, 'aria-label': t('Position') });
  slider.oninput = () => {
    player.seek((slider.valueAsNumber / SLIDER_STEPS) * player.endUs);
  };
  const time = h('input', {
    type: 'number',
    min: 0,
    step: 'any',
    'aria-label': t('Time in seconds'),
    onfocus: player.pause.bind(player),
  });
  time.onchange = () => {
    player.seek(Math.round((time.valueAsNumber || 0) * 1_000_000));
  };
  const lanes = h('div', { 'aria-hidden': 'true' });
  bench.watch(
    () => [player.timeUs, player.endUs],
    () => {
      slider.valueAsNumber = (player.timeUs / player.endUs) * SLIDER_STEPS;
      time.value = (player.timeUs / 1_000_000).toFixed(4);
      slider.setAttribute('aria-valuetext', `${time.value} s`);
    },
  );
  bench.watch(
    () => [bench.lesson],
    () => {
      replace(lanes, ...bench.scenarios.map((_, run) => renderLane(bench, run)));
    },
  );
  return [h('div', { class: 'track' }, lanes, slider), time];
}

/** Marks the faults and the key events of one run above the slider. */
function renderLane({ scenarios, lesson, player: { endUs } }: Workbench, run: number): HTMLElement {
  const { model } = scenarios[run]!.run;
  const mark = (className: string, title: string, fromUs: number, toUs: number): HTMLElement =>
    h('i', {
      class: className,
      title,
      style: `left: ${(100 * fromUs) / endUs}%; width: ${(100 * (Math.min(toUs, endUs) - fromUs)) / endUs}%`,
    });
  return h(
    'div',
    { class: 'marks', 'data-letter': scenarios.length > 1 ? getLetter(run) : '' },
    ...model.data.head.faults.flatMap((fault) =>
      fault.startUs === null || fault.startUs > endUs
        ? []
        : mark('fault', describeFaultStart(model, fault), fault.startUs, fault.endUs ?? endUs),
    ),
    ...lesson.steps
      .slice(0, -1)
      .flatMap(({ timeUs, lines }) =>
        lines
          .filter(({ runs }) => runs.includes(run))
          .map(({ text, isViolation }) =>
            mark(isViolation === true ? 'violation' : 'key', text, timeUs, timeUs),
          ),
      ),
  );
}
