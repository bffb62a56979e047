import { fact, type Fact } from '../../checker/index.ts';
import type { NodeHost } from '../../sim/index.ts';
import { Restarter } from '../lifecycle/restarter.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { quoteCause } from '../activity/service-notes.ts';

/** Describes a crash loop, or a policy with no attempt left. Returns null if there is neither. */
export function describeFailedRestarts(host: NodeHost, healedUs: number): Fact | null {
  const { id, name, simulation } = host;
  const restarter = Restarter.find(host);
  const activity = ServiceActivity.find(simulation);
  const exit = activity?.services.get(id)?.exits.at(-1);
  if (restarter === undefined || exit === undefined || activity!.expectsExit(id)) return null;
  // The `no-exceptions` property already reports this crash.
  if (
    simulation.failures.some(
      ({ node, incarnation }) => node === id && incarnation === exit.incarnation,
    )
  )
    return null;
  const time = formatDuration(exit.atUs);
  if (restarter.hasGivenUp && host.isDown)
    return fact`${name} exited with code ${exit.code} at ${time}, and its restart policy (${restarter.policy}) has no attempt left.${quoteCause(exit)}`;
  if (!restarter.isCrashLooping(healedUs)) return null;
  return fact`${name} exited with code ${exit.code} at ${time} and is in a crash loop: it failed ${restarter.failures} times in a row, although no fault is active.${quoteCause(exit)}`;
}
