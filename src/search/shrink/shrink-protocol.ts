// The order of the passes for a run of a protocol. The playground runs this file in a browser.

import { parseDurationUs, writeDuration, type RunResult } from '../../scenario/index.ts';
import { omit } from '../../util/index.ts';
import type { ScenarioDocument, Subject } from '../documents/document.ts';
import {
  withEffectiveFaults,
  withExplicitCore,
  withExplicitFaults,
  withExplicitOperations,
} from '../documents/explicit.ts';
import {
  removeJitter,
  shrinkClients,
  shrinkConfiguration,
  shrinkDuration,
  shrinkFaults,
  shrinkNodes,
  shrinkOperations,
  shrinkWorkload,
  withoutAnyFault,
  type Pass,
} from './passes.ts';
import { runFinalTrial } from './final-trial.ts';
import { nameTargets, roundTimes } from './simplify.ts';
import { resolveDependencies, resolveFragileTriggers } from './untangle.ts';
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
    liveness.extend === undefined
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

const START_TIMES = 24;

/**
 * Some operations matter only because they shift the timing. None can be removed alone, but all can
 * if the faults start at another time. Use this pass after the others make no more progress.
 */
const dropOperationsByShiftingFaults: Pass = (document, trials) => {
  const { faults = [], script = [] } = document;
  const firstUs = Math.min(
    ...faults.flatMap(({ at }) => (at === undefined ? [] : [parseDurationUs(at)])),
  );
  if (script.length < 2 || firstUs === Infinity) return document;
  // The run was already trimmed to end at the failure, so later faults need a longer duration.
  const endUs = 2 * parseDurationUs(document.duration);
  for (let index = 0; index < START_TIMES; index += 1) {
    const byUs = Math.floor((endUs * index) / START_TIMES / 1_000) * 1_000 - firstUs;
    const moved: ScenarioDocument = {
      ...document,
      duration: writeDuration(endUs),
      script: [],
      faults: faults.map((fault) =>
        fault.at === undefined
          ? fault
          : { ...fault, at: writeDuration(parseDurationUs(fault.at) + byUs) },
      ),
    };
    if (trials.fails(moved)) return moved;
  }
  return document;
};

const MAX_ROUNDS = 8;

/** Passes that shorten runs come first, and those that only improve readability come last. */
const PASSES: readonly Pass[] = [
  withoutAnyFault,
  resolveDependencies,
  resolveFragileTriggers,
  shrinkDuration,
  shrinkCore,
  shrinkConfiguration,
  shrinkFaults,
  shrinkOperations,
  shrinkWorkload,
  shrinkNodes,
  nameTargets,
  roundTimes,
  shrinkDuration,
];
const PASSES_THAT_KEEP_SYSTEM: readonly Pass[] = PASSES.filter(
  (pass) => pass !== shrinkConfiguration,
).map((pass) => (pass === shrinkNodes ? shrinkClients : pass));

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
  let document = removeJitter(
    makeExplicit(withExplicitCore(subject.document, first), first, trials),
    trials,
  );
  let minimal = false;
  for (let round = 0; round < MAX_ROUNDS && !minimal && !trials.exhausted; round += 1) {
    const earlier = JSON.stringify(document);
    for (const pass of keepSystem ? PASSES_THAT_KEEP_SYSTEM : PASSES) {
      document = pass(document, trials);
      onStep?.(document);
    }
    if (JSON.stringify(document) !== earlier) continue;
    // A round without a change has tried to remove every single item.
    document = dropOperationsByShiftingFaults(document, trials);
    minimal = JSON.stringify(document) === earlier && !trials.exhausted;
  }
  trials.beginExplaining();
  return { last: runFinalTrial(document, trials), minimal };
}

/** Makes the faults and operations explicit, as far as the failure still occurs. */
function makeExplicit(
  document: ScenarioDocument,
  first: RunResult,
  trials: Trials,
): ScenarioDocument {
  // If no explicit schedule reproduces the failure, it depends on the nemesis's own random draws,
  // so keep the nemesis.
  const start =
    [withEffectiveFaults(document, first), withExplicitFaults(document, first.schedule)].find(
      (one) => trials.fails(one),
    ) ?? document;
  const scripted = withExplicitOperations(start, first);
  return trials.fails(scripted) ? scripted : start;
}
