import { formatDuration } from '../../src/scenario/spec/units.ts';
import type { LockBound } from '../../src/bench/locks/bounds.ts';
import { measureBounds } from '../../test/bench/locks/measure-bounds.ts';
import { measureLockCost, type LockCost } from '../../src/bench/locks/cost.ts';
import { checkFault, NOTIONS, type Cell } from '../../src/bench/locks/check-fault.ts';
import { LOCK_FAULTS, type LockFault } from '../../src/bench/locks/lock-fault.ts';
import { LOCK_SCHEMES } from '../../src/bench/locks/scheme.ts';
import { markdown, mergeEqualRows, type Table } from './table.ts';

export { drawLockTimeline } from '../../src/report/text/lock-picture.ts';
export { compileScenario } from '../../src/scenario/compile/compile.ts';
export { PROTOCOLS } from '../../src/scenario/model/registry.ts';
export { runScenario } from '../../src/scenario/runner/run.ts';

/** The titles of the Redis locks that use no quorum. */
const PLAIN_REDIS = LOCK_SCHEMES.filter(
  ({ protocol, id }) => protocol === 'redlock' && !id.startsWith('redlock'),
).map(({ title }) => title);

/** Gives the plain Redis locks one row of ranges, if they differ only in their numbers. */
function summarize(rows: Table): Table {
  const plain = rows.filter(([title]) => PLAIN_REDIS.includes(title!));
  const shapes = new Set(
    plain.map((row) =>
      row
        .slice(1)
        .join('|')
        .replaceAll(/[\d.]+/g, '0'),
    ),
  );
  if (plain.length < PLAIN_REDIS.length || shapes.size > 1) return mergeEqualRows(rows);
  const ranges = plain[0]!.slice(1).map((_, at) => formatRange(plain.map((row) => row[at + 1]!)));
  return mergeEqualRows([
    ['plain Redis', ...ranges],
    ...rows.filter((row) => !plain.includes(row)),
  ]);
}

function omitEmptyColumns(table: Table): Table {
  const hasValue = (at: number): boolean => table.slice(1).some((row) => row[at] !== '-');
  return table.map((row) => row.filter((_, at) => hasValue(at)));
}

function formatRange(cells: readonly string[]): string {
  const [min, ...rest] = [...new Set(cells)].sort((a, b) => parseFloat(a) - parseFloat(b));
  return rest.length === 0 ? min! : `${min!.replace(/[^\d.]+$/, '')}-${rest.at(-1)}`;
}

/** Returns the section for one fault. It lists only the locks that the fault can break. */
function formatFault(fault: LockFault): string {
  const { title, unit, reportedSeverity, maxSeverity } = fault;
  const heading =
    unit === null ? title : title.replace('…', formatSeverity(unit, reportedSeverity));
  const cells = LOCK_SCHEMES.map((scheme) => checkFault(scheme, fault)).filter(({ smallest }) =>
    NOTIONS.some((notion) => smallest[notion] !== null),
  );
  const thresholds = unit === null ? [] : NOTIONS.map((notion) => `${notion} from`);
  const limit = unit === null ? '' : ` up to ${formatSeverity(unit, maxSeverity)}`;
  const body =
    cells.length === 0
      ? `No lock is affected${limit}.`
      : markdown(
          omitEmptyColumns([
            ['lock', 'violated', 'overrun', ...thresholds],
            ...summarize(cells.map(formatFaultRow)),
          ]),
        );
  return `### ${upperFirst(heading)}\n\n${body}`;
}

function formatFaultRow({ scheme, fault: { unit }, broken, overrunUs, smallest }: Cell): string[] {
  const row = [
    scheme.title,
    NOTIONS.filter((notion) => broken[notion]).join(', ') || '-',
    overrunUs > 0 ? formatMs(overrunUs) : '-',
  ];
  if (unit === null) return row;
  const thresholds = NOTIONS.map((notion) => smallest[notion]);
  return [...row, ...thresholds.map((min) => (min === null ? '-' : formatSeverity(unit, min)))];
}

function formatSeverity(unit: 'us' | 'ppm', severity: number): string {
  return unit === 'us' ? formatDuration(severity) : `${(severity / 10_000).toFixed(2)}%`;
}

function createCostTable(): Table {
  const head = [
    'lock',
    'messages per grant',
    'fsyncs per grant',
    'grants in 5 s',
    'wait p50',
    'wait p99',
    'fairness',
    'max overtakes',
  ];
  return [
    head,
    ...mergeEqualRows(LOCK_SCHEMES.map((scheme) => formatCostRow(measureLockCost(scheme)))),
  ];
}

function formatCostRow(cost: LockCost): string[] {
  return [
    cost.scheme.title,
    cost.messagesPerGrant.toFixed(1),
    cost.syncsPerGrant.toFixed(1),
    String(cost.grants),
    formatMs(cost.waitMedianUs),
    formatMs(cost.wait99Us),
    cost.evenness.toFixed(2),
    String(cost.overtakes),
  ];
}

/** Returns one section for each kind of bound, with the derived and the measured values. */
function formatBounds(): string {
  const bounds = LOCK_SCHEMES.flatMap(measureBounds);
  const head = ['lock', 'formula', 'bound', 'measured'];
  return [...new Set(bounds.map(({ what }) => what))]
    .map((kind) => {
      const ofKind = bounds.filter(({ what }) => what === kind);
      const rows = ofKind.map((bound) => formatBoundRow(bound, ofKind));
      return `### ${upperFirst(kind)}\n\n${markdown([head, ...summarize(rows)])}`;
    })
    .join('\n\n');
}

/** The locks with one bound get the same range of measurements, so that they share a row. */
function formatBoundRow({ scheme, rule, boundUs }: LockBound, all: readonly LockBound[]): string[] {
  const alike = all.filter((other) => other.rule === rule && other.boundUs === boundUs);
  const measured = formatRange(alike.map(({ measuredUs }) => formatMs(measuredUs)));
  return [scheme.title, rule, formatMs(boundUs), measured];
}

function formatMs(us: number): string {
  return `${Math.round(us / 1_000)} ms`;
}

/** Returns the Markdown of each marked block in the page, keyed by the block's name. */
export function lockTables(): Readonly<Record<string, string>> {
  return {
    faults: LOCK_FAULTS.map(formatFault).join('\n\n'),
    cost: markdown(createCostTable()),
    bounds: formatBounds(),
  };
}

function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
