import {
  countKeys,
  expandNames,
  parseDurationUs,
  writeDuration,
  type FaultEntry,
  type StepEntry,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { omit } from '../../util/index.ts';
import { minimizeList } from './minimize-list.ts';
import { withoutNode } from './remove-node.ts';
import type { Trial, Trials } from './trials.ts';

/** Shrinks one aspect of a failing document, or returns it unchanged. */
export type Pass = (document: ScenarioDocument, trials: Trials) => ScenarioDocument;

/**
 * Tries user-defined nodes without any fault first, because many of their races need no fault.
 * Protocols keep their faults for now, because a counterexample with one fault may be shorter than
 * one without.
 */
export const withoutAnyFault: Pass = (document, trials) => {
  const { faults = [] } = document;
  if (!trials.runSubject.selfDriven || faults.length === 0) return document;
  const simplified = withFaults(document, []);
  return trials.fails(simplified) ? simplified : document;
};

export const shrinkFaults: Pass = (document, trials) => {
  const { faults } = document;
  if (faults === undefined) return document;
  const remaining = minimizeList(faults, (some) => trials.fails(withFaults(document, some)));
  return withFaults(document, remaining);
};

export const shrinkOperations: Pass = (document, trials) =>
  removeOperations(document, trials, Infinity);

const MAX_COARSE_CHUNKS = 12;

/**
 * Leaves a long script as soon as large chunks cannot be removed. Its operations then mostly set
 * the timing, and go in fewer runs after other passes have taken chance and idle time out.
 */
export const shrinkOperationsCoarsely: Pass = (document, trials) =>
  removeOperations(document, trials, MAX_COARSE_CHUNKS);

function removeOperations(
  document: ScenarioDocument,
  trials: Trials,
  maxChunks: number,
): ScenarioDocument {
  const { script } = document;
  if (script === undefined) return document;
  const withSteps = (steps: readonly StepEntry[]): ScenarioDocument => ({
    ...document,
    script: [...steps],
  });
  const fails = (some: readonly StepEntry[]): boolean => trials.fails(withSteps(some));
  // The operations on one key are spread over the script, so no chunk would remove them together.
  const select = (keys: readonly unknown[]): StepEntry[] =>
    script.filter(({ key }) => keys.includes(key));
  const keys = minimizeList([...new Set(script.map(({ key }) => key))], (some) =>
    fails(select(some)),
  );
  return withSteps(minimizeList(select(keys), fails, maxChunks));
}

/**
 * Reduces the number of operations, kinds and keys, for a workload that could not be turned into a
 * script.
 */
export const shrinkWorkload: Pass = (document, trials) => {
  let current = document;
  const attempt = (change: Partial<NonNullable<ScenarioDocument['workload']>>): void => {
    const { workload } = current;
    if (workload === undefined) return;
    const smaller = { ...current, workload: { ...workload, ...change } };
    if (trials.fails(smaller)) current = smaller;
  };
  for (const f of Object.keys(document.workload?.mix ?? {}))
    attempt({ mix: { ...current.workload?.mix, [f]: 0 } });
  for (const keys of [1, 2]) if (countKeys(current.workload) > keys) attempt({ keys });
  for (const operations of [32, 16, 8, 4, 2, 1]) attempt({ operations });
  return current;
};

/** Removes each client with its operations, and then each server. */
export const shrinkNodes: Pass = (document, trials) => {
  const servers = expandNames(document.topology.servers, 'n').reverse();
  return removeNodes(shrinkClients(document, trials), trials, servers);
};

/** Removes each client with its operations. */
export const shrinkClients: Pass = (document, trials) =>
  removeNodes(document, trials, expandNames(document.topology.clients, 'c'));

function removeNodes(
  document: ScenarioDocument,
  trials: Trials,
  names: readonly string[],
): ScenarioDocument {
  let current = document;
  const fixed = trials.runSubject.requiredNodes ?? [];
  let kept: string | undefined;
  for (const name of names.filter((one) => !fixed.includes(one))) {
    const smaller = withoutNode(current, name);
    // A protocol may accept only an odd number of servers.
    const found = [smaller, ...(kept === undefined ? [] : [withoutNode(smaller, kept)])].find(
      (candidate) => trials.fails(candidate),
    );
    current = found ?? current;
    if (found === undefined) kept = name;
  }
  return current;
}

/**
 * Ends the fault phase soon after the failure, and drops the liveness check unless the failure
 * needs it.
 */
export const shrinkDuration: Pass = (document, trials) => {
  let current = document;
  const trial = trials.recall(document);
  if (trial === null || trial.failure === null) return document;
  if (current.liveness !== 'none') {
    const without: ScenarioDocument = { ...current, liveness: 'none' };
    if (trials.fails(without)) current = without;
  }
  const { property } = trial.failure;
  if (trials.runSubject.invariants.some(({ name, atEnd }) => name === property && atEnd === true))
    return current;
  const { history, virtualUs } = trial.result;
  const ends = history.operations().map((operation) => operation.completeTimeUs);
  const lastUs =
    trial.failure.event === null
      ? Math.max(0, ...ends.filter((us) => !Number.isNaN(us)))
      : virtualUs;
  const fullUs = parseDurationUs(current.duration);
  for (const gridUs of [1_000_000, 100_000, 10_000, 1_000]) {
    const us = (Math.floor(lastUs / gridUs) + 1) * gridUs;
    if (us >= fullUs) continue;
    const shorter = endingAt(current, us);
    if (!trials.fails(shorter)) continue;
    current = shorter;
    if (trial.failure.event !== null || gridUs <= 100_000) break;
  }
  // A failure that is detected only at the end may still need just a short run.
  for (let us = parseDurationUs(current.duration) >> 1; us >= 1_000; us >>= 1) {
    const gridUs = us >= 100_000 ? 100_000 : us >= 10_000 ? 10_000 : 1_000;
    const shorter = endingAt(current, Math.ceil(us / gridUs) * gridUs);
    if (!trials.fails(shorter)) break;
    current = shorter;
  }
  return current;
};

/** Shortens the run, and removes the faults and operations after its new end. */
function endingAt(document: ScenarioDocument, endUs: number): ScenarioDocument {
  const happens = ({ at }: { at?: string | undefined }): boolean =>
    at === undefined || parseDurationUs(at) < endUs;
  return {
    ...document,
    duration: writeDuration(endUs),
    ...(document.script === undefined ? {} : { script: document.script.filter(happens) }),
    ...(document.faults === undefined ? {} : { faults: document.faults.filter(happens) }),
  };
}

/**
 * Resets settings to their defaults. A setting may be what protects the protocol
 * from the faults. Without correct code to show that, it goes only if the run stays identical.
 */
export const shrinkConfiguration: Pass = (document, trials) => {
  let current = document;
  const attempt = (smaller: ScenarioDocument): void => {
    if (trials.fails(smaller)) current = smaller;
  };
  const { hash, events = 0 } = trials.recall(document)?.result ?? {};
  const isAcceptable = ({ result }: Trial): boolean =>
    trials.bug.hasCorrectCode ? result.events <= events : result.hash === hash;
  minimizeList(Object.entries(document.config ?? {}), (kept) => {
    const smaller = { ...current, config: Object.fromEntries(kept) };
    if (trials.check(smaller, isAcceptable) === 'fails') current = smaller;
    return current === smaller;
  });
  for (const key of ['clocks', 'require', 'maxEvents'] as const)
    if (current[key] !== undefined) attempt(omit(current, key));
  return current;
};

export function withFaults(
  document: ScenarioDocument,
  faults: readonly FaultEntry[],
): ScenarioDocument {
  return { ...document, faults: [...faults] };
}

const SPARE_TIME_US = 2_000_000;

export function withLongerDuration(document: ScenarioDocument): ScenarioDocument {
  return {
    ...document,
    duration: writeDuration(parseDurationUs(document.duration) + SPARE_TIME_US),
  };
}
