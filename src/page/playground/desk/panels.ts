import { t, translate } from '../../texts/translate.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { button } from '../controls/widgets.ts';
import { getLetter } from '../lesson/conclusion.ts';
import { choosePicture } from '../lesson/lesson.ts';
import type { LivePicture } from '../../pictures/live-picture.ts';
import type { Workbench } from '../workbench.ts';
import { renderVerdict } from './verdict.ts';

/** Shows the open runs side by side, each with its verdict and a picture. */
export function createPanels(bench: Workbench): HTMLElement {
  const element = h('div', { id: 'stages' });
  let panels: readonly Panel[] = [];
  const draw = (): void => {
    if (bench.scenarios.length > 0 && element.isConnected) for (const panel of panels) panel.draw();
  };
  // Drawing inside the observer's callback would be an error if it changed a size.
  const observer = new ResizeObserver(() => requestAnimationFrame(draw));
  bench.watch(
    () => [bench.lesson, listKinds(bench)],
    () => {
      panels = bench.scenarios.map((_, index) => createPanel(bench, index));
      replace(element, ...panels.map(({ article }) => article));
      observer.disconnect();
      for (const { host } of panels) observer.observe(host);
    },
  );
  bench.watch(
    () => [
      bench.lesson,
      bench.view,
      bench.player.cursors,
      bench.player.stop,
      bench.active,
      bench.node,
      bench.flight,
      bench.hasControls,
    ],
    draw,
  );
  return element;
}

/** Creates the buttons that choose the kind of picture. */
export function createViewTabs(bench: Workbench): HTMLElement {
  const element = h('div', { class: 'views', role: 'group', 'aria-label': t('Picture') });
  let tabs = new Map<string, HTMLElement>();
  bench.watch(
    () => [bench.lesson],
    () => {
      tabs = new Map(
        bench.lesson.pictures
          .flat()
          .map(({ kind, label }) => [kind, button(label, bench.set.bind(bench, { view: kind }))]),
      );
      replace(element, ...tabs.values());
    },
  );
  bench.watch(
    () => [bench.lesson, listKinds(bench)],
    () => {
      for (const [kind, tab] of tabs)
        tab.setAttribute(
          'aria-pressed',
          String(kind === (bench.view ?? getPicture(bench, 0).kind)),
        );
    },
  );
  return element;
}

export function renderLetter(run: number): HTMLElement {
  return h('b', { class: 'letter', 'data-run': run }, getLetter(run));
}

interface Panel {
  readonly article: HTMLElement;
  readonly host: HTMLElement;
  readonly draw: () => void;
}

function getPicture({ lesson, view, player }: Workbench, index: number): LivePicture {
  const chosen = lesson.pictures[index]!.find(({ kind }) => kind === view);
  return chosen ?? choosePicture(lesson, index, player.stop);
}

function listKinds(bench: Workbench): string {
  return bench.scenarios.map((_, index) => getPicture(bench, index).kind).join();
}

function createPanel(bench: Workbench, index: number): Panel {
  const { player, lesson, scenarios } = bench;
  const scenario = scenarios[index]!;
  const { head } = scenario.run.model.data;
  const picture = getPicture(bench, index);
  const stepsUs = lesson.steps.map(({ timeUs }) => timeUs);
  const host = h('div', {
    class: 'live-picture',
    role: 'group',
    'aria-label': picture.label,
    'data-kind': picture.kind,
    'data-testid': 'picture',
  });
  const verdict = h('p', { class: 'verdict' });
  const title = escapeControls(translate(head.title || head.scenario));
  const header = h(
    'header',
    { 'data-testid': 'verdicts', 'data-hash': head.hash },
    h(
      'h2',
      { title: head.scenario },
      scenarios.length > 1 && renderLetter(index),
      scenario.document.edited === true ? t('Edited from: {title}', { title }) : title,
    ),
    verdict,
  );
  const article = h('article', { class: 'box' }, header, host);
  const draw = (): void => {
    const lines = bench.isConcluded ? [] : (lesson.steps[player.stop]?.lines ?? []);
    const own = lines.filter(({ runs }) => runs.includes(index));
    article.classList.toggle('current', own.length > 0);
    replace(verdict, ...renderVerdict(bench, scenario));
    picture.draw(host, {
      ...player.cursors[index]!,
      stepsUs,
      actors: own.flatMap(({ nodes = [] }) => nodes),
      widthPx: host.clientWidth,
      heightPx: host.clientHeight,
      selectedNode: bench.hasControls && index === bench.active ? bench.node : null,
      select: bench.select.bind(bench, index),
      seek: player.seek.bind(player),
    });
  };
  return { article, host, draw };
}
