import type { FaultAction, TargetSelector } from './fault.ts';

/**
 * Among plain services, `leader` selects the server that has received the most messages. Returns a
 * copy of the action that says so. It is only for display.
 */
export function nameBusiestServer(action: FaultAction): FaultAction {
  const fields = Object.entries(action).map(([field, value]: [string, unknown]) => {
    const selector = value as TargetSelector | null;
    const isLeader = selector?.kind === 'role' && selector.role === 'leader';
    return [field, isLeader ? { kind: 'role', role: 'busiest server' } : value] as const;
  });
  return Object.fromEntries(fields) as FaultAction;
}
