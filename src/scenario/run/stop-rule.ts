import { NO_EXCEPTIONS } from '../model/property-names.ts';
import type { World } from './world.ts';

/** Whether an invariant is violated that the scenario does not expect to be. */
export function hasBrokenInvariant({ violations, scenario }: World): boolean {
  return violations.some(({ invariant }) => scenario.declared[invariant] !== 'violated');
}

/**
 * An unexpected violation stops the run once every property that the user declared is decided.
 * Before the end of a run, only its violation decides a property.
 */
export function shouldStop(world: World): boolean {
  const { declared, isEdited, runsToEnd, subject } = world.scenario;
  if (runsToEnd === true || isEdited === true || !hasBrokenInvariant(world)) return false;
  const violated = world.violations.map(({ invariant }) => invariant);
  if (world.simulation.failures.length > 0) violated.push(NO_EXCEPTIONS);
  const own = subject.kind === 'protocol' ? [] : (subject.ownProperties ?? []);
  return (
    world.required.idle &&
    [...Object.keys(declared), ...own, ...world.awaited].every((name) => violated.includes(name))
  );
}
