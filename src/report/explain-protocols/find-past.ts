import {
  CONVERGENCE,
  type PropertyResult,
  type RunResult,
  findStoryteller,
} from '../../scenario/index.ts';
import { Kind, type FaultBegun } from '../../sim/index.ts';
import type { RunProbe } from '../html/run-probe.ts';
import { hadEffect } from '../text/fault-lines.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans } from '../trace/fault-spans.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import { isImplied, listActions, type Action } from './actions.ts';
import { MAX_PAST_EVENTS, type CausalPast } from './causal-past.ts';
import { findResponse, listCitedActions, listQuoted } from './citations.ts';
import { createSteps, MAX_FAULT_STEPS } from './create-steps.ts';
import { listDepartures, type Departure } from './departure.ts';
import { isOurs } from '../text/node-fields.ts';
import { followValue } from './follow-value.ts';
import { LightCone } from './light-cone.ts';
import {
  createUnrelatedTest,
  getShape,
  isFault,
  listElections,
  listNearCauses,
  rankActions,
  withoutBystanders,
  withoutIdleEnd,
} from './select-actions.ts';
import { findWrongValue } from './wrong-value.ts';

const MAX_SHOWN_OPERATIONS = 5;

/** Returns the steps and faults that led to a violation. The run needs a full trace and the probe. */
export function findCausalPast(
  result: RunResult,
  probe: RunProbe,
  property: PropertyResult,
): CausalPast | null {
  const { trace, scenario, history } = result;
  if (findStoryteller(scenario) !== undefined || property.verdict !== 'violated') return null;
  if (result.events > MAX_PAST_EVENTS) return null;
  const names = [...scenario.servers, ...scenario.clients];
  const tip = findTip(result, property, names);
  if (tip === null) return null;
  const causes = new Causes({ result });
  // A history is wrong as a whole: the results of every client are part of the violation.
  const clients =
    property.operations.length > 0 ? [...names.keys()].slice(scenario.servers.length) : [];
  const cone = new LightCone(trace, causes, names, { ...tip, nodes: [...tip.nodes, ...clients] });
  const faults = collectSpans({ result }).faults.filter(
    ({ fault, startRow }) =>
      cone.has(startRow) && hadEffect(result.faults.find(({ id }) => id === fault.id)),
  );
  const all = listActions(result, probe, causes).filter(({ row }) => row <= tip.row);
  const actions = all.filter((action) =>
    action.trigger.kind === Kind.FAULT_START
      ? faults.some(({ startRow }) => startRow === action.row)
      : cone.has(action.row) && !isImplied(action),
  );
  const { event } = trace.row(tip.row);
  const last = tip.isAct
    ? actions.find(({ trigger, end }) => trigger.event === event || end.event === event)
    : undefined;
  const focus = {
    subject: property.subject,
    quoted: listQuoted(result, property),
    nodes: tip.nodes,
    last,
  };
  const isUnrelated = createUnrelatedTest(actions, focus, history);
  const isRelated = (action: Action): boolean => cone.has(action.row) && !isUnrelated(action);
  const departure = chooseDeparture(listDepartures(result, property.name, all), isRelated);
  // A bug that already changes the start-up, or another key, has not decided anything there.
  const firstRequest = all.find(({ operations }) => operations.size > 0);
  const isDecisive =
    departure !== undefined &&
    isRelated(departure.action) &&
    departure.action.row >= (firstRequest?.row ?? 0);
  // The runs may have parted long ago. The bug then probably acted again in an action of that shape.
  const shape = departure && getShape(departure.action);
  const repetition = departure && last && actions.findLast((action) => getShape(action) === shape);
  const wrong = findWrongValue(
    history,
    property.operations.length > 0 ? property.operations : listRejected(last, property, result),
  );
  const response = wrong.observer && findResponse(all, wrong.observer.index, result);
  const mentioned = listCitedActions(all, property, focus, result);
  const clues = {
    wrong,
    response,
    mentioned,
    isDivergence: property.name === CONVERGENCE,
    isOpaque: scenario.subject.isOpaque === true,
  };
  const trail = isOurs(scenario)
    ? undefined
    : followValue(all, focus, clues, scenario.servers.length);
  const deciding =
    trail === undefined
      ? isDecisive
        ? departure.action
        : property.operations.length > 0
          ? response
          : last
      : trail.deciding;
  const starts = actions.filter(({ trigger }) => trigger.kind === Kind.FAULT_START);
  // The table of operations already shows what the clients saw.
  const isTold = ({ trigger, effects }: Action): boolean =>
    property.operations.length > 0 &&
    trigger.node >= scenario.servers.length &&
    effects.some(({ kind }) => kind === Kind.INVOKE || kind === Kind.COMPLETE);
  const essential = [
    deciding,
    response,
    trail?.isComplete === true && response !== undefined ? undefined : last,
    ...(starts.length <= MAX_FAULT_STEPS ? starts : []),
    ...(trail?.actions ?? []),
    ...(trail?.isComplete === true ? [] : mentioned),
    ...(departure === undefined ? listElections(actions, focus) : [repetition]),
  ].filter((action) => action !== undefined);
  const cited = [...essential.filter((action) => !isTold(action)), ...essential.filter(isTold)];
  const active = tip.isAct ? actions : withoutIdleEnd(actions);
  // The steps of an adapter's clients would crowd out the messages, which alone show the cause.
  const isCrowded =
    scenario.subject.isOpaque === true && history.length > MAX_SHOWN_OPERATIONS && tip.isAct;
  const candidates = isCrowded ? withoutBystanders(active, cited, scenario.servers.length) : active;
  const causesOfEnd = listNearCauses(deciding ?? last).slice(0, 2);
  const ranked = rankActions(candidates, focus, cited, history).filter(
    (action) =>
      trail?.isComplete !== true ||
      (isFault(action) && (tip.isAct || action.trigger.kind === Kind.FAULT_START)) ||
      action.trigger.kind === Kind.START ||
      (causesOfEnd.includes(action) && !isTold(action)),
  );
  const rankedFaults = ranked.flatMap(({ trigger: { kind, payload } }) =>
    kind === Kind.FAULT_START ? [(payload as FaultBegun).fault.id] : [],
  );
  return {
    property: property.name,
    steps: createSteps({ cited, ranked, departure, deciding }, focus, result),
    faults: [...new Set([...rankedFaults, ...faults.map(({ fault }) => fault.id).reverse()])],
  };
}

