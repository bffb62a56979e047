import { getFaultDefinition, Kind } from '../../../../sim/index.ts';
import { displayName } from '../../../../util/index.ts';
import type { TimeBins } from '../../../text/series-peaks.ts';
import { formatFaultLabel, isInstantaneous } from '../../layout/fault-rows.ts';
import { findOutages } from '../../model/outages.ts';
import type { RunModel } from '../../model/run-model.ts';
import { formatTime } from './load-format.ts';

/** A period or a moment that is marked above the charts. */
export interface Annotation {
  /** Annotations of one kind share their rows. */
  readonly kind: 'fault' | 'down' | 'tier' | 'breaker' | 'level' | 'mark' | 'violation';
  readonly tone: 'fault' | 'bad' | 'warn' | 'good' | 'plain';
  readonly row: number;
  readonly fromUs: number;
  /** Equal to `fromUs` for a moment. */
  readonly toUs: number;
  /** The label, followed by shorter forms. */
  readonly labels: readonly string[];
  /** For a change of state: what changed, and its new state. */
  readonly subject?: string;
  readonly state?: string;
}

export interface Mark {
  readonly row: number;
  readonly node: number;
  readonly name: string;
  readonly detail: Readonly<Record<string, unknown>>;
}

/** A period whose end is not known until the next state begins. */
type StatePeriod = Omit<Annotation, 'toUs'> & { toUs: number };

/** A mark that occurs more often is routine, not a turning point. */
const MAX_MARKS_OF_A_NAME = 12;
const STATE_MARKS = ['breaker-open', 'breaker-closed', 'level', 'tier-down', 'tier-up'];
const LEVEL_TONES: Readonly<Record<string, Annotation['tone']>> = {
  normal: 'good',
  notice: 'plain',
  warning: 'warn',
};

/** Lists the annotations that touch the time range of the charts, in time order. */
export function listAnnotations(
  model: RunModel,
  { fromUs, stepUs, count }: TimeBins,
): Annotation[] {
  const marks = listMarks(model);
  const isState = ({ name }: Mark): boolean =>
    model.data.head.protocol === 'tiers' && STATE_MARKS.includes(name);
  const at = (row: number): string => `at ${formatTime(model.timeUs(row), stepUs)}`;
  return [
    ...annotateFaults(model),
    ...annotateExits(model, at),
    ...annotateStates(model, marks.filter(isState), at).filter((one) => !echoesFault(model, one)),
    ...annotateRareMarks(
      model,
      marks.filter((mark) => !isState(mark)),
    ),
    ...annotateViolation(model),
  ]
    .filter((one) => one.toUs >= fromUs && one.fromUs <= fromUs + count * stepUs)
    .sort((a, b) => a.fromUs - b.fromUs);
}

/** A caller notices only later that a fault has stopped a tier, which would suggest a second event. */
function echoesFault({ data, names }: RunModel, { kind, subject, fromUs }: Annotation): boolean {
  return (
    kind === 'tier' &&
    data.head.faults.some(
      (fault) =>
        getFaultDefinition(fault.kind).seenInLane === true &&
        (fault.startUs ?? Infinity) <= fromUs &&
        fault.targets.some((node) => names[node] === subject),
    )
  );
}

export function listMarks(model: RunModel): Mark[] {
  const { kind, node } = model.data.rows;
  const marks: Mark[] = [];
  for (let row = kind.indexOf(Kind.MARK); row >= 0; row = kind.indexOf(Kind.MARK, row + 1))
    marks.push({ row, node: node[row]!, ...(model.payload(row) as Pick<Mark, 'name' | 'detail'>) });
  return marks;
}

function annotateFaults({ data, endUs: runEndUs }: RunModel): Annotation[] {
  return data.head.faults.flatMap((fault): Annotation[] => {
    const { startUs, endUs, startRow: row } = fault;
    if (startUs === null) return [];
    const tone = getFaultDefinition(fault.kind).harmless === true ? 'plain' : 'fault';
    const toUs = isInstantaneous(fault) ? startUs : (endUs ?? runEndUs);
    const labels = [`fault: ${formatFaultLabel(fault)}`, fault.id];
    return [{ kind: 'fault', tone, row, fromUs: startUs, toUs, labels }];
  });
}

