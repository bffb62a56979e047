// The faults that depend only on the topology, and can follow any step of the nodes that they hit.

import {
  countShare,
  MAX_DRIFT_PPM,
  MAX_JUMP_US,
  MAX_SHARED_JUMP_US,
  MAX_STEP_US,
  type FaultAction,
} from '../../sim/index.ts';
import type { Side, StepFaultKind } from './fault-menu.ts';
import { listSubsets, toTarget, type Nodes, type SmallTopology } from './topology.ts';

export interface NodeAction {
  readonly kind: StepFaultKind;
  readonly side: Side;
  readonly nodes: Nodes;
  readonly action: FaultAction;
}

/** Clocks change by the largest amounts that the random faults draw. */
export function listNodeActions(
  topology: SmallTopology,
  isAllowed: (action: Pick<NodeAction, 'kind' | 'side'>) => boolean,
): NodeAction[] {
  const { names, servers, clients, quorum, expendable = [], isGroupable } = topology;
  const create = (
    kind: StepFaultKind,
    nodes: Nodes,
    fields: { readonly kind: FaultAction['kind']; readonly byUs?: number; readonly ppm?: number },
  ): NodeAction => ({
    kind,
    side: servers.includes(nodes[0]!) ? 'servers' : 'clients',
    nodes,
    action: { ...fields, target: toTarget(nodes, names) } as FaultAction,
  });
  const listGroups = (share: 'minority' | 'majority'): Nodes[] =>
    isGroupable ? listSubsets(quorum, countShare(quorum.length, share)) : [];
  // A group of one server adds nothing to the plain crashes.
  const crash = (
    kind: StepFaultKind,
    plain: 'kill' | 'power loss',
    groups: Nodes[],
  ): NodeAction[] =>
    groups
      .filter(({ length }) => length > 1 || !isAllowed({ kind: plain, side: 'servers' }))
      .map((nodes) => create(kind, nodes, { kind: plain === 'kill' ? 'kill' : 'power-loss' }));
  const majorities = listGroups('majority').filter(({ length }) => length < servers.length);
  return [
    ...[...servers, ...clients].flatMap((node) => [
      ...[1, -1].flatMap((sign) => [
        create('clock drift', [node], { kind: 'clock-drift', ppm: sign * MAX_DRIFT_PPM }),
        create('clock step', [node], { kind: 'clock-step', byUs: sign * MAX_STEP_US }),
        create('clock jump', [node], { kind: 'clock-step', byUs: sign * MAX_JUMP_US }),
      ]),
      create('frozen clock', [node], { kind: 'clock-freeze' }),
    ]),
    create('clock jump', servers, { kind: 'clock-step', byUs: MAX_SHARED_JUMP_US }),
    ...crash('kill of a minority', 'kill', listGroups('minority')),
    ...crash('power loss of a majority', 'power loss', majorities),
    ...crash('power loss of all servers', 'power loss', [servers]),
    ...(expendable.length > 0 ? expendable : servers).map((node) =>
      create('lost disk', [node], { kind: 'disk-loss' }),
    ),
  ].filter(isAllowed);
}
