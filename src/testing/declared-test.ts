import type { ParsedSpec } from '../scenario/spec/program-spec.ts';
import type { NodesOfServices } from '../scenario/spec/services.ts';
import type { SimTestOptions } from './sim-test.ts';
import type { SimWorld } from './sim-world.ts';

/** What a `simTest` was declared with. */
export interface DeclaredTest extends Pick<ParsedSpec, 'spec' | 'numeric'> {
  readonly name: string;
  readonly options: Omit<SimTestOptions, keyof NodesOfServices> & NodesOfServices;
  readonly body: (sim: SimWorld) => Promise<void>;
}

let collected: DeclaredTest[] | null = null;

/** Reads a file of tests without running them, and returns those that it declared. */
export async function collectTests(read: () => Promise<unknown>): Promise<DeclaredTest[]> {
  const found: DeclaredTest[] = [];
  collected = found;
  try {
    await read();
  } finally {
    collected = null;
  }
  return found;
}

/** True when somebody only collects tests: then no runner is to hear of this one. */
export function isCollected(test: DeclaredTest): boolean {
  collected?.push(test);
  return collected !== null;
}
