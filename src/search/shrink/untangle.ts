import {
  getClientName,
  writeDuration,
  type MomentEntry,
  type RunResult,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { omit } from '../../util/index.ts';
import type { Pass } from './passes.ts';

/**
 * Replaces each trigger on another fault or operation with the time at which it fired, so that the
 * two can be removed separately. Triggers on protocol events stay, because they survive code
 * changes better than times.
 */
export const resolveDependencies: Pass = (document, trials) => {
  const trial = trials.run(document);
  if (trial === null) return document;
  let current = document;
  for (const [index, fault] of (document.faults ?? []).entries()) {
    const startUs = trial.result.faults.find(({ id }) => id === fault.id)?.startUs ?? null;
    if (!waitsForAnother(fault) || startUs === null) continue;
    const timed = { ...omit(fault, 'when', 'after'), at: writeDuration(startUs) };
    const faults = current.faults!.map((one, at) => (at === index ? timed : one));
    if (trials.fails({ ...current, faults })) current = { ...current, faults };
  }
  for (const [index, step] of (document.script ?? []).entries()) {
    const startUs = findInvokeTimeUs(document, index, trial.result);
    if (!waitsForAnother(step) || startUs === null) continue;
    const timed = { ...omit(step, 'when', 'after'), at: writeDuration(startUs) };
    const script = current.script!.map((one, at) => (at === index ? timed : one));
    if (trials.fails({ ...current, script })) current = { ...current, script };
  }
  return current;
};

/** A trigger on a later occurrence than this one is no more telling than a time. */
const MAX_TELLING_NTH = 5;

/**
 * Gives aimed faults the times at which they started. A trigger on the 200th message would
 * move with every operation that is removed.
 */
export const resolveFragileTriggers: Pass = (document, trials) => {
  const isFragile = ({ when }: MomentEntry): boolean =>
    when !== undefined && 'nth' in when && (when.nth ?? 1) > MAX_TELLING_NTH;
  const { faults = [] } = document;
  const trial = faults.some(isFragile) ? trials.run(document) : null;
  if (trial === null) return document;
  const timed = faults.map((fault) => {
    const startUs = trial.result.faults.find(({ id }) => id === fault.id)?.startUs ?? null;
    if (!isFragile(fault) || startUs === null) return fault;
    // One microsecond later, so that it still follows the event that triggered it.
    return { ...omit(fault, 'when', 'after'), at: writeDuration(startUs + 1) };
  });
  const resolved = { ...document, faults: timed };
  return trials.fails(resolved) ? resolved : document;
};

function waitsForAnother({ when }: MomentEntry): boolean {
  return when !== undefined && ('fault' in when || 'operation' in when);
}

/**
 * Returns when a scripted step was invoked. The n-th of several identical steps maps to the n-th
 * matching operation.
 */
function findInvokeTimeUs(
  document: ScenarioDocument,
  index: number,
  result: RunResult,
): number | null {
  const { clients } = result.scenario;
  const toStepKey = (step: NonNullable<ScenarioDocument['script']>[number]): string =>
    JSON.stringify([step.client, step.do, step.key ?? 'x', step.value ?? null]);
  const wanted = toStepKey(document.script![index]!);
  const before = document
    .script!.slice(0, index)
    .filter((step) => toStepKey(step) === wanted).length;
  const matching = result.history
    .operations()
    .filter(
      (operation) =>
        JSON.stringify([
          getClientName(operation.process, clients),
          operation.f,
          operation.key,
          operation.input ?? null,
        ]) === wanted,
    );
  return matching[before]?.invokeTimeUs ?? null;
}
