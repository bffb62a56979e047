import { type Binding, ModuleRecord } from './module-record.ts';
import type { EsModuleSyntax } from './syntax/es-module.ts';

type Body = Generator<unknown, void> | AsyncGenerator<unknown, void>;
export type Bindings = Readonly<Record<string, Binding>>;
export type BodyFunction = (link: (bindings: Bindings) => void, ...views: object[]) => Body;
/** A promise for the completion of a module's evaluation, with its resolvers. */
export interface Completion {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}
export type Status = 'new' | 'evaluating' | 'evaluating-async' | 'evaluated';

/** An ES module, with its linked imports and the state that `Evaluator` keeps for it. */
export class SourceRecord extends ModuleRecord {
  readonly syntax: EsModuleSyntax;
  /** The imported modules, in the order of `syntax.requests`. */
  requested: readonly ModuleRecord[] = [];
  body: Body | null = null;
  #localBindings: Bindings = {};

  // These fields are named as in ECMA-262 (Cyclic Module Records).
  status: Status = 'new';
  error: { readonly value: unknown } | null = null;
  dfsIndex = 0;
  dfsAncestorIndex = 0;
  cycleRoot: SourceRecord = this;
  /**
   * Position in the order of asynchronous evaluation. Null if the module is synchronous or has
   * finished.
   */
  asyncOrder: number | null = null;
  pendingAsyncDependencies = 0;
  readonly asyncParents: SourceRecord[] = [];
  completion: Completion | null = null;

  constructor(url: string, syntax: EsModuleSyntax) {
    super(url);
    this.syntax = syntax;
  }

  /**
   * Creates the module's variables and hoisted functions, so that importers can link to them. No
   * statement runs yet. An asynchronous body can be resumed at once only after one more promise job.
   */
  instantiate(create: BodyFunction): void {
    const link = (bindings: Bindings): void => {
      this.#localBindings = bindings;
    };
    this.body = create(link, ...this.requested.map(({ view }) => view));
    void this.body.next();
    if (this.syntax.hasUnnamedDefault)
      Object.defineProperty(this.#localBindings['default']!(), 'name', {
        value: 'default',
        configurable: true,
      });
  }

  names(seen = new Set<ModuleRecord>()): string[] {
    if (seen.has(this)) return [];
    seen.add(this);
    const { exports, forwarded, stars } = this.syntax;
    const names = [...exports, ...forwarded.map(({ name }) => name)];
    for (const star of stars)
      names.push(...this.requested[star]!.names(seen).filter((name) => name !== 'default'));
    return names;
  }

  protected find(name: string, seen: Set<string>): Binding | 'ambiguous' | null {
    if (this.syntax.exports.includes(name)) return this.#localBindings[name]!;
    const forwarded = this.syntax.forwarded.find((each) => each.name === name);
    if (forwarded !== undefined) {
      const origin = this.requested[forwarded.request]!;
      return forwarded.imported === '*'
        ? origin.namespaceBinding
        : origin.resolve(forwarded.imported, seen);
    }
    if (name === 'default') return null;
    let found: Binding | null = null;
    for (const star of this.syntax.stars) {
      const other = this.requested[star]!.resolve(name, seen);
      if (other === 'ambiguous') return other;
      if (other === null) continue;
      if (found !== null && found !== other) return 'ambiguous';
      found = other;
    }
    return found;
  }
}
