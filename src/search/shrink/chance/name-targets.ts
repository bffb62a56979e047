import { omitSetupNodes, type FaultEntry, type Scenario } from '../../../scenario/index.ts';
import { majorityRing, type FaultReport } from '../../../sim/index.ts';
import { withFaults, type Pass } from '../passes.ts';
import { simplifyFaults, toTarget } from '../simplify.ts';
import { hasRandomTarget } from './list-chance.ts';

/** Replaces random targets and partitions with the nodes that they selected. */
export const nameRandomTargets: Pass = nameTargets(hasRandomTarget);

/** Also replaces roles, such as `leader`. */
export const nameAllTargets: Pass = nameTargets(() => true);

function nameTargets(isSelected: (fault: FaultEntry) => boolean): Pass {
  return (document, trials) => {
    const result = trials.recall(document)?.result;
    if (result === undefined || document.faults === undefined) return document;
    const name = (fault: FaultEntry): FaultEntry => {
      const report = result.faults.find(({ id }) => id === fault.id);
      if (report === undefined || report.targets.length === 0 || !isSelected(fault)) return fault;
      return { ...fault, ...nameNodes(fault, report, result.scenario) };
    };
    const named = withFaults(document, document.faults.map(name));
    if (trials.fails(named)) return named;
    return simplifyFaults(document, trials, (fault, attempt) => attempt(name(fault)));
  };
}

function nameNodes(
  fault: FaultEntry,
  { targets, receivers, groups }: FaultReport,
  { subject, servers }: Scenario,
): Partial<FaultEntry> {
  if (fault.kind === 'halves') {
    const others = omitSetupNodes(subject, servers).filter((name) => !targets.includes(name));
    return { kind: 'partition', groups: [[...targets], others] };
  }
  if (fault.kind === 'bridge') {
    const middle = targets.length >> 1;
    return { kind: 'partition', groups: [targets.slice(0, middle), targets.slice(middle + 1)] };
  }
  if (fault.kind === 'ring') return { kind: 'links', links: listRingLinks(targets) };
  return {
    ...(fault.target !== undefined && { target: toTarget(targets) }),
    ...(fault.from !== undefined && { from: toTarget(targets) }),
    ...(receivers !== undefined && { to: toTarget(receivers) }),
    ...(groups !== undefined && { groups: groups.map((group) => [...group]) }),
  };
}

function listRingLinks(ring: readonly string[]): [string, string][] {
  const cuts = majorityRing([...ring.keys()]);
  return ring.flatMap((name, a) =>
    ring
      .filter((_, b) => a < b && !cuts.some(([from, to]) => from === a && to === b))
      .map((other): [string, string] => [name, other]),
  );
}
