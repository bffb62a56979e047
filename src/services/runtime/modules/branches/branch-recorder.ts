import type { NodeHost, Simulation, ContextKey } from '../../../../sim/index.ts';
import {
  getOrCreate,
  type Replacements,
  type BranchSite,
  type RunBranches,
} from '../../../../util/index.ts';
import { serviceGlobal } from '../../isolation/service-global.ts';
import { removeProbes } from './probe-text.ts';

const RECORDER: ContextKey<BranchRecorder> = Symbol('branches');
/** A service may replace the global. These counters stop at 255, and never wrap to 0. */
const Counters = Uint8ClampedArray;

/** Counts the branches in the files that some nodes of one simulation have loaded. */
export class BranchRecorder {
  readonly #files = new Map<readonly BranchSite[], Uint8ClampedArray>();
  readonly #nodes: readonly string[];

  /** Starts to record the branches of these nodes. Call it before the first event. */
  static attach(simulation: Simulation, nodes: readonly string[]): RunBranches {
    const recorder = new BranchRecorder(nodes);
    simulation.context.set(RECORDER, recorder);
    return recorder.#files;
  }

  /**
   * Returns the source of a node's counters, or null if the run records nothing. The other nodes get
   * probes too, because stack frames are mapped by file name, so a run needs one version of a file.
   */
  static find({ simulation, name }: NodeHost): GetCounters | null {
    const recorder = simulation.context.get(RECORDER);
    if (recorder === undefined) return null;
    const files = recorder.#nodes.includes(name) ? recorder.#files : new Map<never, never>();
    return (branches) => getOrCreate(files, branches, () => new Counters(branches.length));
  }

  private constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }
}

export type GetCounters = (branches: readonly BranchSite[]) => Uint8ClampedArray;

const originalToString = Reflect.get(serviceGlobal.Function.prototype, 'toString');
const toStringWithoutProbes: () => string = new Proxy(originalToString, {
  apply: (_, target: unknown): string =>
    removeProbes(
      Reflect.apply(
        originalToString,
        target === toStringWithoutProbes ? originalToString : target,
        [],
      ),
    ),
});

/**
 * A service may send the text of a function, or evaluate it where no probe is defined. Runs without
 * probes need this too, because a package that they load may keep the method for later runs.
 */
export function hideProbes(replacements: Replacements): void {
  replacements.setValue(serviceGlobal.Function.prototype, 'toString', toStringWithoutProbes);
}
