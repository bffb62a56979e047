import { omitSetupNodes } from '../../scenario/model/subject.ts';
import type { World } from '../../scenario/run/world.ts';
import type { RunBranches } from '../../util/index.ts';
import { runtime } from '../lifecycle/service-runtime.ts';

/** Starts to record the branches of the code under test. Faults never reach a job, so jobs are left out. */
export function recordBranches({ scenario, simulation }: World): RunBranches | undefined {
  const { subject, servers, clients } = scenario;
  // Without a service, an adapter's clients run the code under test, such as a library for locks.
  const ofAdapter = subject.serviceNodes.length > 0 ? servers : [...servers, ...clients];
  const tested = subject.contract === undefined ? subject.serviceNodes : ofAdapter;
  const nodes = omitSetupNodes(subject, tested);
  return nodes.length === 0
    ? undefined
    : runtime.ifLoaded?.BranchRecorder.attach(simulation, nodes);
}
