import type { ResolvedSettings } from '../scenario/spec/run-settings.ts';
import type { SimWorld, SimWorldOptions } from './sim-world.ts';

/** What a `simTest` was declared with. */
export interface DeclaredTest {
  readonly name: string;
  readonly options: Omit<SimWorldOptions, keyof ResolvedSettings> & ResolvedSettings;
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
