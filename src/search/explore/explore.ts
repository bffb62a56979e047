import type { Action } from './action.ts';
import type { ClusterState } from './cluster-state.ts';
import type { Exploration } from './exploration.ts';
import type { FoundViolation } from './explored-cluster.ts';
import { KeySet } from './key-set.ts';
import { Diverged, Trail, type Reached } from './trail.ts';

export type SearchOrder = 'breadth-first' | 'depth-first';

export interface ExploreOptions {
  readonly order: SearchOrder;
  /** Stop at the first violation; false: go on elsewhere and find all there are. */
  readonly stopAtFirst: boolean;
  /** Distinct states after which to give up; null: none. */
  readonly maxStates: number | null;
  /** Take equal states as one; false for comparison only: every order of steps is a story of its own. */
  readonly prune: boolean;
}

/** A broken property and the steps that lead there. */
export interface ExploredViolation extends FoundViolation {
  readonly path: readonly Action[];
}

/** How far an exploration has come. */
export interface Exploring {
  /** Steps taken, those that led to a known state included. */
  readonly transitions: number;
  /** Different states seen, the first included. */
  readonly states: number;
  /** Longest story looked at. */
  readonly depth: number;
  /** States still to be followed. */
  readonly frontier: number;
  /** States in which nothing more can happen within the bounds. */
  readonly ends: number;
  /** States not followed further because a story is as long, or as many messages are on their way, as the bounds allow. */
  readonly cutByDepth: number;
  readonly cutByMessages: number;
  /** The first of each property, in the order in which they were found. */
  readonly violations: readonly ExploredViolation[];
  /** Steps executed again to come back to a state. */
  readonly replayed: number;
}

/** `covered`: every state within the bounds was visited. */
export type ExploreEnd = 'covered' | 'violated' | 'states';

/** Steps between two reports of progress. */
const REPORT_EVERY = 2_048;
const REPORT_EVERY_MS = 200;
/** The host's own: a simulation that goes on refuses it. */
const hostNowMs = performance.now.bind(performance);

/**
 * Visits every state that a small cluster can reach within the bounds, and stops at one that breaks a property. Yields how
 * far it has come every few thousand steps; the caller may leave at any of these points. Breadth first finds a shortest
 * story; depth first needs less memory.
 *
 * States that follow each other are neighbours, so that one cluster goes from one to the next ({@link Trail}).
 */
export function* explore(
  exploration: Exploration,
  options: ExploreOptions,
): Generator<Exploring, ExploreEnd> {
  try {
    return yield* progressOf(new Search(exploration, options, false));
  } catch (error) {
    if (!(error instanceof Diverged)) throw error;
    // What was looked up cannot be trusted.
    return yield* progressOf(new Search(exploration, options, true));
  }
}

function* progressOf(search: Search): Generator<Exploring, ExploreEnd> {
  try {
    while (!search.isOver()) {
      search.expandNext();
      if (!search.reportDue()) continue;
      search.rest();
      yield search.progress();
    }
  } finally {
    search.rest();
  }
  yield search.progress();
  return search.end();
}

class Search {
  readonly #exploration: Exploration;
  readonly #options: ExploreOptions;
  readonly #seen = new KeySet();
  readonly #violations: ExploredViolation[] = [];
  /** Every state that was entered, by its number: the state before it, and the step from there. */
  readonly #parents: number[] = [];
  readonly #steps: Action[] = [];
  /** States to follow: their numbers, and the steps they allow. A queue, or a stack. */
  readonly #frontier: { readonly state: number; readonly enabled: readonly Action[] }[] = [];
  #head = 0;
  readonly #trail: Trail;
  #transitions = 0;
  #depth = 0;
  #ends = 0;
  #cutByDepth = 0;
  #cutByMessages = 0;
  #reportAt = REPORT_EVERY;
  #reportAtMs = hostNowMs() + REPORT_EVERY_MS;

  /** `executes`: every step, also those whose outcome is known. */
  constructor(exploration: Exploration, options: ExploreOptions, executes: boolean) {
    this.#exploration = exploration;
    this.#options = options;
    this.#trail = new Trail(exploration, executes);
    this.#enter(this.#trail.after([]), -1, 0);
  }

