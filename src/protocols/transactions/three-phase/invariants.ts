import { invariants as commitInvariants } from '../two-phase/index.ts';
import type { InvariantDefinition } from '../../kit/protocol.ts';
import { definitionOf, type FaultKind } from '../../../sim/faults/fault-kinds.ts';

/** Nothing is presumed here, and who has voted yes may decide with the others. */
const NOT_HERE = [
  'promise-kept',
  'presumption-true',
  'stability',
  'heuristics-reported',
  'no-heuristic-damage',
];

/** What two-phase commit keeps; a decision taken twice and differently breaks agreement. */
export const invariants: readonly InvariantDefinition[] = commitInvariants.filter(
  ({ name }) => !NOT_HERE.includes(name),
);

/** What two halves that hold each other for dead decide apart. */
const DECIDED_APART = ['agreement', 'conservation'];

/** The protocol takes silence for death, and knows no better (Skeen 1981): other faults silence servers that live. */
export function excuse(property: string, faults: readonly string[]): string | null {
  const silencing = faults.filter((kind) => !leavesNoSilence(kind as FaultKind));
  if (silencing.length === 0 || !DECIDED_APART.includes(property)) return null;
  return `three-phase commit takes who is silent for dead, and here servers that lived were silent or late (${silencing.join(', ')}); it agrees only where nothing but crashes happens (Skeen 1981)`;
}

/** After such a fault who is silent is dead: it takes a server away, and its answers with it, or wakes one up. */
function leavesNoSilence(kind: FaultKind): boolean {
  const { on, atOnce, takesDown } = definitionOf(kind);
  return takesDown === true || (on === 'process' && atOnce === true);
}
