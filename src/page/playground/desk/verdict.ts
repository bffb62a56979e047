import { EXPECTATIONS_MET } from '../../../scenario/index.ts';
import { buildHeadline } from '../../model/headline.ts';
import { t, translate } from '../../texts/translate.ts';
import { escapeControls, h } from '../../view/dom.ts';
import { findHorizonUs } from '../reader-faults.ts';
import { findMetric, type OpenScenario } from '../engine/open-scenario.ts';
import { listAvoided } from '../lesson/conclusion.ts';
import { listPassed, listViolations, putTopicsFirst } from '../lesson/violations.ts';
import type { Workbench } from '../workbench.ts';

/** Renders what the checks have found up to the cursor. At the conclusion, that is the whole run. */
export function renderVerdict(bench: Workbench, scenario: OpenScenario): HTMLElement[] {
  const { scenarios, player, isConcluded, lesson } = bench;
  const { model } = scenario.run;
  const cursors = isConcluded || player.timeUs >= player.endUs ? [] : player.cursors;
  const cursor = cursors[scenarios.indexOf(scenario)];
  const untilUs = cursor?.timeUs ?? findHorizonUs(scenario);
  const violated = putTopicsFirst(listViolations(model, untilUs, cursor?.row), lesson.topics).map(
    ({ name }) => name,
  );
  const own = violated.filter((name) =>
    scenarios.some(({ run }) => listPassed(run.model).includes(name)),
  );
  const avoided = listAvoided(scenario, scenarios, lesson.topics, cursors);
  const isFix = avoided.length > 0 && own.length === 0;
  const { status, badge } = buildHeadline(model.data.head);
  const badges: HTMLElement[] = [];
  if (isFix)
    badges.push(
      renderBadge(
        'holds',
        `✓ ${t('{properties} holds', { properties: summarize(avoided) })}`,
        avoided,
      ),
    );
  if (violated.length > 0)
    badges.push(
      renderBadge(
        isFix ? 'pending' : 'broken',
        `✗ ${t('{properties} violated', { properties: summarize([...new Set([...own, ...violated])]) })}`,
        violated,
      ),
    );
  else if (untilUs === Infinity && status !== 'holds')
    badges.push(renderBadge(status, translate(badge), []));
  if (badges.length === 0) badges.push(renderQuiet(scenario, untilUs, scenarios.length > 1));
  if (
    untilUs === Infinity &&
    model.data.head.properties.some(
      ({ name, notJudged }) => name === EXPECTATIONS_MET && notJudged !== undefined,
    )
  )
    badges.push(renderBadge('pending', t('differs from the original run'), []));
  return [
    ...badges,
    ...(untilUs === Infinity || scenarios.length > 1 ? renderMetrics(bench, scenario) : []),
  ];
}

/** In a comparison, green is kept for the run that does better than another. */
function renderQuiet({ run }: OpenScenario, untilUs: number, isCompared: boolean): HTMLElement {
  if (untilUs < Infinity) return renderBadge('pending', t('no violation so far'), []);
  const passed = listPassed(run.model);
  return renderBadge(
    isCompared ? 'pending' : 'holds',
    `✓ ${t('{count} checks passed', { count: passed.length })}`,
    passed,
  );
}

function renderMetrics({ lesson }: Workbench, scenario: OpenScenario): HTMLElement[] {
  return lesson.topics.flatMap((name) => {
    const metric = findMetric(scenario, name);
    if (metric === undefined) return [];
    const title = t('Over the whole run: {meaning}', {
      meaning: translate(metric.facts?.sentence ?? metric.sentence),
    });
    return h(
      'span',
      { class: 'metric', title },
      `${escapeControls(translate(metric.facts?.name ?? name))} `,
      h('b', {}, metric.value),
    );
  });
}

function renderBadge(status: string, text: string, names: readonly string[]): HTMLElement {
  return h('span', { class: `badge ${status}`, title: names.join(', ') }, text);
}

function summarize([first, ...others]: readonly string[]): string {
  return translate(first!) + (others.length === 0 ? '' : ` (+${others.length})`);
}
