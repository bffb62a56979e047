import type { Message, NodeId } from '../../../../sim/index.ts';
import { beginOperation, LockWorker } from '../../common/index.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  RecoveryContext,
  TableSize,
} from '../../../kit/protocol.ts';
import type { ZookeeperClasses } from '../classes.ts';
import type { ZookeeperConfig } from '../config.ts';
import type { Closed, WatchEvent } from '../messages.ts';
import type { ZookeeperMonitor } from '../monitor.ts';
import { measureWatches } from '../server/watches.ts';
import type { Contender, Recipe } from './recipe.ts';
import type { ZkSession } from './session.ts';

/** A client that runs a {@link LockWorker} on a ZooKeeper lock recipe. */
export class ZookeeperClient implements ClientProgram {
  readonly #context: ClientContext<ZookeeperConfig, ZookeeperMonitor>;
  readonly session: ZkSession;
  readonly recipe: Recipe;
  /** The recipe, and the semaphore that builds on it, if any. */
  readonly #recipes: readonly Recipe[];
  readonly worker: LockWorker<Contender>;

  constructor(
    context: ClientContext<ZookeeperConfig, ZookeeperMonitor>,
    classes: ZookeeperClasses,
  ) {
    const { env, config, servers, monitor = null } = context;
    this.#context = context;
    this.session = new classes.session(env, servers.slice(0, -1), config.sessionTimeoutUs, monitor);
    const states = new classes.states(env, this.session, config.onSuspended);
    const ofRecipe = { env, config, session: this.session, states, monitor };
    const recipe = new classes.recipe(ofRecipe);
    const service: Recipe =
      config.lock === 'semaphore' ? new classes.semaphore(ofRecipe, recipe) : recipe;
    const locks = config.reenter ? new classes.reentrant(service) : service;
    this.recipe = recipe;
    this.#recipes = [...new Set([recipe, service])];
    this.worker = new LockWorker(env, config, servers.at(-1)!, locks);
    this.worker.onInnerRelease = ({ key }, isHeld) =>
      monitor?.features.innerReleased(env.id, key, isHeld);
  }

  onStart(): void {
    this.session.start();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.type === 'WatchEvent') this.session.onEvent(from, message as WatchEvent);
    if (message.type === 'Closed') this.session.onClosed(from, message as Closed);
  }

  onTimer(name: string): void {
    this.session.onTimer(name);
    for (const recipe of this.#recipes) recipe.onTimer(name);
  }

  listTables({ keys }: RecoveryContext): TableSize[] {
    const size = this.#recipes.reduce((sum, { contenderCount }) => sum + contenderCount, 0);
    return [
      { name: 'contenders', size, maxSize: 0 },
      measureWatches(this.session.watches.size, 2 * keys, this.#context.config),
    ];
  }

  perform(operation: OperationRequest, token: number): void {
    this.worker.perform(operation, beginOperation(this.#context, operation, token));
  }
}
