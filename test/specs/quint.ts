// Runs a Quint specification in this process. Quint's command line would parse the specification
// again for each check and cannot read a trace, so this file uses the evaluator of its TypeScript
// back end. That is not a public API, and so the version is pinned.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const load = (path: string) => require(`@informalsystems/quint/dist/src/${path}`);

/** An action or an observation of the specification, and its arguments. */
export type Step = readonly [name: string, ...args: unknown[]];

/** A value of a sum type. Arrays become lists, and other objects become records. */
export const variant = (tag: string, value?: unknown) => ({ tag, value });

/** A rule of a specification, and the text that replaces it. */
export type Weakening = readonly [rule: string, replacement: string];

export class Specification {
  readonly #parsed;
  readonly #definitions = new Map();
  readonly #ids = load('idGenerator').newIdGenerator();

  constructor(file: string, weakening?: Weakening) {
    let text = readFileSync(new URL(file, import.meta.url), 'utf8');
    if (weakening !== undefined) {
      if (text.split(weakening[0]).length !== 2)
        throw new Error(`${file} must contain "${weakening[0]}" exactly once`);
      text = text.replace(...weakening);
    }
    const path = { normalizedPath: file, toSourceName: () => file };
    this.#parsed = load('parsing/quintParserFrontend').parse(this.#ids, file, path, text);
    if (this.#parsed.errors.length > 0)
      throw new Error(this.#describe(this.#parsed.errors).join('\n'));
    for (const one of this.#parsed.modules[0].declarations) this.#definitions.set(one.name, one);
  }

  /** Returns the errors of Quint's type and effect checks. */
  typecheck(): string[] {
    const { table, modules } = this.#parsed;
    return this.#describe(load('quintAnalyzer').analyzeModules(table, modules)[0]);
  }

  /**
   * Takes `walks` random walks from `init` by `step`. Calls `visit` in each state with a function
   * that evaluates a predicate, and stops when it returns true.
   */
  simulate(
    walks: number,
    length: number,
    visit: (holds: (name: string) => boolean) => boolean,
  ): void {
    const perform = this.#start();
    for (let walk = 0; walk < walks; walk += 1) {
      perform(['init']);
      for (let count = 0; count < length; count += 1)
        if (perform(['step']) && visit((name) => perform([name]))) return;
    }
  }

  /** Returns the index of the first step that is disabled or false, or -1 if there is none. */
  findRejected(trace: readonly Step[]): number {
    const perform = this.#start();
    return trace.findIndex((step) => !perform(step));
  }

  /** Returns a function that takes an action or evaluates a predicate, in a state of its own. */
  #start(): (step: Step) => boolean {
    const { buildDef, Builder } = load('runtime/impl/builder');
    const { Context } = load('runtime/impl/Context');
    const builder = new Builder(this.#parsed.table, false);
    const context = new Context(
      load('runtime/trace').noExecutionListener,
      load('rng').newRng(1n).next,
      builder.varStorage,
    );
    const { rv } = load('runtime/impl/runtimeValue');
    const toValue = (value) => {
      if (typeof value === 'number') return rv.mkInt(value);
      if (typeof value === 'boolean') return rv.mkBool(value);
      if (Array.isArray(value)) return rv.mkList(value.map(toValue));
      if (value instanceof Set) return rv.mkSet([...value].map(toValue));
      if ('tag' in value)
        return rv.mkVariant(
          value.tag,
          value.value === undefined ? rv.mkTuple([]) : toValue(value.value),
        );
      return rv.mkRecord(Object.entries(value).map(([key, field]) => [key, toValue(field)]));
    };
    return ([name, ...args]) => {
      const definition = this.#definitions.get(name);
      let result = buildDef(builder, definition)(context);
      if (args.length > 0)
        result = result.chain((operator) => operator.toArrow()(context, args.map(toValue)));
      if (result.isLeft()) throw new Error(`${name}: ${this.#describe([result.value]).join()}`);
      const isTrue = result.value.toBool();
      if (isTrue && definition.qualifier === 'action') builder.varStorage.shiftVars();
      return isTrue;
    };
  }

  #describe(errors): string[] {
    return errors.map(({ message, reference }) => {
      const place = this.#parsed.sourceMap.get(reference);
      return place === undefined ? message : `${place.source}:${place.start.line + 1}: ${message}`;
    });
  }
}
