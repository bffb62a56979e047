// Faults that strike while a service recovers from a first one. They wait for a call on a new
// connection, and the baseline shows how a connection begins, so no run depends on another's result.

import type { Call, CallStage } from '../../sim/index.ts';
import type { CallSite } from './call-sites.ts';
import {
  closeConnection,
  kill,
  KILL_CALLER,
  RESET_BEFORE,
  resetConnection,
  RESTART_CALLEE,
  selectNode,
  type Aim,
  type SiteFault,
  type Strike,
} from './fault-table.ts';

export interface SecondFault {
  /** The call on a new connection that starts the fault, or null to start it with the first. */
  readonly trigger: { readonly call: Call; readonly stage: CallStage } | null;
  readonly length?: 'short' | 'long';
  strike(aim: Aim): Strike;
}

export interface FaultPair {
  /** Pairs with the same name count as the same fault. */
  readonly name: string;
  readonly first: SiteFault;
  readonly second: SecondFault;
  readonly weight: number;
  readonly isPerChannel: boolean;
}

/** Authentication, a choice of database and a subscription take about this many calls. */
const MAX_OPENING_CALLS = 12;

const killCallee = ({ callee, forUs }: Aim): Strike => kill(callee, forUs);

/** @param connectionCalls All calls on the connection of the site's first call. */
export function listFaultPairs(site: CallSite, connectionCalls: readonly Call[]): FaultPair[] {
  if (site.caller.role !== 'service' || site.isHousekeeping) return [];
  const call = site.calls[0]!;
  const opening = listOpeningCalls(call, connectionCalls);
  const login = opening.findLast((step) => step.routine !== null) ?? opening.at(-1);
  const reset =
    call.kind === 'push' ? { ...RESET_BEFORE, stage: 'answered' as const } : RESET_BEFORE;
  const restart = { ...RESTART_CALLEE, stage: reset.stage };
  const pairs: FaultPair[] = [];
  const add = (
    name: string,
    weight: number,
    first: SiteFault,
    second: SecondFault,
    isPerChannel = true,
  ): void => {
    pairs.push({ name, weight, first, second, isPerChannel });
  };
  const resetAt = (step: Call, stage: CallStage): SecondFault => ({
    trigger: { call: step, stage },
    strike: resetConnection,
  });
  if (login !== undefined) add('login', 0.8, reset, resetAt(login, 'sent'), false);
  if (call.kind === 'request' && call.expectsResponse)
    add('retry', 0.3, reset, resetAt(call, 'answered'), false);
  for (const step of opening) {
    const trigger = { call: step, stage: 'sent' } as const;
    const share = step === login || step === opening.at(-1) ? 1 : 0.7;
    if (step !== login) add('reopening', 0.5 * share, reset, resetAt(step, 'sent'));
    add('closed while reopening', 0.7 * share, restart, { trigger, strike: closeConnection });
    add('second outage', 0.4 * share, restart, { trigger, length: 'short', strike: killCallee });
  }
  add('DNS', site.callee.role === 'mock' ? 0.15 : 0.35, reset, {
    trigger: null,
    length: 'long',
    strike: ({ caller }) => ({
      action: { kind: 'dns-failure', target: selectNode(caller) },
      text: `made DNS lookups fail on ${caller}`,
    }),
  });
  if (call.kind === 'request' && site.isWrite && call.parent === null)
    add('second crash', 0.2, KILL_CALLER, {
      trigger: { call, stage: 'answered' },
      length: 'short',
      strike: ({ caller, forUs }) => kill(caller, forUs),
    });
  return pairs;
}

/** Returns the calls that prepare a connection: its login, and what it does only at its start. */
function listOpeningCalls(call: Call, connectionCalls: readonly Call[]): Call[] {
  const counts = new Map<string, number>();
  for (const { pattern } of connectionCalls) counts.set(pattern, (counts.get(pattern) ?? 0) + 1);
  // A connection that a request opens on demand continues with that request's own calls.
  const isOpening = (step: Call): boolean => {
    if (step.kind === 'connect' || step.kind === 'push' || step.protocol === 'http') return false;
    return step.routine !== null || (step.parent === null && counts.get(step.pattern) === 1);
  };
  const steps = connectionCalls
    .slice(0, MAX_OPENING_CALLS + 1)
    .filter((step) => step.indexOnConnection < call.indexOnConnection && isOpening(step));
  return [...new Map(steps.map((step) => [step.pattern, step])).values()];
}