  isOver(): boolean {
    return this.#frontierSize() === 0 || this.#stopped() || this.#full();
  }

  end(): ExploreEnd {
    if (this.#stopped()) return 'violated';
    if (this.#frontierSize() > 0) return 'states';
    return this.#violations.length > 0 ? 'violated' : 'covered';
  }

  #stopped(): boolean {
    return this.#options.stopAtFirst && this.#violations.length > 0;
  }

  #full(): boolean {
    const { maxStates } = this.#options;
    return maxStates !== null && this.#seen.size >= maxStates;
  }

  #frontierSize(): number {
    return this.#frontier.length - this.#head;
  }

  /** After so many transitions, or so much real time: whoever waits may want to stop. */
  reportDue(): boolean {
    const nowMs = hostNowMs();
    if (this.#transitions < this.#reportAt && nowMs < this.#reportAtMs) return false;
    this.#reportAt = this.#transitions + REPORT_EVERY;
    this.#reportAtMs = nowMs + REPORT_EVERY_MS;
    return true;
  }

  /** Nothing goes on until the next step: the host has its own time again. */
  rest(): void {
    this.#trail.rest();
  }

  progress(): Exploring {
    return {
      transitions: this.#transitions,
      states: this.#seen.size,
      depth: this.#depth,
      frontier: this.#frontierSize(),
      ends: this.#ends,
      cutByDepth: this.#cutByDepth,
      cutByMessages: this.#cutByMessages,
      violations: this.#violations,
      replayed: this.#trail.replayed,
    };
  }

  /** Takes every step of the next state (breadth first), or one step of the latest (depth first). */
  expandNext(): void {
    if (this.#options.order === 'breadth-first') {
      const { state, enabled } = this.#frontier[this.#head]!;
      this.#head += 1;
      const path = this.#pathTo(state);
      for (const step of enabled) {
        if (this.#stopped()) return;
        this.#follow(state, path, step);
      }
      this.#compact();
      return;
    }
    const { state, enabled } = this.#frontier.pop()!;
    const [step, ...others] = enabled;
    if (others.length > 0) this.#frontier.push({ state, enabled: others });
    this.#follow(state, this.#pathTo(state), step!);
  }

  #compact(): void {
    if (this.#head < 4_096 || this.#head * 2 < this.#frontier.length) return;
    this.#frontier.splice(0, this.#head);
    this.#head = 0;
  }

  /** `path`: the steps to the state. */
  #follow(state: number, path: Action[], step: Action): void {
    this.#transitions += 1;
    path.push(step);
    const reached = this.#trail.after(path);
    path.pop();
    this.#enter(reached, state, step);
  }

  #pathTo(state: number): Action[] {
    const path: Action[] = [];
    for (let at = state; this.#parents[at]! >= 0; at = this.#parents[at]!)
      path.push(this.#steps[at]!);
    return path.reverse();
  }

  #enter({ state: reached, violation }: Reached, from: number, step: Action): void {
    this.#depth = Math.max(this.#depth, reached.steps);
    if (violation !== null) {
      if (this.#violations.some(({ property }) => property === violation.property)) return;
      const path = from < 0 ? [] : [...this.#pathTo(from), step];
      this.#violations.push({ ...violation, path });
      return;
    }
    const isNew = this.#seen.add(reached.key());
    if (!isNew && this.#options.prune) return;
    const enabled = this.#allowed(reached);
    if (enabled.length === 0) return;
    const state = this.#parents.push(from) - 1;
    this.#steps.push(step);
    this.#frontier.push({ state, enabled });
  }

  #allowed(reached: ClusterState): readonly Action[] {
    if (reached.crowded) {
      this.#cutByMessages += 1;
      return [];
    }
    const enabled = reached.enabled();
    if (enabled.length === 0) this.#ends += 1;
    else if (reached.steps >= this.#exploration.bounds.depth) {
      this.#cutByDepth += 1;
      return [];
    }
    return enabled;
  }
}
