import type { Action } from './action.ts';
import { ClusterState } from './cluster-state.ts';
import type { Exploration } from './exploration.ts';
import type { ExploredCluster, FoundViolation } from './explored-cluster.ts';
import { KnownSteps } from './known-steps.ts';
import { lookAt, type Seen } from './look.ts';
import { StateSpace } from './state-space.ts';
import { Way } from './way.ts';

/** Where a story has led. */
export interface Reached {
  readonly state: ClusterState;
  readonly violation: FoundViolation | null;
}

/** A step that was looked up has led to something else when it was executed: a duration has decided it. */
export class Diverged extends Error {}

/**
 * Leads from story to story. Steps whose outcome is known are not executed: a cluster is there for the others only. Where a protocol
 * does not say that its servers and invariants are all that decides, a cluster takes every step.
 */
export class Trail {
  readonly #space: StateSpace;
  readonly #way: Way;
  /** Null: every step is executed. */
  #known: KnownSteps | null;
  readonly #path: Action[] = [];
  /** Where each part of the path has led, beginning with none of it. */
  readonly #reached: Reached[] = [];

  /** `executes`: every step, also those whose outcome is known. */
  constructor(exploration: Exploration, executes = false) {
    this.#space = new StateSpace(exploration);
    this.#way = new Way(exploration);
    const decides = this.#space.learns && exploration.scenario.protocol.asksItself !== true;
    this.#known = decides && !executes ? new KnownSteps() : null;
    const cluster = this.#way.after([]);
    const state = ClusterState.first(this.#space, cluster.effects[0]!);
    this.#arrive(cluster, state, null);
  }

  /** Steps that were executed again. */
  get replayed(): number {
    return this.#way.replayed;
  }

  /** Leaves the host its time and chance until the next story. */
  rest(): void {
    this.#way.rest();
  }

  /** @throws Diverged */
  after(path: readonly Action[]): Reached {
    let common = 0;
    while (common < this.#path.length && this.#path[common] === path[common]) common += 1;
    // To set their lengths takes longer.
    while (this.#path.length > common) {
      this.#path.pop();
      this.#reached.pop();
    }
    while (this.#path.length < path.length)
      if (this.#known === null) this.#executeAll(path);
      else this.#take(path[this.#path.length]!, this.#known);
    const reached = this.#reached.at(-1)!;
    reached.state.seen ??= lookAt(this.#way.after(path), reached.state, this.#space, null, false);
    return reached;
  }

  #take(step: Action, known: KnownSteps): void {
    const before = this.#reached.at(-1)!.state;
    const seen = before.seen!;
    this.#path.push(step);
    const next = before.begins(step, seen.learned);
    if (next.actor < 0) {
      next.seen = seen;
      this.#reached.push({ state: next, violation: null });
      return;
    }
    const cause = next.causeIn(seen);
    const outcome = known.find(cause, next.steps);
    if (outcome !== null) {
      const { effect, actor, monitor, learned } = outcome;
      next.ends(effect);
      const nodes = seen.nodes.slice();
      nodes[next.actor] = actor;
      next.seen = { nodes, monitor, learned };
      this.#reached.push({ state: next, violation: null });
      return;
    }
    const cluster = this.#execute();
    const effect = cluster.effects.at(-1)!;
    const { violation } = this.#arrive(cluster, next.ends(effect), seen);
    if (violation !== null) return;
    const { nodes, monitor, learned } = next.seen!;
    known.add(cause, next.steps, { effect, actor: nodes[next.actor]!, monitor, learned });
  }

  /** The cluster after the path, which is one step longer than what was reached. @throws Diverged */
  #execute(): ExploredCluster {
    const path = this.#path;
    // The steps before the last one name messages by their order: each is compared before the next is taken.
    return this.#way.after(path, (steps, effect) => {
      if (steps < path.length && !this.#reached[steps]!.state.cameOf(effect)) throw new Diverged();
    });
  }

  /** Takes the rest of the path in one go. */
  #executeAll(path: readonly Action[]): void {
    const cluster = this.#way.after(path);
    for (let length = this.#path.length + 1; length < path.length; length += 1)
      this.#reached.push({ state: this.#follow(cluster, path[length - 1]!), violation: null });
    const { seen } = this.#reached.at(-1)!.state;
    this.#arrive(cluster, this.#follow(cluster, path.at(-1)!), seen);
  }

  #follow(cluster: ExploredCluster, step: Action): ClusterState {
    const before = this.#reached.at(-1)!.state;
    this.#path.push(step);
    const effect = cluster.effects[this.#path.length]!;
    return before.begins(step, effect.learned).ends(effect);
  }

  /** The cluster is in this state now. `before`: what was seen before the latest step. */
  #arrive(cluster: ExploredCluster, state: ClusterState, before: Seen | null): Reached {
    const reached = { state, violation: cluster.violation() };
    state.seen = lookAt(cluster, state, this.#space, before, this.#known !== null);
    this.#reached.push(reached);
    // What happens by itself at its own time would be missed.
    if (!cluster.isQuiet || this.#isHidden()) this.#known = null;
    return reached;
  }

  /** Something that decides steps is in no hash. */
  #isHidden(): boolean {
    const { scenario, decisive } = this.#space.exploration;
    return scenario.protocol.states === undefined && decisive.hasMetUnknown;
  }
}
