import { GLOBAL_MEMBERS } from '../members/global-members.ts';
import { splitNames } from '../members/member-lists.ts';

/** The language's own globals of which a process has a copy or a wrapper. */
const WRAPPED =
  'Atomics console Date FinalizationRegistry globalThis Math Reflect Temporal WeakRef WebAssembly';

/** The globals that come from the process's own `perf_hooks`. */
export const PERFORMANCE_CLASSES: readonly string[] = [
  '',
  'Entry',
  'Mark',
  'Measure',
  'Observer',
  'ObserverEntryList',
  'ResourceTiming',
].map((name) => `Performance${name}`);

/** Globals that a process takes from the host, unless it has a version of its own. */
export const SHARED_GLOBALS: readonly string[] = splitNames(
  `${GLOBAL_MEMBERS['']!.pure!} ${WRAPPED}`,
).filter((name) => !name.startsWith('@'));
