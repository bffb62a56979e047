import { findStoryteller, type PropertyResult, type RunResult } from '../../scenario/index.ts';
import { CRASH_CAUSES, Kind } from '../../sim/index.ts';
import type { RunProbe } from '../html/run-probe.ts';
import { hadEffect } from '../text/fault-lines.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans, type FaultSpan } from '../trace/fault-spans.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import { getShape, hasUserLines, isImplied, listActions, type Action } from './actions.ts';
import { MAX_PAST_EVENTS, type CausalPast } from './causal-past.ts';
import { listCitedActions, listQuoted, MAX_WITNESS } from './citations.ts';
import { createSteps } from './create-steps.ts';
import { listDepartures, type Departure } from './departure.ts';
import { describeEarlySend, findEarlySend, listUnfinishedWrites } from './early-send.ts';
import { findFaultEffects, findIrregularities } from './fault-effects.ts';
import {
  findFaultNeeds,
  findWorkNeeds,
  type Needs,
  type OperationCandidate,
} from './find-needs.ts';
import { LightCone } from './light-cone.ts';
import { Reruns } from './omissions.ts';
import { listAnswers, selectActions } from './select-actions.ts';
import { createUnrelatedTest, type Focus } from './subject.ts';
import { TransferText } from './transfer-text.ts';
import { listTransfers, type Transfer, type Transfers } from './transfers.ts';

/** The action at a violation may go on for some events. */
export const EVENTS_AFTER_VIOLATION = 1_000;

/** The part of a run that happened before its violation. */
interface Past {
  /** Every action up to the violation, on any node. */
  readonly all: readonly Action[];
  /** Those that can have influenced the violation, without the suite's own polling. */
  readonly actions: readonly Action[];
  readonly allTransfers: Transfers;
  readonly transfers: readonly Transfer[];
  readonly background: readonly Transfer[];
  readonly focus: Focus;
  /** The history indexes of the operations that the violation is about. */
  readonly witness: readonly number[];
}

/** Returns the steps and faults that led to a violation. The run needs a full trace and the probe. */
export function findCausalPast(
  result: RunResult,
  probe: RunProbe,
  property: PropertyResult,
): CausalPast | null {
  const { scenario } = result;
  if (findStoryteller(scenario) !== undefined || property.verdict !== 'violated') return null;
  const past = result.events > MAX_PAST_EVENTS ? null : collectPast(result, probe, property);
  if (past === null) return null;
  const { actions, transfers, background, focus, witness } = past;
  const names = [...scenario.servers, ...scenario.clients];
  const reruns = new Reruns(result, property);

  const spans = collectSpans({ result });
  const rows = new Set(actions.map(({ row }) => row));
  const begun = spans.faults.filter(
    ({ fault, startRow }) =>
      rows.has(startRow) && hadEffect(result.faults.find(({ id }) => id === fault.id)),
  );
  const faultNeeds = findFaultNeeds(reruns, begun);
  const relevant = rankFaults(begun, faultNeeds);
  const irregular = findIrregularities(actions, {
    all: transfers,
    lateUs: past.allTransfers.lateUs,
  });
  const faults = new Map(
    relevant.map((span) => [span, findFaultEffects(span, spans, irregular, names)]),
  );
  const crashes = [...new Set(faults.values().flatMap((effects) => effects.crashes))];
  const unfinished = listUnfinishedWrites(past.all, crashes, reruns);

  const operations = listOperations(result, actions, spans.healUs ?? Infinity);
  const received = transfers.filter(({ receipts }) => receipts.some(({ row }) => rows.has(row)));
  const workNeeds = findWorkNeeds(reruns, operations, received, scenario.servers.length);
  const needs = new Map([...faultNeeds, ...workNeeds]);

  const text = new TransferText(result, past.allTransfers);
  const answers = listAnswers(actions, [
    ...witness,
    ...operations.filter((one) => needs.get(one) === 'required').map(({ index }) => index),
  ]);
  const isRelied = (transfer: Transfer): boolean =>
    (needs.get(transfer) ?? 'none') !== 'none' || transfer.receipts.some((one) => answers.has(one));
  const earlySend = findEarlySend(
    unfinished,
    received.filter((one) => isRelied(one) && text.format(one, 'type') !== null),
  );
  const { departure, isDeciding, cited } = findCited(result, property, past);
  const isOpaque = scenario.subject.isOpaque === true;
  const exits = actions.filter(isExit);
  const findings = { actions, transfers, operations, faults, needs, witness, exits, unfinished };
  const selection = selectActions(
    { ...findings, background, cited, answers, earlySend, isOpaque },
    focus,
  );
  const source = { result, transfers: past.allTransfers, text, focus, departure, isDeciding };
  const untested = begun.length + operations.length + received.length - needs.size;
  return {
    property: property.name,
    ...createSteps(selection, source),
    faults: relevant.map(({ fault }) => fault.id),
    ...(earlySend !== undefined && {
      why: [
        describeEarlySend(earlySend, text, needs.get(earlySend.transfer) === 'required', result),
      ],
    }),
    ...(untested > 0 && { untested }),
  };
}

/** Returns the last event that the probe must record for {@link findCausalPast}. */
export function findLastNeededEvent(result: RunResult, property: PropertyResult): number {
  const { trace, scenario } = result;
  // The lateness of a TCP write depends on all the reads of the run.
  if (scenario.subject.isOpaque === true) return Infinity;
  const tip = findTip(result, property, [...scenario.servers, ...scenario.clients]);
  return tip === null ? 0 : trace.row(tip.row).event + EVENTS_AFTER_VIOLATION;
}

