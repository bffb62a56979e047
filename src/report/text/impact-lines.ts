// Formats the effect of a run's faults on its clients and its data.

import {
  assessData,
  findUntriedTiming,
  hasWrongBelief,
  measureClientImpact,
  SUITE_TAG,
  type Availability,
  type ClientImpact,
  type DataSafety,
  type PropertyResult,
  type RunResult,
} from '../../scenario/index.ts';
import { getFaultDefinition } from '../../sim/index.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';
import { formatCommand } from '../replay-command.ts';
import { selectScenario, type PathFormatter } from '../reproduce.ts';
import { describeBriefly } from './evidence-lines.ts';
import { formatCount, formatSeconds, visible, wrapAfterLabel } from './format.ts';
import { formatShortDuration } from './store-metrics.ts';
import { formatPropertyName } from './verdict-text.ts';

const MAX_FAULT_ROWS = 3;
const MAX_NAMED_OVERLAPS = 2;
const MAX_LABEL_WIDTH = 28;
const SEARCH_SEEDS = 100;

type Row = readonly [label: string, text: string];
type FaultImpact = ClientImpact['faults'][number];

/** Formats the start-up, the outages of each fault, and whether the data stayed safe. */
export function formatImpact(result: RunResult, isPass: boolean, width: number): string[] {
  const impact = measureClientImpact(result);
  if (impact === null) return [];
  const faults = listFaultRows(result, impact);
  const data = faults.length === 0 ? null : assessData(result);
  const rows: Row[] = [
    ['start-up', impact.isStartupSlow ? describeStartup(impact.startupUs!) : ''],
    ...faults,
    ['no fault active', describeClients(impact.withoutFault, true)],
    ['data', data === null || !isPass ? '' : describeData(data)],
  ];
  const shown = rows.filter(([, text]) => text !== '');
  const labelWidth = measureWidest(shown.map(([label]) => label));
  return shown.flatMap(([label, text]) =>
    wrapAfterLabel(`    ${alignLeft(label, labelWidth)}  `, visible(text), width),
  );
}

const describeStartup = (us: number): string =>
  `${formatShortDuration(us)} until the first success`;

/** Lists a row for each fault. With many faults, it lists the longest outages, each once. */
function listFaultRows(result: RunResult, impact: ClientImpact): Row[] {
  const getReport = (id: string): RunResult['faults'][number] =>
    result.faults.find((one) => one.id === id)!;
  // A kind that is harmless alone, such as clock drift, needs an outage of its own to get a row.
  const isHarmful = (id: string): boolean =>
    getFaultDefinition(getReport(id).kind).harmless !== true;
  const faults = impact.faults.filter(
    ({ id, clients }) =>
      isHarmful(id) ||
      clients.some((one) => one.status === 'unavailable' && !one.overlaps.some(isHarmful)),
  );
  const toRow = ({ id, clients }: FaultImpact): Row => {
    const label = visible(`${id} (${describeBriefly(getReport(id), result.schedule)})`);
    return [label.length <= MAX_LABEL_WIDTH ? label : visible(id), describeClients(clients, false)];
  };
  const isScheduled = result.scenario.nemesis === null;
  if (faults.length <= (isScheduled ? 2 : 1) * MAX_FAULT_ROWS) return faults.map(toRow);
  const ends = new Set<number>();
  const worst = faults
    .filter((one) => getLongestUs(one) > 0)
    .toSorted(
      (a, b) =>
        getLongestUs(b) - getLongestUs(a) || getReport(b.id).startUs! - getReport(a.id).startUs!,
    )
    .filter(({ clients }) => {
      const own = clients.flatMap((one) =>
        one.status === 'unavailable' ? one.startUs + one.durationUs : [],
      );
      const isNew = !own.some((endUs) => ends.has(endUs));
      for (const endUs of own) ends.add(endUs);
      return isNew;
    })
    .slice(0, MAX_FAULT_ROWS);
  if (worst.length === 0) return [[formatCount(faults.length, 'fault'), describeNoOutage(faults)]];
  return faults.filter((one) => worst.includes(one)).map(toRow);
}

function describeNoOutage(faults: readonly FaultImpact[]): string {
  const waitsUs = faults.flatMap(({ clients }) =>
    clients.flatMap((one) => (one.status === 'available' ? one.longestWaitUs : [])),
  );
  return waitsUs.length === 0
    ? 'no request tried'
    : `no outage; requests waited up to ${formatShortDuration(Math.max(...waitsUs))}`;
}

