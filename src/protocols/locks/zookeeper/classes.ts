import { ResourceNode } from '../common/index.ts';
import { ConnectionStates } from './client/connection-states.ts';
import { LockRecipe } from './client/lock-recipe.ts';
import { Reentrant } from './client/reentrant.ts';
import { Semaphore } from './client/semaphore.ts';
import { ZookeeperServer } from './server/server.ts';
import { ZkSession } from './client/session.ts';

/** The classes that planted bugs may replace. */
export interface ZookeeperClasses {
  readonly server: typeof ZookeeperServer;
  readonly resource: typeof ResourceNode;
  readonly session: typeof ZkSession;
  readonly states: typeof ConnectionStates;
  readonly recipe: typeof LockRecipe;
  readonly semaphore: typeof Semaphore;
  readonly reentrant: typeof Reentrant;
}

export const CORRECT: ZookeeperClasses = {
  server: ZookeeperServer,
  resource: ResourceNode,
  session: ZkSession,
  states: ConnectionStates,
  recipe: LockRecipe,
  semaphore: Semaphore,
  reentrant: Reentrant,
};
