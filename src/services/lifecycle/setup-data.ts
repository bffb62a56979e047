import type { Simulation, ContextKey } from '../../sim/index.ts';

interface HookState {
  data: unknown;
  /** Set while the first client's machine runs `setup` instead of its client function. */
  onDone: (() => void) | null;
}

const HOOK_STATE: ContextKey<HookState> = Symbol('hook state');

/** Returns the result of the run's `setup` function, or undefined if it has none. */
export function getSetupData(simulation: Simulation): unknown {
  return simulation.context.get(HOOK_STATE)?.data;
}

/** Makes the next client process run `setup`. */
export function requestSetup(simulation: Simulation, onDone: () => void): void {
  simulation.context.set(HOOK_STATE, { data: undefined, onDone });
}

export function isSetupRequested(simulation: Simulation): boolean {
  return (simulation.context.get(HOOK_STATE)?.onDone ?? null) !== null;
}

/** @throws TypeError if the result has a function, which would outlive the process of `setup`. */
export function completeSetup(simulation: Simulation, data: unknown): void {
  const path = findFunction(data, 'data', new Set());
  if (path !== null)
    throw new TypeError(
      `setup returned a function as ${path}. Return plain data, such as a token, and call http.with() in the client`,
    );
  const { onDone } = simulation.context.get(HOOK_STATE)!;
  simulation.context.set(HOOK_STATE, { data, onDone: null });
  onDone!();
}

function findFunction(value: unknown, path: string, seen: Set<unknown>): string | null {
  if (typeof value === 'function') return path;
  if (typeof value !== 'object' || value === null) return null;
  if (seen.has(value) || ArrayBuffer.isView(value)) return null;
  seen.add(value);
  for (const [key, inner] of Object.entries(value)) {
    const found = findFunction(inner, `${path}.${key}`, seen);
    if (found !== null) return found;
  }
  return null;
}
