import type { PropertyResult, RunResult } from '../../scenario/index.ts';
import { Kind, type FaultBegun } from '../../sim/index.ts';
import { compareText, fact, factText, getOrCreate } from '../../util/index.ts';
import type { RunProbe } from '../html/run-probe.ts';
import { hadEffect } from '../text/fault-lines.ts';
import { Causes } from '../trace/causes.ts';
import { collectSpans } from '../trace/fault-spans.ts';
import { findOperationRows } from '../trace/operation-rows.ts';
import { listActions, type Action } from './actions.ts';
import { MAX_PAST_EVENTS, type CausalPast, type PastStep } from './causal-past.ts';
import { describeAction, describeFaultAction } from './describe-action.ts';
import { LightCone } from './light-cone.ts';
import { isFault, rankActions, selectChanges, type Focus } from './select-actions.ts';

const MAX_STEPS = 12;
/** A run that is not shrunk has enough faults to fill every step. */
const MAX_FAULT_STEPS = 5;

/** Returns the steps and faults that led to a violation. The run needs a full trace and the probe. */
export function findCausalPast(
  result: RunResult,
  probe: RunProbe,
  property: PropertyResult,
): CausalPast | null {
  const { trace, scenario, history } = result;
  if (scenario.subject.kind === 'services' || property.verdict !== 'violated') return null;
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
  const actions = listActions(trace, probe, causes, cone).filter(
    ({ trigger, row }) =>
      trigger.kind !== Kind.FAULT_START || faults.some(({ startRow }) => startRow === row),
  );
  const { event } = trace.row(tip.row);
  const last = tip.isAct ? actions.find(({ trigger }) => trigger.event === event) : undefined;
  const focus = {
    subject: property.subject,
    quoted: listQuoted(result, property),
    nodes: tip.nodes,
    last,
  };
  const ranked = rankActions(actions, focus, history);
  const rankedFaults = ranked.flatMap(({ trigger: { kind, payload } }) =>
    kind === Kind.FAULT_START ? [(payload as FaultBegun).fault.id] : [],
  );
  return {
    property: property.name,
    steps: createSteps(ranked, focus, result, names),
    faults: [...new Set([...rankedFaults, ...faults.map(({ fault }) => fault.id).reverse()])],
  };
}

/** A user's invariant has only its message, which often quotes the id of what went wrong. */
function listQuoted({ scenario }: RunResult, { subject, sentence }: PropertyResult): string[] {
  if (subject !== undefined || scenario.subject.isBuiltIn) return [];
  return [...sentence.matchAll(/(["'`])([^"'`]{2,})\1/g)].map(([, , value]) => value!);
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
  if (lastEvent === null && named.length === 0 && subject === undefined) return null;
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

function createSteps(
  ranked: readonly Action[],
  focus: Focus,
  result: RunResult,
  names: readonly string[],
): PastStep[] {
  const { subject, last } = focus;
  const changedNodes = new Map<string, number>();
  const groups = new Map<string, { step: PastStep; actions: Action[] }>();
  let faultSteps = 0;
  for (const action of ranked.slice(0, 20 * MAX_STEPS)) {
    const { row, trigger, cause } = action;
    const isDecisive = action === last || action === last?.cause;
    // The state of a client repeats its marks and operations.
    const isServer = trigger.node < result.scenario.servers.length;
    const changes = isServer ? selectChanges(action.changes, subject) : [];
    const fault = describeFaultAction(action, result);
    const words = fault ?? describeAction({ ...action, changes }, result, isDecisive);
    // The receivers of a broadcast share a step if they react alike.
    const key = `${cause?.row ?? `at ${row}`} ${factText(words)}`;
    if (groups.get(key)?.actions.push(action) !== undefined || groups.size === MAX_STEPS) continue;
    // Replicas make the same change one after the other.
    const isOnlyChange = changes.length > 0 && action.marks.length === 0 && !isFault(action);
    const changedNode = getOrCreate(changedNodes, JSON.stringify(changes), () => trigger.node);
    if (isOnlyChange && !isDecisive && changedNode !== trigger.node) continue;
    if (isFault(action) && (faultSteps += 1) > MAX_FAULT_STEPS) continue;
    const nodes = action.nodes.map((node) => names[node]!);
    const text = fault ?? fact`${nodes[0]!} ${words}`;
    const step = {
      row,
      timeUs: trigger.timeUs,
      nodes,
      text,
      rank: groups.size,
      ...(isFault(action) && { isFault: true as const }),
    };
    groups.set(key, { step, actions: [action] });
  }
  return [...groups.values()]
    .map(({ step, actions }) => {
      const others = [...new Set(actions.map(({ nodes }) => names[nodes[0]!]!))]
        .slice(1)
        .sort(compareText);
      if (others.length === 0) return step;
      return {
        ...step,
        nodes: [...step.nodes, ...others],
        text: fact`${step.text} (likewise ${others})`,
      };
    })
    .sort((a, b) => a.row - b.row);
}
