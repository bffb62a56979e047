import type { NodeHost, Simulation, ContextKey } from '../../../../sim/index.ts';
import type { Replacements } from '../../../../util/index.ts';
import { serviceGlobal } from '../../isolation/service-global.ts';
import { removeProbes, type ErrorHandler } from './probes.ts';

const COVERAGE: ContextKey<HandlerCoverage> = Symbol('coverage');
/** Null until a simulation of this thread records its handlers. */
let toStringWithoutProbes: (() => string) | null = null;

/** The error handlers in the files that some nodes of one simulation have loaded. */
export class HandlerCoverage {
  /** Whether each handler ran. */
  readonly handlers: Map<ErrorHandler, boolean> = new Map();
  readonly #nodes: readonly string[];

  /** Starts to record the handlers of these nodes. Call it before the first event. */
  static attach(simulation: Simulation, nodes: readonly string[]): HandlerCoverage {
    toStringWithoutProbes ??= createToString();
    const coverage = new HandlerCoverage(nodes);
    simulation.context.set(COVERAGE, coverage);
    return coverage;
  }

  /** Returns null if the handlers of this node are not recorded. */
  static find({ simulation, name }: NodeHost): HandlerCoverage | null {
    const coverage = simulation.context.get(COVERAGE);
    return coverage !== undefined && coverage.#nodes.includes(name) ? coverage : null;
  }

  private constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }

  /** Adds the handlers of a file, and returns the function that its probes call. */
  addFile(handlers: readonly ErrorHandler[]): (index: number) => void {
    for (const handler of handlers) this.handlers.set(handler, this.handlers.get(handler) ?? false);
    return (index) => {
      this.handlers.set(handlers[index]!, true);
    };
  }
}

/** A service may send the text of a function, or evaluate it where no probe is defined. */
export function hideProbes(replacements: Replacements): void {
  if (toStringWithoutProbes !== null)
    replacements.setValue(serviceGlobal.Function.prototype, 'toString', toStringWithoutProbes);
}

function createToString(): () => string {
  const original = Reflect.get(serviceGlobal.Function.prototype, 'toString');
  const proxy = new Proxy(original, {
    apply: (_, target: unknown): string =>
      removeProbes(Reflect.apply(original, target === proxy ? original : target, [])),
  });
  return proxy;
}
