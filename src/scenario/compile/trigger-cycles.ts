import type { Fault, Moment, Trigger } from '../../sim/index.ts';
import type { Problems } from '../spec/problems.ts';
import type { ScriptStep } from '../model/scenario.ts';
import type { Path } from '../../util/index.ts';

interface Edge {
  readonly id: string;
  /** The edge of the fault or step: `start`, `end`, `invoke` or `complete`. */
  readonly phase: string;
  readonly waitsFor: readonly string[];
  readonly path: Path;
}

/**
 * Reports faults and steps whose triggers form a cycle, so that none of them can start.
 * `StartConditionCompiler` reports those that wait for themselves.
 */
export function reportTriggerCycles(
  faults: readonly Fault[],
  steps: readonly ScriptStep[],
  problems: Problems,
): void {
  const edges = new Map<string, Edge>();
  const add = (edge: Edge): void => void edges.set(`${edge.id} ${edge.phase}`, edge);
  for (const [index, { id, start, end }] of faults.entries()) {
    const path = ['faults', index];
    add({ id, phase: 'start', waitsFor: listDependencies(start), path });
    const until = end !== null && 'until' in end ? listDependencies(end.until) : [];
    add({ id, phase: 'end', waitsFor: [`${id} start`, ...until], path });
  }
  for (const [index, { id, start }] of steps.entries()) {
    const path = ['script', index];
    add({ id, phase: 'invoke', waitsFor: listDependencies(start), path });
    add({ id, phase: 'complete', waitsFor: [`${id} invoke`], path });
  }
  for (const [name, edge] of edges) {
    if (edge.phase !== 'start' && edge.phase !== 'invoke') continue;
    const ids = findCycle(name, edges);
    if (new Set(ids).size < 2) continue;
    problems.add(
      edge.path,
      `can never fire: ${ids.join(' waits for ')}`,
      'start one of them at a fixed time or on another event',
      'when',
    );
  }
}

function listDependencies(moment: Moment): string[] {
  return 'when' in moment ? listTriggerDependencies(moment.when) : [];
}

function listTriggerDependencies(trigger: Trigger): string[] {
  if (trigger.kind === 'request' && trigger.sinceFault !== undefined)
    return [`${trigger.sinceFault} start`];
  return trigger.kind === 'fault' || trigger.kind === 'operation'
    ? [`${trigger.id} ${trigger.edge}`]
    : [];
}

/**
 * Returns the ids on a cycle through `from`, without consecutive duplicates. Returns an empty list
 * if there is no cycle.
 */
function findCycle(from: string, edges: ReadonlyMap<string, Edge>): readonly string[] {
  const seen = new Set<string>();
  const visit = (name: string, ids: readonly string[]): readonly string[] => {
    const edge = edges.get(name);
    if (edge === undefined) return [];
    const visited = edge.id === ids.at(-1) ? ids : [...ids, edge.id];
    for (const next of edge.waitsFor) {
      const first = edges.get(from)!.id;
      if (next === from) return visited.at(-1) === first ? visited : [...visited, first];
      if (seen.has(next)) continue;
      seen.add(next);
      const found = visit(next, visited);
      if (found.length > 0) return found;
    }
    return [];
  };
  return visit(from, []);
}
