import { isDeepStrictEqual } from 'node:util';

import {
  countInvocations,
  formatMetric,
  getVerdictLabel,
  type RunResult,
} from '../../scenario/index.ts';
import { formatTable, isMapping, measureWidest } from '../../util/index.ts';
import type { SettingDifference } from '../../search/index.ts';
import { wrapStrictly, formatNumber, getTextWidth, visible, type Style } from '../text/format.ts';
import { formatVerdict } from '../text/verdict-text.ts';

/** More runs than this are a suite, and their columns would not fit. */
export const MAX_COMPARED_RUNS = 6;
/** Scenarios that differ in more settings than this are not variants of each other. */
const MAX_SETTINGS = 4;
const WIDTH = 120;
const MIN_VALUE_WIDTH = 16;
const MISSING = '-';

/** A label, followed by one cell for each run. */
type Row = readonly string[];

/**
 * Formats several runs side by side: the settings, verdicts and metrics in which they differ.
 * Returns no lines if the runs have nothing in common to compare.
 */
export function formatComparison(
  results: readonly RunResult[],
  settings: readonly SettingDifference[],
  style: Style,
): string[] {
  const protocols = new Set(results.map(({ scenario }) => scenario.subject.name));
  const isRelated = protocols.size === 1 || settings.length <= MAX_SETTINGS;
  // Between unrelated systems, only what several of them measured can be compared.
  const isComparable = (row: Row): boolean =>
    isRelated || row.slice(1).filter((cell) => cell !== MISSING).length > 1;
  const [verdicts = [], required = [], others = []] = [
    listVerdictRows(results),
    ...listMetricRows(results),
  ].map((rows) => rows.filter((row) => differs(row) && isComparable(row)));
  if (!isRelated && verdicts.length + required.length + others.length === 0) return [];
  const width = getTextWidth(style, WIDTH);
  const expected = [...verdicts, ...required];
  const rest = [...[createOperationsRow(results)].filter(differs), ...others];
  const settingRows = settings.length > MAX_SETTINGS ? [] : settings.map(createSettingRow);
  const labelWidth = measureWidest([...settingRows, ...expected, ...rest].map(([label]) => label!));
  const cellWidth = Math.max(
    MIN_VALUE_WIDTH,
    Math.floor((width - labelWidth - 2) / results.length) - 3,
  );
  const { header, legend } = nameColumns(results, cellWidth);
  const wrapped = settingRows.flatMap(([label, ...cells]) => {
    const columns = [[label!], ...cells.map((cell) => wrapStrictly(cell, cellWidth, ''))];
    const length = Math.max(...columns.map((lines) => lines.length));
    return Array.from({ length }, (_, at) => columns.map((lines) => lines[at] ?? ''));
  });
  const rows = [wrapped, expected, rest]
    .filter((group) => group.length > 0)
    .flatMap((group, index) => (index === 0 ? group : [[], ...group]));
  return [
    'Differences',
    ...legend,
    ...formatTable([['', ...header], ...rows], { indent: 2, gap: 3 }),
    ...(expected.length + rest.length === 0
      ? ['  The verdicts and the metrics are the same.']
      : []),
  ];
}

/** Heads each column with its scenario's name, or with a letter if the names do not fit. */
function nameColumns(
  results: readonly RunResult[],
  cellWidth: number,
): { readonly header: readonly string[]; readonly legend: readonly string[] } {
  const names = results.map(({ scenario }) => scenario.name);
  if (measureWidest(names) <= cellWidth && new Set(names).size === names.length)
    return { header: names, legend: [] };
  const header = names.map((_, index) => String.fromCharCode(65 + index));
  const describe = ({ scenario: { name, file } }: RunResult): string =>
    names.indexOf(name) === names.lastIndexOf(name) ? name : visible(file ?? name);
  return { header, legend: results.map((run, index) => `  ${header[index]!}: ${describe(run)}`) };
}

function differs([, first, ...others]: Row): boolean {
  return others.some((cell) => cell !== first);
}

function createSettingRow({ path, values }: SettingDifference): Row {
  const cells = omitShared(values).map((value) =>
    value === undefined ? 'not set' : formatSetting(value),
  );
  return [path.join('.'), ...cells].map((cell) => visible(cell));
}

/** Lists of faults or steps are long, so what all scenarios share is replaced with `...`. */
function omitShared(values: readonly unknown[]): readonly unknown[] {
  if (!values.every((list): list is unknown[] => Array.isArray(list))) return values;
  const isShared = (entry: unknown): boolean =>
    isMapping(entry) && values.every((list) => list.some((one) => isDeepStrictEqual(one, entry)));
  const own = values.map((list) => list.filter((entry) => !isShared(entry)));
  const omitSharedKeys = (entry: unknown, index: number): unknown => {
    const others = own.map((list) => list[index]);
    if (!isMapping(entry) || !others.every((other) => isMapping(other))) return entry;
    return Object.fromEntries(
      Object.entries(entry).filter(([key, value]) =>
        others.some((other) => !isDeepStrictEqual(other[key], value)),
      ),
    );
  };
  const prefix = values[0]!.some(isShared) ? ['...'] : [];
  return own.map((list) => [...prefix, ...list.map(omitSharedKeys)]);
}

/** Formats a value in YAML's flow style. */
function formatSetting(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatSetting).join(', ')}]`;
  if (!isMapping(value)) return String(value);
  const entries = Object.entries(value).map(([key, one]) => `${key}: ${formatSetting(one)}`);
  return `{${entries.join(', ')}}`;
}

/** Lists the properties that at least one run violates or leaves undecided. */
function listVerdictRows(results: readonly RunResult[]): Row[] {
  const names = results.flatMap(({ properties }) =>
    properties
      .filter(({ verdict, cutShort }) => verdict !== 'holds' && !cutShort)
      .map(({ name }) => name),
  );
  return [...new Set(names)].map((name) => [
    visible(name),
    ...results.map(({ properties }) => {
      const property = properties.find((one) => one.name === name);
      return property === undefined
        ? MISSING
        : formatVerdict(getVerdictLabel(property), property.cutShort);
    }),
  ]);
}

function createOperationsRow(results: readonly RunResult[]): Row {
  const cells = results.map(({ history, scenario }) => {
    const counts = [...countInvocations(history, scenario.durationUs).values()];
    const sum = (of: 'invoked' | 'succeeded'): string =>
      formatNumber(counts.reduce((all, one) => all + one[of], 0));
    return `${sum('succeeded')} of ${sum('invoked')}`;
  });
  return ['operations succeeded', ...cells];
}

/** Lists the metrics that a scenario requires, and separately the others. */
function listMetricRows(results: readonly RunResult[]): readonly [Row[], Row[]] {
  const required = new Set(
    results.flatMap(({ scenario }) => Object.keys(scenario.required.figures)),
  );
  const measured = new Set(results.flatMap(({ figures }) => figures.map(({ name }) => name)));
  const createRow = (name: string): Row => [
    visible(name),
    ...results.map(({ figures }) => {
      const metric = figures.find((one) => one.name === name);
      return metric === undefined ? MISSING : formatMetric(metric);
    }),
  ];
  // In runs without faults, the latencies before the first fault repeat the overall ones.
  const hasFaults = results.some(({ faults }) => faults.length > 0);
  const others = [...measured].filter(
    (name) => !required.has(name) && (hasFaults || !name.endsWith('-fault-free')),
  );
  return [[...required].map(createRow), others.map(createRow)];
}
