import type { RunResult, StoryStep } from '../../scenario/index.ts';
import { Kind, type FaultBegun } from '../../sim/index.ts';
import { fact, factText, type Fact } from '../../util/index.ts';
import { formatSeconds } from '../text/format.ts';
import { formatOrigin } from '../text/source-lines.ts';
import { findWorkStart, hasEffect, isContinuation, type Action } from './actions.ts';
import type { CausalPast } from './causal-past.ts';
import type { Departure } from './departure.ts';
import {
  describeAction,
  describeFaultStart,
  describeLoss,
  getValueFormat,
  joinParts,
} from './describe-action.ts';
import { describeDeparture } from './describe-departure.ts';
import { ProcessText, type Part } from './describe-process.ts';
import { isLostConnect } from './fault-effects.ts';
import { formatMessage } from './format-data.ts';
import type { Selection } from './select-actions.ts';
import { selectChanges, type Focus } from './subject.ts';
import type { TransferText } from './transfer-text.ts';
import type { Transfers } from './transfers.ts';

/** Context is added up to this many steps. An adapter has no marks, so its messages must say more. */
const MAX_STEPS = { protocol: 12, adapter: 22 };
const MAX_ORIGINS = 3;

export interface StepSource {
  readonly result: RunResult;
  readonly transfers: Transfers;
  readonly text: TransferText;
  readonly focus: Focus;
  readonly departure: Departure | undefined;
  /** Whether the departure bears on the violation. */
  readonly isDeciding: boolean;
}

/** Actions that follow each other directly and share a line. */
interface Group {
  readonly actions: Action[];
  readonly parts: Part[];
  /** The other nodes that did the same. */
  readonly others: number[];
  repeats: number;
}

/** Returns the steps in the order of the trace. */
export function createSteps(
  selection: Selection,
  source: StepSource,
): Pick<CausalPast, 'steps' | 'essential'> {
  const { result, transfers, text, focus } = source;
  const ranked = limitContext(selection, result);
  const shown = new Set(ranked);
  const process = new ProcessText(result, transfers, text, shown, focus.quoted);
  const groups: Group[] = [];
  for (const action of ranked.toSorted((a, b) => a.row - b.row)) {
    const parts = describeParts(action, source, process, shown);
    const isDeparture = action === source.departure?.action;
    if (parts.length === 0 && !isDeparture) continue;
    const last = groups.at(-1);
    const isApart = isDeparture || last?.actions[0] === source.departure?.action;
    if (last === undefined || isApart || !merge(last, action, parts, selection))
      groups.push({ actions: [action], parts, others: [], repeats: 1 });
  }
  const findRank = ({ actions }: Group): number =>
    Math.min(...actions.map((action) => ranked.indexOf(action)));
  const byRank = groups.toSorted((a, b) => findRank(a) - findRank(b));
  const steps = groups.map((group): StoryStep<Fact> => ({
    ...createStep(group, source),
    rank: byRank.indexOf(group),
    ...(group.actions.some((action) => selection.required.has(action)) && { isRequired: true }),
  }));
  const essential = groups.filter((group) => findRank(group) < selection.essential.length).length;
  return { steps, essential };
}

function limitContext({ essential, context }: Selection, { scenario }: RunResult): Action[] {
  const maxSteps = MAX_STEPS[scenario.subject.isOpaque === true ? 'adapter' : 'protocol'];
  const starts = new Set(essential.map(findWorkStart));
  const added = context.filter((action) => {
    if (starts.size < maxSteps) starts.add(findWorkStart(action));
    return starts.has(findWorkStart(action));
  });
  return [...new Set([...essential, ...added])];
}

