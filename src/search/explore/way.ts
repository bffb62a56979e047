import { isShipped } from '../../scenario/registry.ts';
import type { Action } from './action.ts';
import type { Exploration } from './exploration.ts';
import { ExploredCluster, type SavedCluster, type StepEffect } from './explored-cluster.ts';

/** After so many stories it is looked whether there mostly was a way back. */
const TRIED = 64;
/** So many of them may have needed another cluster: that takes as long as to go back several times. */
const FEW = 10;

/**
 * Leads one cluster from story to story. Stories that an exploration looks at one after another mostly begin alike: the cluster goes
 * back to the state in which they part, and on from there. Where it cannot go back, another one takes the whole story.
 */
export class Way {
  /** Steps that were executed again. */
  replayed = 0;
  readonly #exploration: Exploration;
  #cluster: ExploredCluster;
  /** The story so far. */
  #path: Action[] = [];
  /** The states on the way, by the steps before them; null: there is no way back there. */
  #saved: (SavedCluster | null)[] = [];
  #goesBack: boolean;
  #stories = 0;
  /** How many of the latest stories needed another cluster. */
  #clusters = 0;

  constructor(exploration: Exploration) {
    this.#exploration = exploration;
    // A user-defined protocol is not instrumented, and may keep its state in closures.
    this.#goesBack = isShipped(exploration.scenario.protocol);
    this.#cluster = new ExploredCluster(exploration, [], this.#goesBack);
  }

  /** The cluster at the end of this story, until another is asked for. `onStep` hears of steps on the way that are executed one by one. */
  after(
    path: readonly Action[],
    onStep?: (steps: number, effect: StepEffect) => void,
  ): ExploredCluster {
    this.#lookBack();
    const parting = this.#partingFrom(path);
    if (parting < this.#path.length) this.#goBack(path, parting);
    const first = this.#path.length;
    for (let length = first; length < path.length; length += 1) {
      if (this.#goesBack) this.#save();
      this.#path.push(path[length]!);
      this.#cluster.apply(path[length]!);
      onStep?.(length + 1, this.#cluster.effects.at(-1)!);
    }
    // The last one is what was asked for.
    this.replayed += Math.max(0, path.length - first - 1);
    return this.#cluster;
  }

  /** Leaves the host its time and chance until the next story. */
  rest(): void {
    this.#cluster.rest();
  }

  /** Stops taking snapshots if most of them expire, as they do while generators are suspended. */
  #lookBack(): void {
    this.#stories += 1;
    if (this.#stories % TRIED !== 0) return;
    if (this.#clusters > FEW) this.#goesBack = false;
    this.#clusters = 0;
  }

  /** How many steps the story has in common with the one before. */
  #partingFrom(path: readonly Action[]): number {
    let common = 0;
    while (common < this.#path.length && this.#path[common] === path[common]) common += 1;
    return common;
  }

  #goBack(path: readonly Action[], parting: number): void {
    for (let length = parting; length >= 0; length -= 1) {
      const saved = this.#saved[length] ?? null;
      if (saved === null || !this.#cluster.restore(saved, length)) continue;
      while (this.#path.length > length) this.#path.pop();
      while (this.#saved.length > length + 1) this.#saved.pop();
      return;
    }
    this.#cluster.rest();
    this.#clusters += 1;
    // In one go where nothing can be saved on the way: to begin a run takes as long as many steps.
    this.#path = this.#goesBack ? [] : [...path];
    this.#saved = [];
    this.#cluster = new ExploredCluster(this.#exploration, this.#path, this.#goesBack);
    this.replayed += Math.max(0, this.#path.length - 1);
  }

  #save(): void {
    const { length } = this.#path;
    this.#saved[length] ??= this.#cluster.save();
    if (this.#saved[length] === null) this.#goesBack = false;
  }
}
