import { type Binding, ModuleRecord } from './module-record.ts';
import type { EsModuleSyntax } from './syntax/es-module.ts';

type Body = Generator<unknown, void>;
export type BodyFunction = (...views: object[]) => Body;
/** The promise of who waits for a module, with the means to settle it. */
export interface Completion {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}
export type Status = 'new' | 'evaluating' | 'evaluating-async' | 'evaluated';

/** An ES module: linked to what it imports, and run by `evaluate`, whose notes on it are kept here. */
export class SourceRecord extends ModuleRecord {
  readonly syntax: EsModuleSyntax;
  /** What it asks for, in the order of `syntax.requests`. */
  requested: readonly ModuleRecord[] = [];
  body: Body | null = null;
  #own: Readonly<Record<string, Binding>> = {};

  // The names of the language's own specification (Cyclic Module Records).
  status: Status = 'new';
  error: { readonly value: unknown } | null = null;
  dfsIndex = 0;
  dfsAncestorIndex = 0;
  cycleRoot: SourceRecord = this;
  /** Its place among modules that wait; null: it never waited, or is done. */
  asyncOrder: number | null = null;
  pendingAsyncDependencies = 0;
  readonly asyncParents: SourceRecord[] = [];
  completion: Completion | null = null;

  constructor(url: string, syntax: EsModuleSyntax) {
    super(url);
    this.syntax = syntax;
  }

  /** Makes its variables and functions, so that others can be linked to them; nothing of it runs yet. */
  instantiate(create: BodyFunction): void {
    this.body = create(...this.requested.map(({ view }) => view));
    this.#own = this.body.next().value as Readonly<Record<string, Binding>>;
    if (this.syntax.hasUnnamedDefault)
      Object.defineProperty(this.#own['default']!(), 'name', {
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
    if (this.syntax.exports.includes(name)) return this.#own[name]!;
    const forwarded = this.syntax.forwarded.find((each) => each.name === name);
    if (forwarded !== undefined) {
      const origin = this.requested[forwarded.request]!;
      return forwarded.imported === '*' ? origin.whole : origin.resolve(forwarded.imported, seen);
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
