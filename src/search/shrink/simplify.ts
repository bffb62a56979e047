import { parseDurationUs, writeDuration, type FaultEntry } from '../../scenario/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { omit } from '../../util/index.ts';
import { minimizeList } from './minimize-list.ts';
import { withFaults, type Pass } from './passes.ts';
import type { Trials } from './trials.ts';

/**
 * Times are rounded to these multiples, coarsest first, because `300ms` is easier to read than
 * `287654us`.
 */
const GRIDS_US: readonly number[] = [100_000, 10_000, 1_000];

/** A milder fault says more: a failure that needs only `kill` has nothing to do with fsync. */
export const weakenFaults: Pass = (document, trials) =>
  simplifyFaults(document, trials, (fault, attempt) => {
    let current = listMilderFaults(fault).find(attempt) ?? fault;
    for (const key of ['target', 'from', 'to'] as const) {
      const names = current[key];
      if (!Array.isArray(names) || names.length < 2) continue;
      const withNames = (some: readonly string[]): FaultEntry => ({
        ...current,
        [key]: toTarget(some),
      });
      current = withNames(
        minimizeList(names, (some) => some.length > 0 && attempt(withNames(some))),
      );
    }
  });

function listMilderFaults(fault: FaultEntry): FaultEntry[] {
  const as = (kind: FaultEntry['kind']): FaultEntry => ({
    ...omit(fault, 'restarts', 'nth', 'file', 'cut', 'healed'),
    kind,
  });
  return (MILDER_KINDS[fault.kind] ?? []).map(as);
}

const MILDER_KINDS: Partial<Record<FaultEntry['kind'], readonly FaultEntry['kind'][]>> = {
  'power-loss': ['kill'],
  'kill-at-write': ['kill'],
  'power-loss-at-write': ['kill', 'power-loss'],
  'crash-loop': ['kill', 'power-loss'],
  'disk-damage': ['kill', 'power-loss'],
  'disk-loss': ['kill', 'power-loss'],
  flapping: ['isolate'],
};

export function toTarget(names: readonly string[]): string | string[] {
  return names.length === 1 ? names[0]! : [...names];
}

/** Shortens the faults, and rounds every time as coarsely as the failure allows. */
export const roundTimes: Pass = (document, trials) => {
  const faultsRounded = simplifyFaults(document, trials, (fault, attempt) => {
    let current = fault;
    const change = (part: Partial<FaultEntry>): boolean => {
      if (!attempt({ ...current, ...part })) return false;
      current = { ...current, ...part };
      return true;
    };
    if (current.for !== undefined) change({ for: '0us' });
    while (current.for !== undefined && parseDurationUs(current.for) >= 2_000)
      if (!change({ for: writeDuration(parseDurationUs(current.for) >> 2) })) break;
    for (const key of ['at', 'for', 'after'] as const) {
      const text = current[key];
      if (text !== undefined) listRoundedTimes(text).some((rounded) => change({ [key]: rounded }));
    }
    for (const [copy, text] of (fault.arrives ?? []).entries())
      // An earlier time could precede the sending.
      listRoundedTimes(text).some(
        (rounded) =>
          parseDurationUs(rounded) > parseDurationUs(text) &&
          change({ arrives: current.arrives!.with(copy, rounded) }),
      );
  });
  const { script } = faultsRounded;
  if (script === undefined) return faultsRounded;
  let current = faultsRounded;
  for (const index of script.keys()) {
    const { at } = script[index]!;
    if (at === undefined) continue;
    listRoundedTimes(at).some((rounded) => {
      const steps = (current.script ?? []).map((step, position) =>
        position === index ? { ...step, at: rounded } : step,
      );
      const simpler = { ...current, script: steps };
      if (!trials.fails(simpler)) return false;
      current = simpler;
      return true;
    });
  }
  return current;
};

/**
 * Returns the time rounded down and up to each multiple, stopping at the first multiple that it
 * already fits.
 */
function listRoundedTimes(text: string): string[] {
  const us = parseDurationUs(text);
  const texts: string[] = [];
  for (const gridUs of GRIDS_US) {
    if (us % gridUs === 0) break;
    const below = Math.floor(us / gridUs) * gridUs;
    texts.push(writeDuration(below), writeDuration(below + gridUs));
  }
  return texts;
}

type Attempt = (changed: FaultEntry) => boolean;

/**
 * Lets `simplify` try changes to each fault in turn, and keeps those with which the run still
 * fails.
 */
export function simplifyFaults(
  document: ScenarioDocument,
  trials: Trials,
  simplify: (fault: FaultEntry, attempt: Attempt) => void,
): ScenarioDocument {
  let current = document;
  for (const { id } of document.faults ?? []) {
    const fault = current.faults!.find((one) => one.id === id)!;
    simplify(fault, (changed) => {
      const simpler = withFaults(
        current,
        current.faults!.map((one) => (one.id === id ? changed : one)),
      );
      if (!trials.fails(simpler)) return false;
      current = simpler;
      return true;
    });
  }
  return current;
}
