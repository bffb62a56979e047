import { isMapping } from '../../../../util/index.ts';
import { t, translate } from '../../texts/translate.ts';
import { clip } from '../../view/dom.ts';
import type { OpenScenario } from '../engine/open-scenario.ts';
import { getLetter, listAvoided } from './conclusion.ts';
import { findMetric } from './topics.ts';

/** A setting, with its value in each run. */
export interface Difference {
  readonly path: readonly string[];
  readonly values: readonly unknown[];
}

const MAX_SETTINGS = 2;
const MAX_VALUE_LENGTH = 36;

/** Says in one sentence what differs between compared runs, and what that changed. */
export function describeDifference(
  scenarios: readonly OpenScenario[],
  differences: readonly Difference[],
  topics: readonly string[],
): string {
  const settings = differences.map(formatDifference).join(', ');
  const avoided = scenarios.flatMap((scenario, run) =>
    listAvoided(scenario, scenarios, topics)
      .slice(0, 1)
      .map((name) =>
        t('{property} holds in {run}', { run: getLetter(run), property: translate(name) }),
      ),
  );
  const measured = topics.flatMap((name) => {
    const values = scenarios.map((scenario) => findMetric(scenario, name)?.value ?? '–');
    return new Set(values).size > 1 ? `${translate(name)} ${values.join(' → ')}` : [];
  });
  const effect = [...measured.slice(0, 1), ...avoided.slice(0, 1)].join(', ');
  const [{ path, values } = { path: [], values: [] }] = differences;
  const buggy = values.findIndex((value) => value !== undefined);
  if (
    differences.length === 1 &&
    path[0] === 'bug' &&
    values.length === 2 &&
    values.includes(undefined) &&
    effect !== ''
  )
    return t('Only {run} has the planted bug {bug}: {effect}.', {
      run: getLetter(buggy),
      bug: String(values[buggy]),
      effect,
    });
  if (settings === '') return t('The runs have the same settings.');
  // No single one of many settings is known to be the cause.
  if (differences.length > MAX_SETTINGS)
    return effect === ''
      ? ''
      : t('The systems differ in {count} settings: {effect}.', {
          count: differences.length,
          effect,
        });
  return effect === ''
    ? t('The runs differ in {settings}.', { settings })
    : t('Changing {settings} has this effect: {effect}.', { settings, effect });
}

function formatDifference({ path, values }: Difference): string {
  const name = path.filter((key) => key !== 'config' && key !== 'tiers').join('.');
  if (name === 'topology.servers' && values.every(Array.isArray))
    return `${name} (${values.map(({ length }) => length).join(' → ')})`;
  if (values.some((value) => Array.isArray(value) && value.some(isMapping))) return name;
  const format = (value: unknown): string =>
    value === undefined
      ? t('the default')
      : clip(
          JSON.stringify(value).replaceAll('"', '').replaceAll(/[,:]/g, '$& '),
          MAX_VALUE_LENGTH,
        );
  return `${name} (${values.map(format).join(' → ')})`;
}
