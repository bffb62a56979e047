import { createBuilders, listNodeNames, type NodeSources } from '../compile/node-source.ts';
import { getServiceRuntime } from '../spec/services.ts';
import type { LifecyclePlan } from './plan.ts';
import { prepareJobs } from './prepared-jobs.ts';
import type { Supervision } from './supervision.ts';
import { Supervisor } from './supervisor.ts';

/** @param replaced The entries of `nodes` that planted bugs replace. */
export function createSupervision(
  plan: LifecyclePlan,
  nodes: NodeSources,
  replaced: readonly string[],
): Supervision {
  const fixed = Object.entries(nodes).filter(([name]) => !replaced.includes(name));
  const builders = createBuilders(Object.fromEntries(fixed));
  const lifecycle = { ...plan, nodes: listNodeNames(nodes), builders };
  return {
    setupNodes: plan.setupNodes,
    supervise(simulation, disks, options) {
      const prepared = prepareJobs(lifecycle);
      for (const host of simulation.hosts) prepared.states.get(host.name)?.restore(host, disks);
      if (prepared.volumes !== undefined)
        getServiceRuntime()!.restoreVolumes(simulation, prepared.volumes);
      for (const note of prepared.notes) simulation.limits.note(note);
      return new Supervisor(simulation, plan, { ...options, prepared });
    },
  };
}
