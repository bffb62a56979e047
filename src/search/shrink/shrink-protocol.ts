// The order of the passes for a run of a protocol. The playground runs this file in a browser.

import { writeDuration, type RunResult } from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import type { ScenarioDocument, Subject } from '../documents/document.ts';
import {
  withEffectiveFaults,
  withExplicitCore,
  withExplicitDuration,
  withExplicitFaults,
  withExplicitOperations,
} from '../documents/explicit.ts';
import {
  shrinkClients,
  shrinkConfiguration,
  shrinkDuration,
  shrinkFaults,
  shrinkNodes,
  shrinkOperations,
  shrinkOperationsCoarsely,
  shrinkWorkload,
  withFaults,
  withoutAnyFault,
  type Pass,
} from './passes.ts';
import { runFinalTrial } from './final-trial.ts';
import { nameAllMessages, nameRandomMessages } from './chance/name-messages.ts';
import { nameAllTargets, nameRandomTargets } from './chance/name-targets.ts';
import { removeJitter } from './chance/remove-jitter.ts';
import { shortenRun } from './shorten-run.ts';
import { startSmall, startSmallAgain } from './small/start-small.ts';
import { roundTimes, weakenFaults } from './simplify.ts';
import {
  includeRecovery,
  resolveDependencies,
  resolveFragileTriggers,
  withRecordedTimes,
} from './untangle.ts';
import type { Trial, Trials } from './trials.ts';

/**
 * Shrinks the set of servers that stay broken during the liveness phase, because the failure may
 * need fewer or none.
 */
const shrinkCore: Pass = (document, trials) => {
  const { liveness } = document;
  if (typeof liveness !== 'object') return document;
  let current = document;
  const attempt = (smaller: ScenarioDocument['liveness']): void => {
    const smallerDocument = { ...current, liveness: smaller };
    if (trials.fails(smallerDocument)) current = smallerDocument;
  };
  attempt(
    (liveness.extend ?? liveness.check ?? liveness.maxMessageChain) === undefined
      ? liveness.within
      : omit(liveness, 'heal', 'left', 'duringFaults'),
  );
  for (const name of Object.keys(liveness.left ?? {})) {
    const now = current.liveness;
    if (typeof now !== 'object') break;
    const left = Object.fromEntries(
      Object.entries(now.left ?? {}).filter(([server]) => server !== name),
    );
    attempt({ ...now, left });
  }
  const now = current.liveness;
  if (typeof now === 'object' && Object.keys(now.left ?? {}).length === 0) {
    attempt(omit(now, 'left'));
  }
  return current;
};

/**
 * A run that is stuck spends most of its events waiting for the liveness bound. The search uses a
 * shorter one, which leaves the correct code twice the time that it needs.
 */
const shortenRecovery: Pass = (document, trials) => {
  const { liveness } = document;
  const result = liveness === 'none' ? undefined : trials.recall(document)?.result;
  if (
    result === undefined ||
    result.virtualUs <= result.scenario.durationUs ||
    !trials.bug.hasCorrectCode
  )
    return document;
  const withBound = (ms: number): ScenarioDocument => ({
    ...document,
    liveness: { ...(typeof liveness === 'object' && liveness), within: writeDuration(ms * 1_000) },
  });
  for (let ms = MIN_RECOVERY_MS; 4_000 * ms <= (result.scenario.livenessUs ?? 0); ms *= 2)
    if (trials.fails(withBound(ms)) && trials.fails(withBound(2 * ms))) return withBound(2 * ms);
  return document;
};

/** The bound is an assumption of the protocol, so the result gets it back. */
const restoreRecovery: Pass = (document, trials) => {
  const [original, now] = [trials.bug.liveness, document.liveness];
  if (now === 'none' || !trials.bug.hasCorrectCode) return document;
  const bound = typeof original === 'object' ? original : { within: original };
  const liveness = typeof now === 'object' ? { ...omit(now, 'within'), ...bound } : original;
  return trials.fails({ ...document, liveness }) ? { ...document, liveness } : document;
};

/** A workload that became a script has other random draws, so this may succeed in a later round. */
const listOperations: Pass = (document, trials) => {
  const result = document.workload === undefined ? undefined : trials.recall(document)?.result;
  const scripted = result && withExplicitOperations(document, result);
  if (scripted === undefined) return document;
  if (trials.fails(scripted)) return scripted;
  const { liveness } = document;
  if (result!.scenario.checksProgress !== true) return document;
  // A script gets the final writes only on request.
  const entry = typeof liveness === 'string' ? { within: liveness } : liveness;
  const checked: ScenarioDocument = { ...scripted, liveness: { ...entry, check: 'full' } };
  return trials.fails(checked) ? checked : document;
};