function describeParts(
  action: Action,
  { result, transfers, text, focus }: StepSource,
  process: ProcessText,
  shown: ReadonlySet<Action>,
): Part[] {
  const { trigger, code, changes } = action;
  const { subject, servers } = result.scenario;
  if (trigger.kind === Kind.FAULT_START) return [{ words: describeFaultStart(trigger, result) }];
  if (trigger.kind === Kind.DROP) {
    if (isLostConnect(action))
      return [{ words: describeLoss(trigger, 'a connection request', result) }];
    const lost = transfers.all.findLast(({ drops }) => drops.includes(action));
    // An adapter's step of the send has the fields.
    const isTold = subject.isOpaque === true && lost !== undefined && shown.has(lost.send);
    const detail = isTold ? 'type' : 'brief';
    const message =
      (lost && text.format(lost, detail)) ?? formatMessage(trigger, detail, getValueFormat(result));
    const words = lost?.write === undefined ? message : `a packet with ${message}`;
    return [{ words: describeLoss(trigger, words, result) }];
  }
  if (subject.isOpaque === true) return process.describe(action);
  const isDecisive = action === focus.last || action === focus.last?.cause;
  // The state of a client repeats its marks and operations.
  const own = trigger.node < servers.length ? selectChanges(changes, focus.subject) : [];
  const words = describeAction({ ...action, changes: own }, result, isDecisive);
  const files = code.flatMap(({ act }) => (act.kind === 'change' ? act.file : []));
  const written =
    files.length === 0 ? [] : [{ words: fact`changes ${[...new Set(files)]} on disk` }];
  if (words === null) return written;
  return [{ words }, ...written, ...code.map(({ lines }) => ({ words: '', lines }))];
}

function joinWords(parts: readonly Part[]): Fact {
  return joinParts(parts.map(({ words }) => words).filter((words) => words !== ''))!;
}

/** Adds an action to the step before it, if it continues, repeats or mirrors that step. */
function merge(group: Group, action: Action, parts: Part[], { required }: Selection): boolean {
  const [first] = group.actions as [Action];
  const isSameNode = first.trigger.node === action.trigger.node;
  const isSameTime = formatSeconds(first.trigger.timeUs) === formatSeconds(action.trigger.timeUs);
  const isPlain = group.others.length === 0 && group.repeats === 1;
  if (
    isPlain &&
    isSameTime &&
    isContinuation(action) &&
    findWorkStart(action) === findWorkStart(first)
  )
    group.parts.push(...parts);
  else if (
    factText(joinWords(parts)) !== factText(joinWords(group.parts)) ||
    required.has(action) !== required.has(first) ||
    first.trigger.kind === Kind.FAULT_START
  )
    return false;
  else if (isSameNode && group.others.length === 0) group.repeats += 1;
  else if (
    !isSameNode &&
    group.repeats === 1 &&
    isSameTime &&
    !group.others.includes(action.trigger.node)
  )
    group.others.push(action.trigger.node);
  else return false;
  group.actions.push(action);
  return true;
}

function createStep(
  { actions, parts, others, repeats }: Group,
  { result, departure, isDeciding }: StepSource,
): StoryStep<Fact> {
  const [action] = actions as [Action];
  const { row, trigger, code, irregular } = action;
  const toNames = (ids: readonly number[]): string[] =>
    ids.map((node) => result.world.simulation.nameOf(node));
  const nodes = toNames([...action.nodes, ...others]);
  const hasActor = trigger.kind !== Kind.FAULT_START && trigger.kind !== Kind.DROP;
  const words = parts.length === 0 ? fact`` : joinWords(parts);
  const own = hasActor ? fact`${nodes[0]!} ${words}` : words;
  const origins = selectOrigins(parts);
  const isFault =
    !hasActor ||
    irregular !== undefined ||
    hasEffect(action, ({ kind }) => kind === Kind.POWER_LOSS);
  // The kernel takes a packet in one event, and the process reads it in the next.
  const [first] = code;
  return {
    kind: isFault ? 'fault' : 'action',
    row,
    event: first?.act.kind === 'read' ? result.trace.row(first.row).event : trigger.event,
    timeUs: trigger.timeUs,
    nodes,
    down: [],
    text: others.length === 0 ? own : fact`${own} (likewise ${toNames(others)})`,
    ...(origins.length > 0 && { site: origins[0]![0]!, origins }),
    ...(repeats > 1 && { repeats: { count: repeats, untilUs: actions.at(-1)!.trigger.timeUs } }),
    ...(trigger.kind === Kind.FAULT_START && { faultId: (trigger.payload as FaultBegun).fault.id }),
    ...(action === departure?.action && {
      ...describeDeparture(departure, result),
      ...(isDeciding && { isDeciding }),
    }),
  };
}

/** The last call of a step is usually its reply. */
function selectOrigins(parts: readonly Part[]): (readonly string[])[] {
  const all = parts.flatMap(({ lines = [] }) => (lines.length === 0 ? [] : [lines]));
  const origins = [...new Map(all.map((lines) => [formatOrigin(lines), lines])).values()];
  return origins.length <= MAX_ORIGINS
    ? origins
    : [...origins.slice(0, MAX_ORIGINS - 1), origins.at(-1)!];
}