/** A node that a fault took down already has the fault's annotation. */
function annotateExits(model: RunModel, at: (row: number) => string): Annotation[] {
  const { faults } = model.data.head;
  const isInjected = (node: number, row: number): boolean =>
    faults.some(({ targets, startUs }) => targets.includes(node) && startUs === model.timeUs(row));
  return findOutages(model)
    .filter(({ kind, node, fromRow }) => kind === 'down' && !isInjected(node, fromRow))
    .map(({ node, fromRow, toRow, reason }) => {
      const name = model.names[node]!;
      return {
        kind: 'down',
        tone: 'bad',
        row: fromRow,
        fromUs: model.timeUs(fromRow),
        toUs: toRow < model.count ? model.timeUs(toRow) : model.endUs,
        labels: [`${name} went down ${at(fromRow)} (${reason})`, `${name} down`],
      };
    });
}

/** Turns the marks of each breaker, degradation level and observed tier into periods. */
function annotateStates(
  model: RunModel,
  marks: readonly Mark[],
  at: (row: number) => string,
): Annotation[] {
  const crashes = findOutages(model).filter(({ kind }) => kind === 'down');
  const current = new Map<string, StatePeriod>();
  const periods: StatePeriod[] = [];
  for (const mark of marks) {
    const { row, node } = mark;
    const change = readStateChange(mark, model.names[node]!, at(row));
    const fromUs = model.timeUs(row);
    const key = `${change.kind} ${node} ${change.subject!}`;
    const before = current.get(key);
    if (before !== undefined && before.toUs > fromUs) {
      // A failed trial call opens a breaker again, which continues the period.
      if (before.state === change.state) continue;
      before.toUs = fromUs;
    }
    // A process loses its state when it crashes.
    const crash = crashes.find((one) => one.node === node && one.fromRow > row);
    const endUs = crash === undefined ? model.endUs : model.timeUs(crash.fromRow);
    const period = { ...change, row, fromUs, toUs: change.tone === 'good' ? fromUs : endUs };
    current.set(key, period);
    periods.push(period);
  }
  return periods;
}

function readStateChange(
  { name, detail }: Mark,
  owner: string,
  at: string,
): Omit<Annotation, 'row' | 'fromUs' | 'toUs'> {
  if (name === 'level') {
    const state = String(detail['to']);
    const labels = [`${owner}: degradation level ${state} ${at}`, `level ${state}`, state];
    return { kind: 'level', tone: LEVEL_TONES[state] ?? 'bad', subject: owner, state, labels };
  }
  if (name.startsWith('tier-')) {
    const [subject, state] = [String(detail['tier']), name === 'tier-up' ? 'up' : 'down'];
    const brief = `${subject} ${state}`;
    const labels = [`${brief} ${at}, as seen by ${owner}`, `${brief} ${at}`, brief];
    return { kind: 'tier', tone: state === 'up' ? 'good' : 'bad', subject, state, labels };
  }
  const subject = `from ${owner} to ${String(detail['to'])}`;
  const state = name === 'breaker-open' ? 'opened' : 'closed';
  const labels = [`breaker ${subject} ${state} ${at}`, `breaker ${state} ${at}`, state];
  return { kind: 'breaker', tone: state === 'closed' ? 'good' : 'bad', subject, state, labels };
}

function annotateRareMarks(model: RunModel, marks: readonly Mark[]): Annotation[] {
  const counts = new Map<string, number>();
  for (const { name } of marks) counts.set(name, (counts.get(name) ?? 0) + 1);
  // Marks before the first request, such as the first election, belong to the setup.
  const firstRow = model.data.head.operations[0]?.invokeRow ?? 0;
  return marks
    .filter(({ name, row }) => counts.get(name)! <= MAX_MARKS_OF_A_NAME && row > firstRow)
    .map(({ row, node, name, detail: { summary } }) => {
      const text = typeof summary === 'string' ? summary : name;
      const labels = [`${model.names[node]!}: ${text}`, text.split(':')[0]!, name];
      const timeUs = model.timeUs(row);
      const tone = name === 'alarm' ? 'bad' : 'plain';
      return { kind: 'mark', tone, row, fromUs: timeUs, toUs: timeUs, labels };
    });
}

function annotateViolation(model: RunModel): Annotation[] {
  const { violationRow: row, properties, told } = model.data.head;
  if (row < 0) return [];
  const timeUs = model.timeUs(row);
  const labels = [
    `violation of ${displayName(properties[told]?.name ?? 'a property')}`,
    'violation',
  ];
  return [{ kind: 'violation', tone: 'bad', row, fromUs: timeUs, toUs: timeUs, labels }];
}