/** Otherwise a smaller workload would make the run longer. */
const fixDuration: Pass = (document, trials) => {
  if (document.workload?.minSuccesses === undefined) return document;
  const result = trials.recall(document)?.result;
  const fixed = result && withExplicitDuration(document, result);
  return fixed !== undefined && trials.fails(fixed) ? fixed : document;
};

const MIN_RECOVERY_MS = 125;
const MAX_ROUNDS = 8;

/** Applies the passes until none makes the failing run smaller. */
export function shrinkProtocol(
  subject: Subject,
  first: RunResult,
  trials: Trials,
  {
    onStep,
    keepSystem = false,
  }: { readonly onStep?: (document: ScenarioDocument) => void; readonly keepSystem?: boolean },
): { readonly last: Trial; readonly minimal: boolean } {
  const large = withExplicitCore(subject.document, first);
  // A script is already the small run that its author meant.
  const canStartSmall = !keepSystem && large.workload !== undefined;
  let document = canStartSmall ? startSmall(large, trials) : large;
  if (document === large) document = listFaults(large, first, trials);
  const apply = (passes: readonly Pass[]): void => {
    for (const pass of passes) {
      if (trials.exhausted) return;
      document = pass(document, trials);
      onStep?.(document);
    }
  };
  /** A round without a change has tried to remove every single item. */
  const repeat = (passes: readonly Pass[]): boolean => {
    for (let round = 0; round < MAX_ROUNDS; round += 1) {
      const earlier = JSON.stringify(document);
      const { tooCostly } = trials;
      apply(passes);
      if (JSON.stringify(document) !== earlier) continue;
      if (trials.tooCostly === tooCostly) return !trials.exhausted;
      trials.maxCheckerStates = Infinity;
    }
    return false;
  };
  const items = [shrinkFaults, shrinkOperations, keepSystem ? shrinkClients : shrinkNodes];
  // Passes that shorten runs come first, because they make the others cheaper.
  const removals = [
    shortenRecovery,
    listOperations,
    fixDuration,
    removeJitter,
    withoutAnyFault,
    resolveDependencies,
    shrinkDuration,
    shrinkCore,
    includeRecovery,
    nameRandomTargets,
    resolveFragileTriggers,
    ...items,
    shrinkWorkload,
  ];
  const settings = keepSystem ? [weakenFaults] : [shrinkConfiguration, weakenFaults];
  const early = trials.isCostly
    ? removals.map((pass) => (pass === shrinkOperations ? shrinkOperationsCoarsely : pass))
    : removals;
  apply(early);
  if (canStartSmall) apply([startSmallAgain]);
  apply([...early, ...settings, shortenRun, ...early, nameRandomMessages]);
  // A role or a rule adapts to a changed run, and a name does not, so the last names come late.
  repeat([nameAllTargets, nameAllMessages, ...removals, ...settings]);
  apply([shortenRun, shrinkDuration]);
  // The explanation reruns the result many times, so a round time is not worth more events.
  trials.rejectsLongerRuns = trials.isCostly;
  apply([roundTimes]);
  trials.rejectsLongerRuns = false;
  const minimal = repeat(items);
  trials.beginExplaining();
  return { last: runFinalTrial(restoreRecovery(document, trials), trials), minimal };
}

/** If no list of faults reproduces the failure, it depends on the nemesis's own draws, which stay. */
function listFaults(
  document: ScenarioDocument,
  first: RunResult,
  trials: Trials,
): ScenarioDocument {
  const listed = [
    withEffectiveFaults(document, first),
    withExplicitFaults(document, first.schedule),
  ];
  const { tooCostly } = trials;
  const found = listed.find((candidate) => trials.fails(candidate));
  if (found !== undefined || trials.tooCostly === tooCostly) return found ?? document;
  // The whole history is costly to check, but one with fewer operations or faults may not be.
  const scripted = withExplicitOperations(listed[0]!, first);
  const timed = withFaults(
    scripted,
    (scripted.faults ?? []).map((fault) => withRecordedTimes(fault, first)),
  );
  for (const pass of [shrinkOperations, shrinkFaults]) {
    const smaller = pass(timed, trials);
    if (trials.fails(smaller)) return smaller;
  }
  trials.maxCheckerStates = Infinity;
  return listFaults(document, first, trials);
}
