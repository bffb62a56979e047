import type { NodeId } from '../engine/env.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { TargetSelector } from './target-selector.ts';
import type { ActiveFault, FaultContext } from './fault-definition.ts';
import { resolveTarget } from './fault-world.ts';
import { describeInterruption } from './file-change-text.ts';

/** One target node of a fault. */
export interface TargetNode extends FaultContext {
  readonly node: NodeId;
  readonly host: NodeHost;
}

export const NO_OP = (): void => undefined;

/**
 * Calls `begin` for each node that the target currently selects. `begin` returns the function that
 * undoes it.
 */
export function applyToTargets(
  target: TargetSelector,
  context: FaultContext,
  begin: (hit: TargetNode) => () => void,
): ActiveFault {
  return applyToNodes(resolveTarget(context.world, target, context.stream), context, begin);
}

export function applyToNodes(
  targets: readonly NodeId[],
  context: FaultContext,
  begin: (hit: TargetNode) => () => void,
): ActiveFault {
  const { hosts } = context.world.simulation;
  const undo = new Map(
    targets.map((node) => [node, begin({ node, host: hosts[node]!, ...context })] as const),
  );
  const endOn = (node: NodeId): void => {
    undo.get(node)?.();
    undo.delete(node);
  };
  return {
    targets,
    end: () => {
      for (const node of [...undo.keys()]) endOn(node);
    },
    endAmong: (nodes) => {
      for (const node of [...undo.keys()]) if (nodes.has(node)) endOn(node);
    },
  };
}

/**
 * Stops the node and holds it down. This counts as an effect unless the node was already down. The
 * returned function restarts the node unless another fault still holds it down.
 */
export function takeDown(hit: TargetNode, stop: () => void, beforeStart = NO_OP): () => void {
  if (hit.host.status !== 'down') hit.effect.count += 1;
  stop();
  return keepDown(hit, beforeStart);
}

/**
 * Stops the node just before its `nth` file change. `stop` receives a description of that point. If
 * the fault ends first, it has no effect.
 */
export function takeDownAtChange(
  hit: TargetNode,
  nth: number,
  stop: (reason: string) => void,
): () => void {
  const undo = { start: NO_OP };
  const cancel = hit.world.disks.ambush(hit.node, nth, (change, made) => {
    hit.effect.details = describeInterruption(made, change);
    undo.start = takeDown(hit, () => {
      stop(hit.effect.details!);
    });
  });
  return () => {
    cancel();
    undo.start();
  };
}

export function keepDown(
  { world, node, host, holds }: TargetNode,
  beforeStart = NO_OP,
): () => void {
  holds.down.add(node);
  host.keptDown = true;
  return () => {
    if (!holds.down.release(node)) return;
    host.keptDown = false;
    beforeStart();
    world.simulation.start(node);
  };
}
