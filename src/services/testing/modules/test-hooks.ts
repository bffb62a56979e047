import type { AnyTest } from '../declared-test.ts';
import type { Block, CollectedTest, Hook } from '../test-collection.ts';
import { recordUnsupported } from './unsupported-features.ts';

export function hasHooks({ path }: Block): boolean {
  return path.some(
    (block) => block.beforeAll.length + block.beforeEach.length + block.afterEach.length > 0,
  );
}

/**
 * Runs the hooks that precede a test. Any run can be a worker's last, so the returned test runs
 * `afterEach` after each one, and then `beforeEach` for the next. `afterAll` cannot be repeated.
 */
export async function applyHooks(
  { test, block: { path } }: CollectedTest,
  earlier: readonly CollectedTest[],
): Promise<AnyTest> {
  if (path.some(({ afterAll }) => afterAll.length > 0))
    recordUnsupported('afterAll (or `after`), because no worker sees all runs');
  const entered = new Set<Block>();
  // In a runner, a test sees the effects of the hooks of earlier tests. An `afterEach` is
  // assumed to undo its `beforeEach`, because it cannot run without the body.
  for (const { block } of earlier) {
    await enterBlocks(block.path, entered);
    if (block.path.every((outer) => outer.afterEach.length === 0))
      await runHooks(await runHooks(block.path.flatMap((outer) => outer.beforeEach)));
  }
  await enterBlocks(path, entered);
  const beforeEach = path.flatMap((block) => block.beforeEach);
  const afterEach = path.toReversed().flatMap((block) => block.afterEach);
  let cleanups = await runHooks(beforeEach);
  if (afterEach.length + cleanups.length === 0) return test;
  const { body } = test;
  if (body === undefined) {
    recordUnsupported(`afterEach or a cleanup function for "${test.name}", which has no body`);
    return test;
  }
  return {
    ...test,
    body: async (sim) => {
      await body(sim);
      try {
        await runHooks([...afterEach, ...cleanups]);
      } finally {
        cleanups = await runHooks(beforeEach);
      }
    },
  };
}

async function enterBlocks(path: readonly Block[], entered: Set<Block>): Promise<void> {
  for (const block of path) {
    if (entered.has(block)) continue;
    entered.add(block);
    if ((await runHooks(block.beforeAll)).length > 0)
      recordUnsupported('a cleanup function that beforeAll returns');
  }
}

/** Returns the cleanup functions of the hooks, last first. */
async function runHooks(hooks: readonly Hook[]): Promise<Hook[]> {
  const cleanups: Hook[] = [];
  for (const hook of hooks) {
    const result = await hook();
    if (typeof result === 'function') cleanups.unshift(result as Hook);
  }
  return cleanups;
}
