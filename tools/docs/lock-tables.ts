import { formatDuration } from '../../src/scenario/spec/units.ts';
import { measureBounds, type LockBound } from '../../src/bench/locks/bounds.ts';
import { measureLockCost, type LockCost } from '../../src/bench/locks/cost.ts';
import { checkFault, NOTIONS, type Cell } from '../../src/bench/locks/check-fault.ts';
import { LOCK_FAULTS, type LockFault } from '../../src/bench/locks/lock-fault.ts';
import { LOCK_SCHEMES } from '../../src/bench/locks/scheme.ts';
import { markdown, type Table } from './table.ts';

export { drawLockTimeline } from '../../src/report/text/lock-picture.ts';
export { compileScenario } from '../../src/scenario/compile/compile.ts';
export { PROTOCOLS } from '../../src/scenario/model/registry.ts';
export { runScenario } from '../../src/scenario/runner/run.ts';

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
      : markdown([['lock', 'violated', 'overrun', ...thresholds], ...cells.map(formatFaultRow)]);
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
  return [head, ...LOCK_SCHEMES.map((scheme) => formatCostRow(measureLockCost(scheme)))];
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
      const rows = bounds.filter(({ what }) => what === kind).map(formatBoundRow);
      return `### ${upperFirst(kind)}\n\n${markdown([head, ...rows])}`;
    })
    .join('\n\n');
}

function formatBoundRow({ scheme, rule, boundUs, measuredUs }: LockBound): string[] {
  return [scheme.title, rule, formatMs(boundUs), formatMs(measuredUs)];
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
