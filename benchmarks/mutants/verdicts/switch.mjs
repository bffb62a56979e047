// The instrumented files import this. It turns one mutant on, or records which ones are reached.
const ACTIVE = Number(process.env['SPLITBRAIN_MUTANT'] ?? NaN);

/** Vitest loads its own copy of a module, so the state is global. */
const state = (globalThis[Symbol.for('splitbrain.mutants')] ??= {
  reached: new Set(),
  reachedOnLoad: new Set(),
  isLoading: false,
});

/** @param isSame For an expression without side effects, whether the mutant has the same value. */
export function isMutantActive(id, isSame) {
  if (!Number.isNaN(ACTIVE)) return id === ACTIVE;
  const reached = state.isLoading ? state.reachedOnLoad : state.reached;
  try {
    if (!reached.has(id) && isSame?.() !== true) reached.add(id);
  } catch {
    reached.add(id);
  }
  return false;
}

export function setModuleLoading(isLoading) {
  state.isLoading = isLoading;
}

/** Returns the mutants that were reached since the last call. */
export function takeReached() {
  const taken = { reached: [...state.reached], reachedOnLoad: [...state.reachedOnLoad] };
  state.reached.clear();
  state.reachedOnLoad.clear();
  return taken;
}
