// Overview: The handlers of client requests, one file for each family of APIs. They take and return
// the plain objects of `../wire`, and leave the rules to the controller, replicas and groups.

import type { BrokerContext, BrokerId } from '../broker-context.ts';
import type { Controller } from '../controller/metadata.ts';
import type { Coordinator } from '../groups/coordinator.ts';
import type { ReplicaManager } from '../replication/replica-manager.ts';

export interface RequestDeps {
  readonly context: BrokerContext;
  readonly controller: Controller;
  readonly replicas: ReplicaManager;
  readonly coordinator: Coordinator;
}

export function getEndpoint(
  { env, nodes, settings }: BrokerContext,
  nodeId: BrokerId,
): { nodeId: BrokerId; host: string; port: number } {
  return { nodeId, host: env.nameOf(nodes.get(nodeId)!), port: settings.port };
}

/** Starts an operation for each item, and calls `done` with all results in the order of the items. */
export function gather<Item, Result>(
  items: readonly Item[],
  start: (item: Item, finish: (result: Result) => void) => void,
  done: (results: Result[]) => void,
): void {
  const results: Result[] = [];
  let left = items.length;
  if (left === 0) done(results);
  for (const [index, item] of items.entries())
    start(item, (result) => {
      results[index] = result;
      left -= 1;
      if (left === 0) done(results);
    });
}
