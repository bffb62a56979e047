import type { CallResult, NodeId, Task } from '../../../sim/index.ts';
import { callWithRetry, NO_RESPONSE } from '../../kit/call-with-retry.ts';
import { auditedAccounts, type Change, toRowChanges } from '../../transactions/common/bank.ts';
import { isAtB } from '../../transactions/common/two-ledgers.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';
import type { MessagingConfig } from './config.ts';
import type { Read, ReadReply, Transfer, TransferReply } from './messages.ts';
import type { MessagingObserver } from './observer.ts';
import { assignRoles } from './roles.ts';

/**
 * A client of one service A. Its operations are:
 * - `transfer`: moves money from an account at A to one at B (`value: {to, amount}`).
 * - `order`: pays at A and takes one item from B's inventory (`value: {price}`).
 * - `read`: reads an account at A.
 * - `audit`: reads the accounts at A and then at B, one at a time.
 */
export class MessagingClient implements ClientProgram {
  readonly #context: ClientContext<MessagingConfig, MessagingObserver>;
  /** The database of service A, which serves reads. */
  readonly #a: NodeId;
  /** The processes that run transfers for service A. */
  readonly #instances: readonly NodeId[];
  readonly #b: NodeId;

  constructor(context: ClientContext<MessagingConfig, MessagingObserver>) {
    this.#context = context;
    const { producers, instances, consumers } = assignRoles(context.config, context.servers);
    // Each client always uses the same service, chosen by its node id.
    this.#a = producers[context.env.id % producers.length]!;
    this.#instances = instances.length > 0 ? instances : [this.#a];
    this.#b = consumers[0]!;
  }

  perform({ f, key, value }: OperationRequest, token: number): void {
    const { env } = this.#context;
    const account = key ?? 'x';
    if (f === 'read') env.spawn(this.#read(account, token));
    else if (f === 'audit') env.spawn(this.#audit(auditedAccounts(account, value), token));
    else env.spawn(this.#transfer(f, account, value, token));
  }

  #readAccount(side: NodeId, account: string): Task<CallResult<ReadReply>> {
    const { env, config } = this.#context;
    const request: Read = { type: 'Read', account };
    return callWithRetry<ReadReply>(env, side, request, config);
  }

  *#read(account: string, token: number): Task {
    const result = yield* this.#readAccount(this.#a, account);
    const outcome: Outcome = result.ok ? { type: 'ok', value: result.message.amount } : NO_RESPONSE;
    this.#context.complete(token, outcome);
  }

  *#audit(accounts: readonly string[], token: number): Task {
    const amounts: Record<string, number> = {};
    for (const side of [this.#a, this.#b])
      for (const account of accounts) {
        const result = yield* this.#readAccount(side, account);
        if (!result.ok) {
          this.#context.complete(token, NO_RESPONSE);
          return;
        }
        amounts[side === this.#a ? account : `${account} at B`] = result.message.amount;
      }
    this.#context.monitor?.audited(amounts);
    this.#context.complete(token, { type: 'ok', value: amounts });
  }

  *#transfer(f: string, account: string, value: unknown, token: number): Task {
    const { env, config, monitor } = this.#context;
    const changes = toRowChanges(f, account, value, true);
    if (changes === null) {
      const error = `invalid value for ${f}: ${JSON.stringify(value)}`;
      this.#context.complete(token, { type: 'fail', error });
      return;
    }
    const request = createTransfer(f, `${env.name}/${token}`, changes);
    const giveUpUs = env.monotonicUs() + config.operationTimeoutUs;
    for (let attempt = env.id; env.monotonicUs() < giveUpUs; attempt += 1) {
      // An instance that does not respond may be down, so retry on the next one with the same key.
      const instance = this.#instances[attempt % this.#instances.length]!;
      const result = yield* env.call<TransferReply>(instance, request, config.attemptTimeoutUs);
      if (!result.ok) continue;
      const { ok, reason } = result.message;
      if (!ok) monitor?.rejected(request.key);
      this.#context.complete(token, ok ? { type: 'ok', value } : { type: 'fail', error: reason });
      return;
    }
    this.#context.complete(token, NO_RESPONSE);
  }
}

/**
 * Splits the changes. Money is debited at A, and transfer credits and inventory changes go to B.
 */
function createTransfer(f: string, key: string, changes: readonly Change[]): Transfer {
  const debit: Change[] = [];
  const credit: Change[] = [];
  for (const change of changes) (isAtB(f, change) ? credit : debit).push(change);
  return { type: 'Transfer', key, debit, credit };
}