function getLongestUs({ clients }: FaultImpact): number {
  return Math.max(0, ...clients.map((one) => (one.status === 'unavailable' ? one.durationUs : 0)));
}

/** Returns, for example, `reads not tried; writes unavailable for 3.01 s (overlaps f2)`. */
function describeClients(clients: readonly Availability[], hasTime: boolean): string {
  const outages = clients.filter((one) => one.status === 'unavailable');
  // Beside an outage, `not tried` covers only that time, so it comes after the outage.
  const untried = outages.length === 0 ? [] : clients.filter((one) => one.status === 'not tried');
  const measured = clients.filter((one) => one.status !== 'not tried' || outages.length === 0);
  const parts = measured.map((one, index) => {
    if (one.status === 'not tried') return `${one.operations} not tried`;
    if (one.status === 'available') {
      // Zero means that no request was measured.
      const usual = one.usualWaitUs > 0 ? `, usually ${formatShortDuration(one.usualWaitUs)}` : '';
      return `${one.operations} waited up to ${formatShortDuration(one.longestWaitUs)}${usual}`;
    }
    const bound = one.endedBy === 'success' ? '' : 'at least ';
    const time = hasTime ? ` from ${formatSeconds(one.startUs)}` : '';
    const end = one.endedBy === 'end of run' ? ', with no later success' : '';
    const verb = measured[index - 1]?.status === 'unavailable' ? 'for' : 'unavailable for';
    return `${one.operations} ${verb} ${bound}${formatShortDuration(one.durationUs)}${time}${end}`;
  });
  const faults = [...new Set(outages.flatMap(({ overlaps }) => overlaps))];
  const overlaps = [
    ...(outages.some(({ includesStartup }) => includesStartup) ? ['start-up'] : []),
    ...(faults.length > MAX_NAMED_OVERLAPS ? [formatCount(faults.length, 'fault')] : faults),
  ];
  return [
    parts.join('; ') + (overlaps.length === 0 ? '' : ` (overlaps ${overlaps.join(', ')})`),
    ...untried.map(({ operations, servedUntilUs }) =>
      servedUntilUs === undefined
        ? `${operations} not tried meanwhile`
        : `${operations} last succeeded at ${formatSeconds(servedUntilUs)}`,
    ),
  ].join('; ');
}

function describeData({ status, properties }: DataSafety): string {
  const names = properties.map(formatPropertyName).join(', ');
  if (status === 'unknown') return '';
  if (status === 'unsafe') return `not safe: ${names} violated`;
  return `${status === 'safe' ? 'safe' : 'only partly checked'}: ${names} passed`;
}

/**
 * Says whether a failed run has harmed its data, and after a wrong belief, how to try the harmful
 * timing. Returns no lines if that is not known, or the reported violation says it.
 */
export function formatDataOutcome(
  result: RunResult,
  reported: readonly PropertyResult[],
  width: number,
  formatPath: PathFormatter,
): string[] {
  const data = assessData(result);
  if (data.status === 'unknown' || data.properties.every((one) => reported.includes(one)))
    return [];
  const wrapped = wrapAfterLabel(
    '  ',
    `The data of this run is ${describeData(data)}.${data.status === 'unsafe' ? '' : ' Other seeds may differ.'}`,
    width,
  );
  const { name, file, subject, tags, isEdited = false } = result.scenario;
  // No command leads to an edited run, or to one that a browser made.
  if (isEdited || typeof process === 'undefined') return wrapped;
  if (data.status === 'unsafe' || !subject.isBuiltIn || !hasWrongBelief(result)) return wrapped;
  const selector = selectScenario(name, file, subject.name, formatPath);
  // Other settings would make the seed generate another scenario.
  const isGenerated =
    tags.includes(SUITE_TAG) || selector.swarm === true || selector.strategy !== undefined;
  const untried = isGenerated ? null : findUntriedTiming(result);
  if (untried === null) return wrapped;
  const set = [...(selector.set ?? []), ...untried.settings];
  const command =
    untried.seed === null
      ? formatCommand('fuzz', { ...selector, set }, { seeds: SEARCH_SEEDS })
      : formatCommand('run', { ...selector, set, seed: untried.seed });
  const action = untried.seed === null ? 'To search for it' : 'To try it';
  return [
    ...wrapped,
    ...wrapAfterLabel('  ', `This run did not try ${untried.description}. ${action}:`, width),
    `    ${command}`,
  ];
}
