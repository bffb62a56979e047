import type { History, Operation } from '../../history/index.ts';
import {
  getClientName,
  toFaultEntry,
  withExplicitChecks,
  writeDuration,
  type Experiment,
  type FaultEntry,
  type RunResult,
  type StepEntry,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from './document.ts';
import { omit } from '../../util/index.ts';

/**
 * Replaces the nemesis with the faults that it generated. With the same seed, the run has the same
 * hash. Each fault gets `mayMiss`, because only the failure matters in an explicit schedule.
 */
export function withExplicitFaults(
  document: ScenarioDocument,
  schedule: RunResult['schedule'],
): ScenarioDocument {
  const rest = omit(withExplicitChecks(document), 'nemesis');
  if (schedule.length === 0) return rest;
  const faults = schedule.map((fault): FaultEntry => ({ ...toFaultEntry(fault), mayMiss: true }));
  return { ...rest, faults };
}

/** An experiment brings its own faults, so those of the document are left out. */
export function withExplicitExperiment(
  document: ScenarioDocument,
  experiment: Experiment,
): ScenarioDocument {
  return { ...omit(withExplicitChecks(document), 'nemesis', 'faults'), experiment };
}

/** Writes the randomly chosen quorum core into the document. The run keeps its hash. */
export function withExplicitCore(
  document: ScenarioDocument,
  { core }: Pick<RunResult, 'core'>,
): ScenarioDocument {
  const { liveness } = document;
  if (core === null || typeof liveness !== 'object' || typeof liveness.heal === 'object')
    return document;
  return {
    ...document,
    liveness: {
      ...liveness,
      heal: [...core.core],
      left: { ...core.left } as NonNullable<(typeof liveness)['left']>,
    },
  };
}

/**
 * Like {@link withExplicitFaults}, but keeps only the faults that had an effect. A nemesis can
 * generate a fault that is impossible in the topology, such as a ring of three servers, which a
 * scenario file would reject.
 */
export function withEffectiveFaults(
  document: ScenarioDocument,
  result: RunResult,
): ScenarioDocument {
  const effectiveIds = new Set(
    result.faults.filter(({ effect }) => effect > 0).map(({ id }) => id),
  );
  const effective = result.schedule.filter(({ id }) => effectiveIds.has(id));
  return effective.length === 0
    ? { ...omit(withExplicitChecks(document), 'nemesis'), faults: [] }
    : withExplicitFaults(document, effective);
}

/** Replaces `workload.minSuccesses` with the duration that it led to. An extended run changes its hash. */
export function withExplicitDuration(
  document: ScenarioDocument,
  { scenario }: RunResult,
): ScenarioDocument {
  const { workload } = document;
  if (workload?.minSuccesses === undefined) return document;
  return {
    ...document,
    duration: writeDuration(scenario.durationUs),
    workload: omit(workload, 'minSuccesses'),
  };
}

/**
 * Replaces the workload with a script of the operations that it generated, at their original times.
 * This changes the random draws and the hash, so the caller must check that the failure remains.
 */
export function withExplicitOperations(
  document: ScenarioDocument,
  result: RunResult,
): ScenarioDocument {
  const { workload, ...rest } = withExplicitDuration(document, result);
  if (workload === undefined) return rest;
  const { scenario, history } = result;
  const taken = new Set([
    ...(document.script ?? []).map((step) => step.id),
    ...(document.faults ?? []).map((fault) => fault.id),
  ]);
  const steps = listWorkloadOperations(history, scenario.durationUs)
    .filter((operation) => !isScripted(operation, document.script ?? [], scenario.clients))
    .map((operation): StepEntry => {
      const id = `op${operation.index}`;
      return toExplicitStep(operation, taken.has(id) ? `drawn-${id}` : id, result);
    });
  return { ...rest, script: [...(document.script ?? []), ...steps] };
}

/** Like {@link toStep}, with the choices that the suite of an adapter made for the operation. */
export function toExplicitStep(
  operation: Operation,
  id: string,
  { scenario, world }: RunResult,
): StepEntry {
  const step = toStep(operation, id, scenario.clients);
  const made = scenario.subject.findChoices?.(world.simulation, world.requests[operation.index]!);
  if (made === undefined) return step;
  const { holdUs, ...choices } = made;
  return {
    ...step,
    choices: { ...choices, ...(holdUs !== undefined && { hold: writeDuration(holdUs) }) },
  };
}

/** Returns the step of a script that invokes this operation. */
export function toStep(operation: Operation, id: string, clients: readonly string[]): StepEntry {
  return {
    id,
    at: writeDuration(operation.invokeTimeUs),
    client: getClientName(operation.process, clients),
    do: operation.f,
    ...(operation.key === undefined ? {} : { key: operation.key as string }),
    ...(operation.input === undefined || operation.input === null
      ? {}
      : { value: operation.input }),
  };
}

/**
 * Returns the operations invoked before the faults healed. The liveness phase generates its own
 * reads.
 */
function listWorkloadOperations(history: History, durationUs: number): Operation[] {
  return history.operations().filter(({ invokeTimeUs }) => invokeTimeUs < durationUs);
}

/** The history also contains the steps of the existing script, which must not be added twice. */
function isScripted(
  operation: Operation,
  script: readonly StepEntry[],
  clients: readonly string[],
): boolean {
  return script.some(
    (step) =>
      step.client === getClientName(operation.process, clients) &&
      step.do === operation.f &&
      (step.key ?? 'x') === operation.key &&
      JSON.stringify(step.value ?? null) === JSON.stringify(operation.input ?? null),
  );
}
