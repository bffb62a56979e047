import { EXPECTATIONS_MET } from '../../../../scenario/index.ts';
import { capitalizeUnlessName, displayName } from '../../../../util/index.ts';
import { formatCount, formatSeconds } from '../../../text/format.ts';
import { buildHeadline } from '../../model/headline.ts';
import { escapeControls, h, replace } from '../../view/dom.ts';
import { button } from '../controls/widgets.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import type { Workbench } from '../workbench.ts';
import { Stage } from './stage.ts';

/** Shows the open scenarios side by side, each with its verdicts and its stage. */
export function createStages(bench: Workbench): HTMLElement {
  const element = h('div', { id: 'stages' });
  let stages: readonly Stage[] = [];
  bench.watch(
    () => [bench.scenarios],
    () => {
      stages = bench.scenarios.map(
        ({ run }, index) => new Stage(run, bench.select.bind(bench, index)),
      );
      replace(
        element,
        ...bench.scenarios.map((scenario, index) =>
          h('article', { class: 'box' }, renderVerdicts(bench, scenario), stages[index]!.element),
        ),
      );
    },
  );
  const draw = (): void => {
    for (const [index, stage] of stages.entries())
      stage.draw(bench.player.timeUs, index === bench.active ? bench.node : null, bench.flight);
  };
  bench.watch(
    () => [bench.scenarios, bench.player.timeUs, bench.active, bench.node, bench.flight],
    draw,
  );
  addEventListener('resize', draw);
  return element;
}

/** The verdicts are those of the whole run, including what is still to come. */
function renderVerdicts(
  { player, scenarios }: Workbench,
  { run: { model } }: OpenScenario,
): HTMLElement {
  const { head } = model.data;
  const { status, sign, badge, summary } = buildHeadline(head);
  const listNames = (verdict: string): string[] =>
    head.properties
      .filter((one) => one.verdict === verdict && one.notJudged === undefined)
      .map(({ name }) => displayName(name));
  const [passed, violated] = [listNames('holds'), listNames('violated')];
  // Scenarios that are compared show the same metrics.
  const required = scenarios
    .flatMap(({ run }) => run.model.data.head.figures ?? [])
    .filter(({ isRequired }) => isRequired);
  const metrics = (head.figures ?? []).filter(({ name }) =>
    required.some((one) => one.name === name),
  );
  const difference = head.properties.find(({ name }) => name === EXPECTATIONS_MET)?.notJudged;
  const violationUs = model.timeUs(head.violationRow);
  return h(
    'header',
    { 'data-testid': 'verdicts', 'data-hash': head.hash },
    h('h2', {}, escapeControls(head.title)),
    scenarios.length === 1 && h('p', { class: 'count' }, escapeControls(head.claim)),
    h(
      'p',
      { class: 'bar' },
      h('span', { class: `badge ${status}` }, `${sign} ${badge}`),
      violated.length > 0 && h('b', { class: 'bad' }, violated.join(', ')),
      head.violationRow >= 0 &&
        button(`Go to ${formatSeconds(violationUs)}`, player.seek.bind(player, violationUs)),
      h(
        'span',
        { class: 'count', title: passed.join(', ') },
        `${formatCount(passed.length, 'check')} passed`,
      ),
      ...metrics.map(({ name, value }) =>
        h('span', {}, `${displayName(name)} `, h('b', {}, value)),
      ),
    ),
    status !== 'holds' && h('p', {}, escapeControls(summary)),
    difference !== undefined &&
      h('p', { class: 'count' }, `${escapeControls(capitalizeUnlessName(difference, []))}.`),
  );
}
