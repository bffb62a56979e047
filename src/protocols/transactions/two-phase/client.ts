import type { CallResult, NodeId, Task } from '../../../sim/index.ts';
import { callWithRetry, NO_RESPONSE } from '../../kit/call-with-retry.ts';
import { FIRST_GENERATION } from '../../kit/logged-node.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';
import { auditedAccounts, toRowChanges, findOwner } from '../common/bank.ts';
import { OpenRequests } from '../common/watermarks.ts';
import type { CommitConfig } from './config.ts';
import type { LockOrder } from './lock-order.ts';
import type { Begin, BeginReply, Read, ReadReply, Restarted } from './messages.ts';

type Response = BeginReply | Restarted;
type CommitClientContext = ClientContext<CommitConfig, { readonly order: LockOrder }>;

/**
 * Bank client. `transfer` and `order` go to the coordinator and are retried with the same request
 * id. `read` goes to the row's owner. `audit` reads the accounts listed in `value` in one
 * transaction.
 */
export class CommitClient implements ClientProgram {
  protected readonly context: CommitClientContext;
  #coordinator: NodeId | null = null;
  /** The latest known generation of the coordinator. */
  #generation = FIRST_GENERATION;
  readonly #open = new OpenRequests();

  constructor(context: CommitClientContext) {
    this.context = context;
  }

  perform(operation: OperationRequest, token: number): void {
    const key = operation.key ?? 'x';
    const task =
      operation.f === 'read'
        ? this.#read(operation, key, token)
        : this.#transact(operation, key, token);
    this.context.env.spawn(task);
  }

  *#read(operation: OperationRequest, account: string, token: number): Task {
    const { env, config, monitor } = this.context;
    const owner = findOwner(account, this.managers());
    const request: Read = { type: 'Read', account };
    const result = yield* callWithRetry<ReadReply>(env, owner, request, config);
    if (result.ok) monitor?.order.onEffect(operation, result.message);
    const outcome: Outcome = result.ok ? { type: 'ok', value: result.message.amount } : NO_RESPONSE;
    this.context.complete(token, outcome);
  }

  *#transact(operation: OperationRequest, key: string, token: number): Task {
    const { f, value } = operation;
    const { env, config, monitor } = this.context;
    const reads = f === 'audit' ? auditedAccounts(key, value) : [];
    const changes = f === 'audit' ? [] : toRowChanges(f, key, value);
    if (changes === null) {
      const error = `invalid value for ${f}: ${JSON.stringify(value)}`;
      this.context.complete(token, { type: 'fail', error });
      return;
    }
    const coordinator = (this.#coordinator ??= this.coordinator());
    const giveUpUs = env.monotonicUs() + config.operationTimeoutUs;
    const firstGeneration = this.#generation;
    let reply: BeginReply | null = null;
    let type: Begin['type'] = 'Begin';
    let suffix = '';
    this.#open.tokens.add(token);
    while (reply === null && env.monotonicUs() < giveUpUs) {
      const [request, generation] = [this.requestId(token) + suffix, this.#generation];
      monitor?.order.onRequest(request, operation);
      const begin: Begin = {
        type,
        request,
        generation,
        changes,
        reads,
        ...this.#open.listBefore(token),
      };
      const result: CallResult<Response> = yield* env.call<Response>(
        coordinator,
        begin,
        config.attemptTimeoutUs,
      );
      type = result.ok ? 'Resume' : 'Begin';
      if (!result.ok) continue;
      if (result.message.type === 'Restarted') this.#generation = result.message.generation;
      else if (this.mustReadAgain(result.message, reads)) suffix += '+';
      else reply = result.message;
    }
    this.#open.tokens.delete(token);
    const isFinal = changes.length === 0 || this.isAbortFinal(firstGeneration);
    this.context.complete(token, toOutcome(reply, isFinal, f, value));
  }

  /**
   * The coordinator and the last resource remember that an audit committed, but not what it read.
   * The reply to a repeat has only the balances that other branches read before that was known.
   */
  protected mustReadAgain({ outcome, amounts }: BeginReply, reads: readonly string[]): boolean {
    return outcome === 'commit' && !reads.every((account) => Object.hasOwn(amounts, account));
  }

  /**
   * A coordinator that has restarted does not know all earlier attempts of a request. One of them
   * may have committed in one phase, which only its resource manager records.
   */
  protected isAbortFinal(firstGeneration: number): boolean {
    return firstGeneration === this.#generation;
  }

  /**
   * Each client sticks to one coordinator, so that a retry reaches the one that knows the request.
   */
  protected coordinator(): NodeId {
    const { env, config, servers } = this.context;
    return findOwner(env.name, servers.slice(0, config.coordinators));
  }

  /** Returns the resource managers, which are all servers except the coordinators. */
  protected managers(): readonly NodeId[] {
    const { config, servers } = this.context;
    return servers.slice(config.coordinators);
  }

  /** The id is the same for every attempt, so that a lost response cannot cause a second effect. */
  protected requestId(token: number): string {
    return `${this.context.env.name}/${token}`;
  }
}

function toOutcome(
  reply: BeginReply | null,
  isAbortFinal: boolean,
  f: string,
  value: unknown,
): Outcome {
  if (reply === null) return NO_RESPONSE;
  if (reply.outcome === 'abort' && !isAbortFinal)
    return { type: 'info', error: 'aborted after a restart of the coordinator' };
  if (reply.outcome === 'abort') return { type: 'fail', error: reply.reason || 'aborted' };
  return { type: 'ok', value: f === 'audit' ? reply.amounts : value };
}
