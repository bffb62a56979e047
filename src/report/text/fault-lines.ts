import type { RunResult } from '../../scenario/index.ts';
import { getFaultDefinition, type Fault, type FaultReport } from '../../sim/index.ts';
import { alignLeft, measureWidest } from '../../util/index.ts';
import { describeAction, describeMoment, describeOutcome } from './describe-fault.ts';
import { formatCount, formatSeconds, getTextWidth, wrapAfterLabel, type Style } from './format.ts';
import type { Item } from './screen.ts';

const WIDTH = 100;
const MAX_FAULTS = 8;

/** The point at which a failure was observed. A fault that started later cannot be its cause. */
export interface Cutoff {
  readonly timeUs: number;
  readonly event: number;
}

/**
 * Lists the faults that may have caused a failure. Unless `verbose` is set, faults that had no
 * effect or started after the cutoff are only counted.
 * @param causes The ids of the faults in the violation's causal past, the most relevant first.
 */
export function listFaults(
  result: RunResult,
  cutoff: Cutoff,
  style: Style,
  verbose: boolean,
  causes?: readonly string[],
): Item[] {
  const width = getTextWidth(style, WIDTH);
  const reports = new Map(result.faults.map((report) => [report.id, report]));
  const all = result.schedule.map((fault) => ({ fault, report: reports.get(fault.id) }));
  const effective = all.filter(({ report }) => hadEffect(report));
  const relevant = effective.filter(({ report }) => !startedAfter(report!, cutoff));
  const chosen = (causes ?? relevant.map(({ fault }) => fault.id)).slice(0, MAX_FAULTS);
  const shown = verbose ? all : relevant.filter(({ fault }) => chosen.includes(fault.id));
  const idWidth = measureWidest(shown.map(({ fault }) => fault.id));
  const items = shown.map(({ fault, report }) => ({
    lines: formatFaultReport(fault, report, idWidth, width),
    rank: chosen.indexOf(fault.id),
  }));
  if (shown.length === all.length) return items;
  const omitted = [
    [relevant.length - shown.length, 'more fault', 'had an effect'],
    [all.length - effective.length, 'fault', 'had no effect'],
    [effective.length - relevant.length, 'fault', 'started after the failure'],
  ] as const;
  const counts = omitted
    .filter(([count]) => count > 0)
    .map(([count, noun, text]) => `${formatCount(count, noun)} ${text}`);
  const hint = `(-v lists ${all.length - shown.length === 1 ? 'it' : 'them'})`;
  return [
    ...items,
    { lines: wrapAfterLabel('    ', `${counts.join(', ')} ${hint}`, width), rank: MAX_FAULTS },
  ];
}

/** Formats one fault as its id, the time in which it was active, and what it did. */
export function formatFaultReport(
  fault: Fault,
  report: FaultReport | undefined,
  idWidth: number,
  width: number,
): string[] {
  const head = `    ${alignLeft(fault.id, idWidth)}  ${alignLeft(formatSpan(report), 17)}  `;
  return wrapAfterLabel(head, describeReport(fault, report), width);
}

function describeReport({ start, action }: Fault, report: FaultReport | undefined): string {
  if (report === undefined || report.startUs === null)
    return `${describeAction(action, report && { resolved: report })} ${describeMoment(start)}`;
  const trigger = 'when' in start ? ` (started ${describeMoment(start)})` : '';
  if (!hadEffect(report)) {
    const reason = report.targets.length === 0 ? ' (no matching node)' : '';
    return `${describeAction(action, { resolved: report })}${trigger}: no effect${reason}`;
  }
  const restarted =
    getFaultDefinition(action.kind).takesDown === true &&
    report.effect > 0 &&
    report.startUs === report.endUs;
  return `${describeOutcome(action, report)}${restarted ? ', with an immediate restart' : ''}${trigger}`;
}

/** A kill of a node that is already down counts no effect, but it still delays the restart. */
export function hadEffect(report: FaultReport | undefined): boolean {
  if (report === undefined) return false;
  const { kind, effect, targets } = report;
  return effect > 0 || (getFaultDefinition(kind).holdsTargets === true && targets.length > 0);
}

function startedAfter({ startUs, startEvent }: FaultReport, { timeUs, event }: Cutoff): boolean {
  return (startUs ?? 0) > timeUs || (startEvent ?? 0) > event;
}

function formatSpan(report: FaultReport | undefined): string {
  if (report === undefined || report.startUs === null) return 'never started';
  const { startUs, endUs } = report;
  if (startUs === endUs) return formatSeconds(startUs);
  return `${formatSeconds(startUs)} - ${endUs === null ? 'end' : formatSeconds(endUs)}`;
}
