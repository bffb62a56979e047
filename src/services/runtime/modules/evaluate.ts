import { fileURLToPath } from 'node:url';

import type { OnEvaluated, PackageLoads } from './loader-interfaces.ts';
import type { ModuleRecord } from './module-record.ts';
import { SourceRecord } from './source-record.ts';

/**
 * Evaluates modules in the order that ECMA-262 specifies (Evaluate of Cyclic Module Records). A
 * module runs after its imports, and waits for those that use top-level await.
 */
export class Evaluator {
  readonly #packages: PackageLoads | undefined;
  readonly #onEvaluated: OnEvaluated | undefined;
  #asyncCount = 0;

  constructor(packages: PackageLoads | undefined, onEvaluated: OnEvaluated | undefined) {
    this.#packages = packages;
    this.#onEvaluated = onEvaluated;
  }

  /**
   * Evaluates a linked module and rethrows its error. Returns a promise if evaluation is
   * asynchronous, and null otherwise.
   */
  evaluate(record: ModuleRecord): Promise<void> | null {
    if (!(record instanceof SourceRecord)) {
      this.#visit(record, [], 0);
      return null;
    }
    const root = record.status === 'new' ? record : record.cycleRoot;
    if (root.completion !== null) return root.completion.promise;
    const stack: SourceRecord[] = [];
    try {
      this.#visit(root, stack, 0);
    } catch (value) {
      for (const each of stack) {
        each.status = 'evaluated';
        each.error = { value };
      }
      throw value;
    }
    if (root.status !== 'evaluating-async') return null;
    root.completion = Promise.withResolvers();
    return root.completion.promise;
  }

  /** Reports the outermost file of each package, whose side effects a reused process replays. */
  #visit(record: ModuleRecord, stack: SourceRecord[], index: number): number {
    const packages = this.#packages;
    if (packages?.isLoading !== false || !record.url.startsWith('file:'))
      return this.#run(record, stack, index);
    const path = fileURLToPath(record.url);
    packages.request(path);
    const isNew = record instanceof SourceRecord && record.status === 'new';
    if (!isNew || !packages.has(path)) return this.#run(record, stack, index);
    let next = index;
    packages.load(path, () => {
      next = this.#run(record, stack, index);
    });
    return next;
  }

  #run(record: ModuleRecord, stack: SourceRecord[], index: number): number {
    if (!(record instanceof SourceRecord)) {
      record.run();
      return index;
    }
    if (record.status !== 'new') {
      if (record.error !== null) throw record.error.value;
      return index;
    }
    record.status = 'evaluating';
    record.dfsIndex = record.dfsAncestorIndex = index;
    stack.push(record);
    let next = index + 1;
    for (const requested of record.requested) {
      next = this.#visit(requested, stack, next);
      if (requested instanceof SourceRecord) waitFor(record, requested);
    }
    if (record.pendingAsyncDependencies > 0 || record.syntax.hasTopLevelAwait) {
      record.asyncOrder = this.#asyncCount++;
      if (record.pendingAsyncDependencies === 0) this.#runAsync(record);
    } else this.#runSync(record);
    if (record.dfsAncestorIndex === record.dfsIndex) closeCycle(record, stack);
    return next;
  }

  #runSync(record: SourceRecord): void {
    void record.body!.next();
    this.#report(record);
  }

  #report({ url, namespace }: SourceRecord): void {
    this.#onEvaluated?.(url.startsWith('file:') ? fileURLToPath(url) : url, namespace);
  }

  #runAsync(record: SourceRecord): void {
    (record.body!.next() as Promise<unknown>).then(
      () => {
        this.#report(record);
        this.#fulfilled(record);
      },
      (error: unknown) => {
        reject(record, error);
      },
    );
  }

  #fulfilled(record: SourceRecord): void {
    if (record.status === 'evaluated') return;
    finish(record);
    const ready: SourceRecord[] = [];
    gatherReady(record, ready);
    for (const parent of ready.sort((a, b) => a.asyncOrder! - b.asyncOrder!)) {
      if (parent.status === 'evaluated') continue;
      if (parent.syntax.hasTopLevelAwait) this.#runAsync(parent);
      else {
        try {
          this.#runSync(parent);
        } catch (error) {
          reject(parent, error);
          continue;
        }
        finish(parent);
      }
    }
  }
}

function waitFor(record: SourceRecord, requested: SourceRecord): void {
  let other = requested;
  if (other.status === 'evaluating')
    record.dfsAncestorIndex = Math.min(record.dfsAncestorIndex, other.dfsAncestorIndex);
  else {
    other = other.cycleRoot;
    if (other.error !== null) throw other.error.value;
  }
  if (other.asyncOrder === null) return;
  record.pendingAsyncDependencies += 1;
  other.asyncParents.push(record);
}

function closeCycle(root: SourceRecord, stack: SourceRecord[]): void {
  for (let member: SourceRecord | undefined; member !== root;) {
    member = stack.pop()!;
    member.status = member.asyncOrder === null ? 'evaluated' : 'evaluating-async';
    member.cycleRoot = root;
  }
}

function gatherReady(record: SourceRecord, ready: SourceRecord[]): void {
  for (const parent of record.asyncParents) {
    if (ready.includes(parent) || parent.cycleRoot.error !== null) continue;
    parent.pendingAsyncDependencies -= 1;
    if (parent.pendingAsyncDependencies > 0) continue;
    ready.push(parent);
    if (!parent.syntax.hasTopLevelAwait) gatherReady(parent, ready);
  }
}

function finish(record: SourceRecord): void {
  record.asyncOrder = null;
  record.status = 'evaluated';
  record.completion?.resolve();
}

function reject(record: SourceRecord, value: unknown): void {
  if (record.status === 'evaluated') return;
  record.asyncOrder = null;
  record.status = 'evaluated';
  record.error = { value };
  for (const parent of record.asyncParents) reject(parent, value);
  record.completion?.reject(value);
}
