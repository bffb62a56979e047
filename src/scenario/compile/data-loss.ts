import { hasTrait, type Fault, type RandomStream } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';

/** Shorter than a message takes, so that replies to the lost state reach the empty server. */
const QUICK_RESTART_US = 100;

/**
 * Returns a function that allows one random loss of synced data, on an expendable server, and turns
 * the others into kills: a quorum survives the loss of one disk, but not of two.
 */
export function confineDataLoss(
  { subject, config, servers }: Scenario,
  stream: RandomStream,
): (fault: Fault) => Fault {
  const expendable = subject.campaign?.expendableDisks?.(config as never, servers);
  let hasLostData = false;
  return (fault) => {
    const { action } = fault;
    if (expendable === undefined || !('target' in action) || !hasTrait(action, 'loses-synced-data'))
      return fault;
    const { target } = action;
    if (hasLostData) return { ...fault, action: { kind: 'kill', target } };
    hasLostData = true;
    const candidates = target.kind === 'nodes' ? target.names : servers;
    const isAllowed =
      expendable.length === 0 || candidates.every((name) => expendable.includes(name));
    return {
      ...fault,
      action: isAllowed
        ? action
        : { ...action, target: { kind: 'nodes', names: [stream.pick(expendable)] } },
      ...(stream.chance(700_000) && { end: { forUs: QUICK_RESTART_US } }),
    };
  };
}
