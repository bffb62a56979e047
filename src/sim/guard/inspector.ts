import { AmbientGuard } from './guard.ts';

/** Read at load time, because a simulated process replaces the global. A browser has none. */
const host = (globalThis as { readonly process?: Partial<NodeJS.Process> }).process;
const loadBuiltIn = host?.features?.inspector === true ? host.getBuiltinModule : undefined;

/** Returns true if a debugger is attached or can attach, as with `node --inspect`. */
export function isInspectorOpen(): boolean {
  return AmbientGuard.runUnguarded(() => loadBuiltIn?.('node:inspector').url() !== undefined);
}