/** Lists the operation whose reply an adapter's monitor has rejected, without checking the history. */
function listRejected(
  last: Action | undefined,
  { subject }: PropertyResult,
  { scenario }: RunResult,
): number[] {
  const isReply = last?.effects.some(({ kind }) => kind === Kind.COMPLETE) === true;
  return isReply && subject === undefined && scenario.subject.isOpaque === true
    ? [...last.operations].slice(0, 1)
    : [];
}

/** A bug may act on another lock or transaction first. If the runs then part, only that is known. */
function chooseDeparture(
  departures: Iterable<Departure>,
  isRelated: (action: Action) => boolean,
): Departure | undefined {
  let first: Departure | undefined;
  for (const departure of departures) {
    if (isRelated(departure.action)) return departure;
    first ??= departure;
  }
  return first;
}

/** Returns where the violation became certain. `isAct` is false if it is something left undone. */
function findTip(
  { trace, scenario }: RunResult,
  { name, event, operations, nodes = [], subject }: PropertyResult,
  names: readonly string[],
): { readonly row: number; readonly nodes: number[]; readonly isAct: boolean } | null {
  const all = findOperationRows(trace);
  const rows = operations.flatMap((index) => all[index] ?? []);
  const named = [...nodes.map((node) => names.indexOf(node)), ...rows.map(({ node }) => node)];
  const lastEvent =
    rows.length === 0
      ? event
      : trace.row(
          Math.max(...rows.map(({ invokeRow, completeRow }) => Math.max(invokeRow, completeRow))),
        ).event;
  const isDerived = scenario.bug !== null || scenario.subject.basedOn !== undefined;
  if (lastEvent === null && named.length === 0 && subject === undefined && !isDerived) return null;
  const isAtEnd =
    lastEvent === null ||
    scenario.subject.invariants.some(
      (invariant) => invariant.name === name && invariant.atEnd === true,
    );
  if (isAtEnd)
    return {
      row: trace.rows - 1,
      nodes: named.length > 0 ? named : [...names.keys()],
      isAct: false,
    };
  const row = trace.firstRowOf(lastEvent + 1) - 1;
  const { node } = trace.row(row);
  // A monitor may notice it in an event of no node, such as the end of a phase.
  if (node < 0) return { row, nodes: named.length > 0 ? named : [...names.keys()], isAct: false };
  return { row, nodes: [...named, node], isAct: true };
}
