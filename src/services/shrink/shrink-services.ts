// Overview: Shrinks a failure of services, where one run can take seconds. Only the faults and the
// number of clients change: a shorter run or a missing replica could break the user's checks for
// another reason. `recorded-faults.ts` knows what each fault did in the original run, and
// `minimize-faults.ts` uses that to find the required ones in few runs.

import { isDeepStrictEqual } from 'node:util';

import {
  expandNames,
  EXPECTATIONS_MET,
  parseDurationUs,
  writeDuration,
  type FaultEntry,
} from '../../scenario/index.ts';
import type { ScenarioDocument } from '../../search/documents/document.ts';
import { omit } from '../../util/index.ts';
import { toSavedForm, withoutUnmetExpectations } from '../../search/shrink/final-trial.ts';
import { toNeed, type FaultNecessity } from '../../search/shrink/necessity.ts';
import { withoutNode } from '../../search/shrink/remove-node.ts';
import type { Trial, Trials } from '../../search/shrink/trials.ts';
import { minimizeFaults } from './minimize-faults.ts';
import { RecordedFaults } from './recorded-faults.ts';
import type { Shrunk } from '../../search/shrink/shrinker.ts';

/** Switches the cache of packages for the runs that follow. */
interface PackageReuse {
  reusesPackages: boolean;
}

/** The numbers of clients to try. A race needs two. */
const CLIENT_COUNTS: readonly number[] = [1, 2];
const TIME_GRID_US = 10_000;

/** `whole` is the original scenario with all its faults listed. */
export function shrinkServices(
  whole: ScenarioDocument,
  trials: Trials,
  runs: PackageReuse,
): Shrunk {
  const original = trials.best;
  // `require` describes the run with all its faults.
  const base = original.failure?.property === EXPECTATIONS_MET ? whole : omit(whole, 'require');
  const shrinker = new ServiceShrinker(base, trials, runs);
  const shrunk = shrinker.shrink(true);
  if (shrunk !== null) return shrunk;
  trials.restart(original);
  return shrinker.shrink(false) ?? { last: original, minimal: false, required: [] };
}

class ServiceShrinker {
  readonly #base: ScenarioDocument;
  readonly #trials: Trials;
  readonly #runs: PackageReuse;
  readonly #original: Trial;
  readonly #recorded: RecordedFaults;

  constructor(base: ScenarioDocument, trials: Trials, runs: PackageReuse) {
    this.#base = base;
    this.#trials = trials;
    this.#runs = runs;
    this.#original = trials.best;
    this.#recorded = new RecordedFaults(base.faults ?? [], trials.best);
  }

  /** Returns null if the result does not fail with fresh processes. */
  shrink(mayReusePackages: boolean): Shrunk | null {
    const trials = this.#trials;
    const fewestFaults = this.#removeFaults(mayReusePackages);
    if (fewestFaults === null) return { last: this.#original, minimal: false, required: [] };
    const { document, required } = this.#removeUnneeded(
      this.#roundTimes(this.#removeClients(fewestFaults)),
    );
    const isVerified =
      !this.#runs.reusesPackages && isDeepStrictEqual(trials.best.document, document);
    this.#runs.reusesPackages = false;
    const last = isVerified ? trials.best : trials.verify(document);
    if (last?.failure == null) return null;
    trials.beginExplaining();
    const minimal = required !== null;
    return { last: withoutUnmetExpectations(last, trials), minimal, required: required ?? [] };
  }

  /** Returns null if the failure does not even recur with all faults. */
  #removeFaults(mayReusePackages: boolean): ScenarioDocument | null {
    const trials = this.#trials;
    const recorded = this.#recorded;
    const build = (faults: readonly FaultEntry[]): ScenarioDocument =>
      this.#withFaults(this.#base, faults);
    const fails = (faults: readonly FaultEntry[]): boolean => trials.fails(build(faults));
    if (fails([])) return trials.best.document;
    // A package may carry state into the next run, so the original run is repeated as a test.
    this.#runs.reusesPackages = mayReusePackages;
    const isExact = fails(recorded.all) && trials.best.result.hash === this.#original.result.hash;
    if (!isExact && mayReusePackages) {
      this.#runs.reusesPackages = false;
      trials.restart(this.#original);
    }
    const start = [recorded.listSuspects(), recorded.listStarted()].find(fails);
    if (start !== undefined) return build(minimizeFaults(start, recorded, fails));
    return fails(recorded.all) ? build(recorded.all) : null;
  }

  #removeClients(document: ScenarioDocument): ScenarioDocument {
    const trials = this.#trials;
    const names = expandNames(document.topology.clients, 'c');
    const fixed = trials.runSubject.requiredNodes ?? [];
    for (const count of CLIENT_COUNTS) {
      const removed = names.slice(count).filter((name) => !fixed.includes(name));
      if (removed.length === 0) break;
      const fewer = removed.reduce(withoutNode, document);
      // If it needs no fault now, a check fails only because the clients' work is missing.
      const isBroken = (): boolean =>
        document.faults !== undefined &&
        (trials.check(this.#withFaults(fewer, [])) ?? 'fails') === 'fails';
      if (trials.fails(fewer) && !isBroken()) return fewer;
    }
    return document;
  }

  /** Rounds all times at once, which costs one run. */
  #roundTimes(document: ScenarioDocument): ScenarioDocument {
    const faults = (document.faults ?? []).map((fault): FaultEntry => {
      const times = (['at', 'for'] as const).flatMap((key) => {
        const us = parseDurationUs(fault[key] ?? '0us');
        if (us < TIME_GRID_US || us % 1_000 === 0) return [];
        return [[key, writeDuration(Math.round(us / TIME_GRID_US) * TIME_GRID_US)] as const];
      });
      return { ...fault, ...Object.fromEntries(times) };
    });
    const rounded = this.#withFaults(document, faults);
    return this.#trials.fails(rounded) ? rounded : document;
  }

  /** Leaves out each fault in turn. `required` is null if the budget ran out first. */
  #removeUnneeded(document: ScenarioDocument): {
    readonly document: ScenarioDocument;
    readonly required: readonly FaultNecessity[] | null;
  } {
    const { faults = [] } = document;
    const required: FaultNecessity[] = [];
    for (const { id } of faults) {
      const others = faults.filter((other) => other.id !== id);
      const without = this.#withFaults(document, others);
      const verdict = this.#trials.check(without);
      if (verdict === null) return { document, required: null };
      if (verdict === 'fails') return this.#removeUnneeded(without);
      const samples = { failWith: 0, failWithout: 0, seedsTried: 0, slack: [] };
      required.push({ id, ...toNeed(verdict), ...samples });
    }
    return { document, required };
  }

  #withFaults(document: ScenarioDocument, faults: readonly FaultEntry[]): ScenarioDocument {
    const rest = omit(document, 'faults', 'seed');
    return toSavedForm({ ...rest, faults: this.#recorded.detach(faults) }, this.#trials.seed);
  }
}
