// Finds where a run leaves the correct code: an action in which a node has had the same inputs in
// both runs, and does something else.

import { PROTOCOLS, runScenario, type RunResult } from '../../scenario/index.ts';
import { Kind, type TraceRow } from '../../sim/index.ts';
import { RunProbe } from '../html/run-probe.ts';
import { Causes } from '../trace/causes.ts';
import { listActions, type Action } from './actions.ts';
import { formatValue } from './format-data.ts';

export interface Departure {
  readonly action: Action;
  /** The part of the action that only the failing code does. */
  readonly actual: Action;
  /** The part that only the correct code does. */
  readonly correct: Action;
}

/**
 * Repeats a failed run with the correct code. Returns null if that is unknown, or if it violates the
 * property too, because no difference then explains the failure.
 */
export function runCorrectCode(
  { scenario, seed, schedule }: RunResult,
  property: string,
): RunResult | null {
  const { basedOn } = scenario.subject;
  if (scenario.bug === null && basedOn === undefined) return null;
  const correct =
    scenario.bug === null
      ? { ...scenario, protocol: PROTOCOLS[basedOn!]! }
      : { ...scenario, bug: null };
  const control = runScenario(correct, { seed, schedule, onlyLevels: [property] });
  const fails = control.properties.some(
    ({ name, verdict }) => name === property && verdict === 'violated',
  );
  return fails ? null : control;
}

/** Yields the differences in order. A node is compared until its inputs differ. */
export function* listDepartures(
  result: RunResult,
  property: string,
  actions: readonly Action[],
): Generator<Departure> {
  const scenario = runCorrectCode(result, property)?.scenario;
  if (scenario === undefined) return;
  const { seed, schedule, events } = result;
  const probe = new RunProbe();
  // No violation stops the correct code, so its whole trace can be much longer.
  const control = runScenario(scenario, {
    seed,
    schedule,
    onlyLevels: [],
    trace: 'full',
    prepare: probe.attach,
    untilEvent: 2 * events,
  });
  const remaining = Map.groupBy(
    listActions(control, probe, new Causes({ result: control }))
      .filter(isOfNode)
      .reverse(),
    ({ trigger }) => trigger.node,
  );
  for (const action of actions.filter(isOfNode)) {
    const { trigger } = action;
    const counterpart = remaining.get(trigger.node)?.pop();
    if (counterpart === undefined || getRowKey(counterpart.trigger) !== getRowKey(trigger)) {
      remaining.delete(trigger.node);
      continue;
    }
    const [actual, correct] = [subtract(action, counterpart), subtract(counterpart, action)];
    if (countParts(actual) + countParts(correct) > 0) yield { action, actual, correct };
  }
}

function isOfNode({ trigger: { kind } }: Action): boolean {
  return kind !== Kind.DROP && kind !== Kind.FAULT_START;
}

function getRowKey({ kind, peer, digest, timeUs }: TraceRow): string {
  return `${kind} ${peer} ${digest} ${timeUs}`;
}

export function getValueKey(value: unknown): string {
  return formatValue(value, { maxLength: Infinity });
}

/** A mark has no effect on the run. Nor has an initial state, until the node acts on it. */
function countParts({ trigger, effects, acts, changes }: Action): number {
  const isFirstStart = trigger.kind === Kind.START && trigger.a <= 1;
  return effects.length + acts.length + (isFirstStart ? 0 : changes.length);
}

/** Returns what `action` does and `other` does not. */
export function subtract(action: Action, other: Action): Action {
  const keepOwn = <Part>(
    select: (from: Action) => readonly Part[],
    getKey: (part: Part) => string,
  ): Part[] => {
    const unmatched = Map.groupBy(select(other), getKey);
    return select(action).filter((part) => unmatched.get(getKey(part))?.pop() === undefined);
  };
  return {
    ...action,
    effects: keepOwn(
      ({ effects }) => effects.filter(({ kind }) => kind !== Kind.DUPLICATE),
      getRowKey,
    ),
    marks: keepOwn(
      ({ marks }) => marks,
      ({ name, detail }) => getValueKey([name, detail]),
    ),
    acts: keepOwn(({ acts }) => acts, getValueKey),
    changes: keepOwn(
      ({ changes }) => changes,
      ({ path, after }) => getValueKey([path, after]),
    ),
  };
}
