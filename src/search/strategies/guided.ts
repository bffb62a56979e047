import { isDeepStrictEqual } from 'node:util';

import {
  parseDurationUs,
  writeDuration,
  type FaultEntry,
  type RunResult,
} from '../../scenario/index.ts';
import { RandomStream } from '../../sim/index.ts';
import { getRunSubject, type ScenarioDocument, type Subject } from '../documents/document.ts';
import { withEffectiveFaults } from '../documents/explicit.ts';
import type { AbstractStates } from './abstract-states.ts';
import { withPortableRequire } from './portable-require.ts';
import { omit } from '../../util/index.ts';

/** A run to try. */
export interface Candidate {
  readonly document: ScenarioDocument;
  readonly seed: string;
}

interface Entry extends Candidate {
  /**
   * The number of new abstract states that its run covered. Entries are chosen in proportion to it.
   */
  readonly novelty: number;
}

/** The probability of generating a fresh run instead of mutating one from the pool. */
const FRESH_PPM = 350_000;
const POOL_SIZE = 64;
/** The weight of a new near miss, relative to a new abstract state. */
const NEAR_MISS_NOVELTY = 8;

/** The coverage of one run. */
export type RunCoverage = Pick<AbstractStates, 'seen' | 'nearMisses'>;

/**
 * Coverage-guided fuzzing of fault schedules. A run that reaches a new abstract state or near miss
 * joins the pool with its faults made explicit. Later runs mutate it: they move, stretch, repeat or
 * remove a fault, copy one from another run, or change the seed. The
 * search is sequential, because each choice depends on the earlier runs.
 */
export class GuidedSearch {
  readonly #subject: Subject;
  readonly #generate: (seed: string) => ScenarioDocument;
  readonly #name: string;
  readonly #stream: RandomStream;
  readonly #states = new Set<number>();
  readonly #nearMisses = new Set<number>();
  #pool: Entry[] = [];
  #runs = 0;

  /** `generate` returns the document for a fresh run. */
  constructor(subject: Subject, seed: string, generate: (seed: string) => ScenarioDocument) {
    this.#subject = subject;
    this.#generate = generate;
    this.#name = seed;
    this.#stream = new RandomStream(seed, 'campaign/guided/choices');
  }

  /** The number of abstract states covered so far. */
  get coverage(): number {
    return this.#states.size;
  }

  /**
   * If `fixedSeed` is given, the run uses it. Otherwise a mutated run may keep its parent's seed.
   */
  next(fixedSeed: string | null = null): Candidate {
    this.#runs += 1;
    const seed = fixedSeed ?? `${this.#name}-${this.#runs}`;
    if (this.#pool.length === 0 || this.#stream.chance(FRESH_PPM))
      return { document: this.#withAimedFaults(this.#generate(seed)), seed };
    const parent = this.#choose();
    const document = this.#mutate(parent.document);
    const keepsSeed = this.#stream.chance(500_000) && fixedSeed === null;
    return { document, seed: keepsSeed ? parent.seed : seed };
  }

  /** Records the coverage of a candidate's run. */
  recordCoverage(
    { document, seed }: Candidate,
    result: RunResult,
    { seen, nearMisses }: RunCoverage,
  ): void {
    const novelty =
      addNew(this.#states, seen) + NEAR_MISS_NOVELTY * addNew(this.#nearMisses, nearMisses);
    if (novelty === 0) return;
    this.#pool.push({ document: withEffectiveFaults(document, result), seed, novelty });
    if (this.#pool.length > POOL_SIZE)
      this.#pool = this.#pool.sort((a, b) => b.novelty - a.novelty).slice(0, POOL_SIZE >> 1);
  }

  /** Mutations only rearrange faults, so those at protocol events come from the fresh runs. */
  #withAimedFaults(document: ScenarioDocument): ScenarioDocument {
    const { nemesis } = document;
    if (typeof nemesis !== 'string' || getRunSubject(this.#subject).planner !== undefined)
      return document;
    return { ...document, nemesis: { profile: nemesis, aimed: '50%' } };
  }

  #choose(): Entry {
    const total = this.#pool.reduce((sum, { novelty }) => sum + novelty, 0);
    let left = this.#stream.below(total);
    return this.#pool.find(({ novelty }) => (left -= novelty) < 0)!;
  }

  #mutate(document: ScenarioDocument): ScenarioDocument {
    let faults = document.faults ?? [];
    for (let change = this.#stream.between(1, 3); change > 0; change -= 1)
      faults = this.#change(faults, document);
    return { ...withPortableRequire(document), faults: renumberFaults(faults) };
  }

  #change(faults: readonly FaultEntry[], { topology, duration }: ScenarioDocument): FaultEntry[] {
    const stream = this.#stream;
    const durationUs = parseDurationUs(duration);
    const donor = stream.pick(this.#pool).document;
    // A fault may depend on the names or the number of servers, so the topologies must match.
    const donors = isDeepStrictEqual(donor.topology, topology) ? (donor.faults ?? []) : [];
    const at = faults.length === 0 ? 0 : stream.below(faults.length);
    const fault = faults[at];
    const pickTime = (): Pick<FaultEntry, 'at'> => ({
      at: writeDuration(1_000 * stream.below(Math.max(1, Math.floor(durationUs / 1_000) - 1))),
    });
    const timeless = omit<FaultEntry, 'when' | 'after'>(
      fault ?? { id: '', kind: 'halves' },
      'when',
      'after',
    );
    const replaced = (other: FaultEntry): FaultEntry[] =>
      faults.map((one, index) => (index === at ? other : one));
    switch (fault === undefined ? 4 : stream.below(6)) {
      case 0:
        return faults.filter((_one, index) => index !== at);
      case 1:
        return replaced({ ...timeless, ...pickTime() });
      case 2:
        return [...faults, { ...timeless, ...pickTime() }];
      case 3:
        return replaced(stretchFault(fault!, stream));
      case 4:
        return donors.length === 0 ? [...faults] : [...faults, stream.pick(donors)];
      default:
        return replaced(shiftFault(fault!, stream, durationUs));
    }
  }
}

/** Adds the items to the set and returns how many were new. */
function addNew(known: Set<number>, items: ReadonlySet<number>): number {
  const before = known.size;
  for (const one of items) known.add(one);
  return known.size - before;
}

function stretchFault(fault: FaultEntry, stream: RandomStream): FaultEntry {
  const factorPercent = stream.pick([25, 50, 200, 400]);
  if (fault.for === undefined) return fault;
  const us = Math.max(1_000, Math.floor((parseDurationUs(fault.for) * factorPercent) / 100));
  return { ...fault, for: writeDuration(us) };
}

function shiftFault(fault: FaultEntry, stream: RandomStream, durationUs: number): FaultEntry {
  const byUs = stream.between(-50_000, 50_000);
  if (fault.at === undefined) return fault;
  const us = parseDurationUs(fault.at) + byUs;
  return { ...fault, at: writeDuration(Math.max(0, Math.min(durationUs - 1, us))) };
}

/**
 * Makes the IDs unique. Renaming is safe, because generated triggers never refer to another fault's
 * ID.
 */
function renumberFaults(faults: readonly FaultEntry[]): FaultEntry[] {
  return faults.map((fault, index) => ({ ...fault, id: `g${index + 1}` }));
}
