import type { NodeProgram } from '../../../sim/engine/env.ts';
import { serverOf } from './view.ts';

/** Situations in which a correct cluster may be, and from which a wrong one is a step away. */
export function nearMisses(programs: readonly NodeProgram[]): readonly string[] {
  const servers = programs.map(serverOf);
  const near: string[] = [];
  if (servers.filter(({ role }) => role === 'leader').length > 1) near.push('two leaders');
  if (servers.filter(({ role }) => role === 'candidate').length > 1) near.push('two candidates');
  const first = Math.min(...servers.map(({ chosenUpTo }) => chosenUpTo)) + 1;
  const last = Math.max(0, ...servers.map(({ acceptor }) => acceptor.accepted.length - 1));
  for (let slot = first; slot <= last; slot += 1) {
    const made = servers.map(({ acceptor }) => acceptor.accepted[slot]?.value.madeIn);
    if (new Set(made.filter((ballot) => ballot !== undefined)).size > 1)
      near.push('two values accepted for a slot');
    if (made.every((ballot) => ballot === undefined)) near.push('a gap');
  }
  return [...new Set(near)];
}
