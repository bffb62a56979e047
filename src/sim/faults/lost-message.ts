import type { Cuts } from '../network/partition.ts';
import type { FaultAction } from './fault.ts';
import { getFaultDefinition } from './fault-kinds.ts';

/** A message that never arrived. */
export interface LostMessage {
  readonly from: number;
  readonly to: number;
  readonly type: string;
  /** One of `DROP_REASONS`. */
  readonly reason: string;
}

/** Returns whether a fault that was active on these links could have dropped the message. */
export function mayHaveDropped(
  action: FaultAction,
  links: Cuts,
  { from, to, type, reason }: LostMessage,
): boolean {
  if (!links.some((link) => link[0] === from && link[1] === to)) return false;
  const { on, mayLose } = getFaultDefinition(action.kind);
  if (reason === 'partition') return on === 'links';
  if (on === 'sockets') return reason === 'rule';
  if (reason !== 'rule' && reason !== 'corrupt') return false;
  return mayLose?.(action, type, reason) ?? false;
}
