import { byId, h, replace } from '../../view/dom.ts';
import { createIcon } from '../../view/playback-toolbar.ts';
import type { Workbench } from '../workbench.ts';
import { button, setOptions } from './widgets.ts';

const SPEEDS = ['0.25×', '0.5×', '1×', '2×', '4×', '16×', '64×'];
const SLIDER_STEPS = 1_000;
const EXTENSION_US = 5_000_000;

/** Creates the buttons, the slider and the keyboard shortcuts that move through a run. */
export function createPlayback(bench: Workbench): HTMLElement {
  const { player } = bench;
  const moves = [
    ['backFar', 'Previous key event', 'Shift+ArrowLeft', player.skip.bind(player, -1)],
    ['back', 'Step back', 'ArrowLeft', player.step.bind(player, -1)],
    ['play', 'Play', 'Space', player.toggle.bind(player)],
    ['forward', 'Step forward', 'ArrowRight', player.step.bind(player, 1)],
    ['forwardFar', 'Next key event', 'Shift+ArrowRight', player.skip.bind(player, 1)],
  ] as const;
  const buttons = moves.map(([icon, label, key, onclick]) =>
    h(
      'button',
      { 'aria-label': label, 'aria-keyshortcuts': key, title: `${label} (${key})`, onclick },
      createIcon(icon),
    ),
  );
  listenToKeys(bench, new Map(moves.map(([, , key, move]) => [key, move])));
  const slider = h('input', { type: 'range', max: SLIDER_STEPS, 'aria-label': 'Position' });
  slider.oninput = () => {
    player.seek((slider.valueAsNumber / SLIDER_STEPS) * player.endUs);
  };
  const time = h('input', {
    type: 'number',
    min: 0,
    step: 'any',
    'aria-label': 'Time in seconds',
    onfocus: player.pause.bind(player),
  });
  time.onchange = () => {
    player.seek(Math.round((time.valueAsNumber || 0) * 1_000_000));
  };
  const speed = h('select', { 'aria-label': 'Speed' });
  speed.onchange = () => {
    player.speed = parseFloat(speed.value);
  };
  setOptions(speed, SPEEDS, '1×');
  const marks = h('div', { class: 'marks', 'aria-hidden': 'true' });
  bench.watch(
    () => [player.timeUs, player.endUs],
    () => {
      slider.valueAsNumber = (player.timeUs / player.endUs) * SLIDER_STEPS;
      time.value = (player.timeUs / 1_000_000).toFixed(4);
      slider.setAttribute('aria-valuetext', `${time.value} s`);
    },
  );
  bench.watch(
    () => [player.isPlaying],
    () => {
      buttons[2]!.setAttribute('aria-label', player.isPlaying ? 'Pause the animation' : 'Play');
      replace(buttons[2]!, createIcon(player.isPlaying ? 'pause' : 'play'));
    },
  );
  bench.watch(
    () => [bench.scenario, player.endUs],
    () => {
      replace(marks, ...listMarks(bench));
    },
  );
  const extend = button(
    'Run longer',
    () => {
      bench.act('run 5 s longer', (edit) => edit.extend(EXTENSION_US));
    },
    'Add 5 s before all faults are healed, and continue past a violation',
  );
  return h(
    'div',
    { id: 'player', class: 'box bar', role: 'group', 'aria-label': 'Animation' },
    ...buttons,
    speed,
    h('div', { class: 'track' }, marks, slider),
    time,
    's',
    extend,
  );
}

/** Marks the faults, the recovery phase and the violation above the slider. */
function listMarks({ scenario, player: { endUs } }: Workbench): HTMLElement[] {
  const { model } = scenario.run;
  const { faults, healUs, violationRow } = model.data.head;
  const mark = (className: string, title: string, fromUs: number, toUs: number): HTMLElement =>
    h('i', {
      class: className,
      title,
      style: `left: ${(100 * fromUs) / endUs}%; width: ${(100 * (toUs - fromUs)) / endUs}%`,
    });
  return [
    ...faults.flatMap((fault) =>
      fault.startUs === null ? [] : mark('fault', fault.label, fault.startUs, fault.endUs ?? endUs),
    ),
    ...(healUs === null ? [] : [mark('healed', 'All faults are healed', healUs, endUs)]),
    ...(violationRow < 0
      ? []
      : [mark('violation', 'Violation', model.timeUs(violationRow), model.timeUs(violationRow))]),
  ];
}

/** These shortcuts come before those of the report, unless the focus is inside the report. */
function listenToKeys(bench: Workbench, moves: ReadonlyMap<string, () => void>): void {
  document.addEventListener('keydown', (event) => {
    const { code, key, shiftKey, ctrlKey, metaKey, altKey } = event;
    const target = event.target as HTMLElement;
    const isTaken =
      target.matches(code === 'Space' ? 'input, select, button' : 'input, select') ||
      byId('page').contains(target);
    if (bench.scenarios.length === 0 || isTaken || altKey) return;
    const undo = key === 'z' ? bench.undo.bind(bench) : undefined;
    const act = ctrlKey || metaKey ? undo : moves.get(shiftKey ? `Shift+${code}` : code);
    if (act === undefined) return;
    event.preventDefault();
    act();
  });
}
