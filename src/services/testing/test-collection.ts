import { AsyncLocalStorage } from 'node:async_hooks';

import type { Omission } from '../../search/index.ts';
import { TestNames, type AnyTest } from './declared-test.ts';

export type Hook = () => unknown;
export type Mode = 'run' | 'skip' | 'only';

/** A `describe` block, or the file itself. */
export class Block {
  /** The blocks from the file down to this one. */
  readonly path: readonly Block[];
  readonly mode: Mode;
  readonly beforeAll: Hook[] = [];
  readonly beforeEach: Hook[] = [];
  readonly afterEach: Hook[] = [];
  readonly afterAll: Hook[] = [];
  /** The simTests and inner blocks, in the order in which a runner runs them. */
  readonly children: (Block | AnyTest)[] = [];
  /** The inner blocks that are deferred or asynchronous. */
  readonly pending: (() => Promise<void>)[] = [];

  constructor(parent: Block | null, mode: Mode) {
    this.path = [...(parent?.path ?? []), this];
    this.mode = mode;
    parent?.children.push(this);
  }

  listTests(): CollectedTest[] {
    return this.children.flatMap((child) =>
      child instanceof Block ? child.listTests() : [{ test: child, block: this }],
    );
  }

  isWithin(mode: Mode): boolean {
    return this.path.some((block) => block.mode === mode);
  }

  async finish(): Promise<void> {
    for (const finishInner of this.pending) await finishInner();
  }
}

export interface CollectedTest {
  readonly test: AnyTest;
  readonly block: Block;
}

/** The blocks, hooks and tests that one evaluation of a test file declares. */
export class TestCollection {
  /** Set while a file loads. Its tests must then not be registered with a runner. */
  static active: TestCollection | null = null;
  readonly names: TestNames = new TestNames();
  readonly #otherTests: { readonly name: string; readonly block: Block }[] = [];
  readonly #root = new Block(null, 'run');
  readonly #current = new AsyncLocalStorage<Block>();
  #hasOnly = false;

  get simTests(): CollectedTest[] {
    return this.#root.listTests();
  }

  get block(): Block {
    return this.#current.getStore() ?? this.#root;
  }

  async collect<T>(load: () => Promise<T>): Promise<T> {
    TestCollection.active = this;
    try {
      const loaded = await load();
      await this.#root.finish();
      return loaded;
    } finally {
      TestCollection.active = null;
      this.#current.disable();
    }
  }

  /** A deferred body runs after the body of the enclosing block has ended. */
  addBlock(mode: Mode, body: () => unknown, isDeferred: boolean): void {
    const block = this.#createBlock(mode);
    const start = (): Promise<unknown> => Promise.resolve(this.#current.run(block, body));
    const started = isDeferred ? null : start();
    // The rejection is reported when the block is awaited.
    started?.catch(() => undefined);
    this.block.pending.push(async () => {
      await (started ?? start());
      await block.finish();
    });
  }

  addSimTest(test: AnyTest): void {
    this.block.children.push(test);
  }

  addOtherTest(name: string, mode: Mode): void {
    this.#otherTests.push({ name, block: this.#createBlock(mode) });
  }

  listSelected(): CollectedTest[] {
    return this.simTests.filter(({ block }) => this.#findSkipReason(block) === null);
  }

  listOmitted(): Omission[] {
    const skipped = this.simTests
      .filter(({ block }) => this.#findSkipReason(block) !== null)
      .map(({ test, block }) => ({ name: test.name, block }));
    return [...skipped, ...this.#otherTests].map(({ name, block }) => {
      const reason = this.#findSkipReason(block);
      return {
        kind: 'test',
        name,
        reason: `the test "${name}" did not run: ${reason ?? 'it is not a simTest. Use the test runner for it, and select a simTest with <file>:<name>'}`,
        isIntended: reason !== null,
      };
    });
  }

  #createBlock(mode: Mode): Block {
    this.#hasOnly ||= mode === 'only';
    return new Block(this.block, mode);
  }

  #findSkipReason(block: Block): string | null {
    if (block.isWithin('skip')) return 'the file skips it';
    return this.#hasOnly && !block.isWithin('only') ? '`only` selects other tests' : null;
  }
}
