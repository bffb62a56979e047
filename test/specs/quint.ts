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

/** An expression and its replacement. If it occurs twice, quote it in its context: `f(«x»)`. */
export type Weakening = readonly [rule: string, replacement: string];

export class Specification {
  readonly #parsed;
  readonly #definitions = new Map();
  readonly #ids = load('idGenerator').newIdGenerator();

  /** Parsing is slow, so each weakening is put behind a switch: see {@link weaken}. */
  constructor(file: string, weakenings: readonly Weakening[] = []) {
    let text = readFileSync(new URL(file, import.meta.url), 'utf8');
    for (const [index, [place, replacement]] of weakenings.entries()) {
      const [before, rule, after] = place.includes('«') ? place.split(/[«»]/) : ['', place, ''];
      const parts = text.split(before + rule + after);
      if (parts.length !== 2) throw new Error(`${file} must contain "${place}" exactly once`);
      text = parts.join(`${before}(if (WEAKENED == ${index}) ${replacement} else ${rule})${after}`);
    }
    text = text.replace(/}\s*$/, `pure val WEAKENED = ${weakenings.length} }`);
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

  /** Selects the weakening that applies from the next {@link start}. */
  weaken(index: number): this {
    this.#definitions.get('WEAKENED').expr.value = BigInt(index);
    return this;
  }

  /** Returns the index of the first step that is disabled or false, or -1 if there is none. */
  findRejected(trace: readonly Step[]): number {
    const perform = this.start();
    return trace.findIndex((step) => !perform(step));
  }

  /** Returns a function that takes an action or evaluates a predicate, in a state of its own. */
  start(): (step: Step) => boolean {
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