function collectPast(result: RunResult, probe: RunProbe, property: PropertyResult): Past | null {
  const { trace, scenario, world } = result;
  const names = [...scenario.servers, ...scenario.clients];
  const serverCount = scenario.servers.length;
  const tip = findTip(result, property, names);
  if (tip === null) return null;
  const causes = new Causes({ result });
  // A history is wrong as a whole: the results of every client are part of the violation.
  const clients = property.operations.length > 0 ? [...names.keys()].slice(serverCount) : [];
  const cone = new LightCone(trace, causes, names, { ...tip, nodes: [...tip.nodes, ...clients] });
  const lastRow = trace.firstRowOf(findLastNeededEvent(result, property) + 1) - 1;
  const whole = listActions(result, probe, causes, lastRow);
  const allTransfers = listTransfers(result, whole, causes, lastRow);
  const all = whole.filter(({ row }) => row <= tip.row);
  const { event } = trace.row(tip.row);
  const end = tip.isAct
    ? all.find(
        (one) =>
          one.trigger.kind !== Kind.FAULT_START &&
          !isImplied(one) &&
          (one.trigger.event === event || one.end.event === event),
      )
    : undefined;
  const witness = listWitness(result, property, end);

  // After the faults, only the suite makes the clients work.
  const polling = new Set<Action>();
  for (const action of all) {
    const { trigger, cause, operations } = action;
    const isOfSuite = trigger.node >= serverCount && trigger.timeUs >= world.healUs;
    const isCaused = trigger.kind !== Kind.TIMER && cause !== undefined && polling.has(cause);
    const isAsked = witness.some((index) => operations.has(index));
    if ((isOfSuite || isCaused) && !isAsked && trigger.kind !== Kind.START) polling.add(action);
  }
  const last = end && (end.trigger.node < serverCount || !polling.has(end)) ? end : undefined;
  const actions = all.filter(
    (action) => action === last || (cone.has(action.row) && !polling.has(action)),
  );
  const kept = new Set(actions);
  const transfers = allTransfers.all.filter(({ send }) => kept.has(send));
  const background = allTransfers.all.filter(
    ({ send }) => polling.has(send) && send.trigger.node >= serverCount && hasUserLines(send),
  );
  const quoted = listQuoted(result, property);
  const focus = { subject: property.subject, quoted, nodes: tip.nodes, last };
  return { all, actions, allTransfers, transfers, background, focus, witness };
}

/** Without a counterexample, these are the operation at the violation, or those that were stuck. */
function listWitness(
  { trace, world }: RunResult,
  { operations, nodes = [] }: PropertyResult,
  end: Action | undefined,
): readonly number[] {
  if (operations.length > 0)
    return operations.length > MAX_WITNESS ? operations.slice(-2) : operations;
  if (end !== undefined && end.operations.size > 0) return [...end.operations];
  const rows = findOperationRows(trace);
  return nodes
    .map((name) => rows.findLastIndex(({ node }) => world.simulation.nameOf(node) === name))
    .filter((index) => index >= 0)
    .slice(0, 1);
}

/** Lists the operations of the script or workload. The suite's final ones only observe. */
function listOperations(
  { trace }: RunResult,
  actions: readonly Action[],
  healUs: number,
): OperationCandidate[] {
  const indexes = new Set(actions.flatMap(({ operations }) => [...operations]));
  return findOperationRows(trace).flatMap(({ node: client, invokeRow }, index) => {
    const { a: token, timeUs } = trace.row(invokeRow);
    return indexes.has(index) && timeUs < healUs ? [{ index, client, token }] : [];
  });
}

/** Leaves out the faults that a rerun has shown to be dispensable. */
function rankFaults(faults: readonly FaultSpan[], needs: Needs): FaultSpan[] {
  return (['required', 'involved', undefined] as const).flatMap((need) =>
    faults.filter((span) => needs.get(span) === need).reverse(),
  );
}

/** Whether the node's own code ended its process. */
function isExit({ effects }: Action): boolean {
  return effects.some(
    ({ kind, a }) => kind === Kind.CRASH && ['exit', 'exception'].includes(CRASH_CAUSES[a]!),
  );
}

/** Returns the departure from the correct code, and the actions that must be steps, the best first. */
function findCited(
  result: RunResult,
  property: PropertyResult,
  { all, actions, focus }: Past,
): { departure: Departure | undefined; isDeciding: boolean; cited: Action[] } {
  const isUnrelated = createUnrelatedTest(actions, focus, result.history);
  const inCone = new Set(actions);
  const isRelated = (action: Action): boolean => inCone.has(action) && !isUnrelated(action);
  const departure = chooseDeparture(listDepartures(result, property.name, all), isRelated);
  // A bug that already changes the start-up, or another key, has not decided anything there.
  const firstRequest = all.find(({ operations }) => operations.size > 0);
  const isDeciding =
    departure !== undefined &&
    isRelated(departure.action) &&
    departure.action.row >= (firstRequest?.row ?? 0);
  // The runs may have parted long ago. The bug then probably acted again in an action of that shape.
  const shape = departure && getShape(departure.action);
  const repetition = departure && focus.last && actions.findLast((one) => getShape(one) === shape);
  const mentioned = listCitedActions(all, property, focus, result);
  const ends =
    property.operations.length > 0 ? [...mentioned, focus.last] : [focus.last, ...mentioned];
  const cited = [departure?.action, ...ends, repetition].filter((action) => action !== undefined);
  return { departure, isDeciding, cited };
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
