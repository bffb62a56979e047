import type { Fault, RandomStream } from '../../sim/index.ts';
import type { Scenario } from '../model/scenario.ts';

/** Shorter than a message takes, so that replies to the lost state reach the empty server. */
const QUICK_RESTART_US = 100;

/**
 * Returns a function that moves every random loss of synced data to one server: a quorum survives
 * the loss of one disk, but not of one after the other. The first such fault chooses that server.
 */
export function confineDataLoss(
  { subject, config, servers }: Scenario,
  stream: RandomStream,
): (fault: Fault) => Fault {
  const expendable = subject.campaign?.expendableDisks?.(config as never, servers);
  let server: string | undefined;
  return (fault) => {
    const { action } = fault;
    if (expendable === undefined || (action.kind !== 'disk-loss' && action.kind !== 'disk-damage'))
      return fault;
    const allowed = expendable.length > 0 ? expendable : servers;
    const wanted = action.target.kind === 'nodes' ? action.target.names : [];
    server ??= wanted.find((name) => allowed.includes(name)) ?? stream.pick(allowed);
    return {
      ...fault,
      action: { ...action, target: { kind: 'nodes', names: [server] } },
      ...(stream.chance(700_000) && { end: { forUs: QUICK_RESTART_US } }),
    };
  };
}
