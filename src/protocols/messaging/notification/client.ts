import type { Task } from '../../../sim/index.ts';
import { callWithRetry, NO_RESPONSE } from '../../kit/call-with-retry.ts';
import {
  auditedAccounts,
  type Change as BankChange,
  toRowChanges,
} from '../../transactions/common/bank.ts';
import { isAtB } from '../../transactions/common/two-ledgers.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';
import type { NotificationConfig } from './config.ts';
import type { Balance, BalanceReply, Change, ChangeReply, Read, ReadReply } from './messages.ts';
import type { NotificationObserver } from './observer.ts';
import { homeOf, assignRoles, type Roles } from './roles.ts';

/**
 * A client. `change` increments a key's version at A, and `read` gets the version from the key's
 * receiver. `transfer` and `order` apply A's part immediately and notify B of its part as a
 * separate fact. `audit` reads the accounts at A and then at B.
 */
export class NotificationClient implements ClientProgram {
  readonly #context: ClientContext<NotificationConfig, NotificationObserver>;

  readonly #roles: Roles;

  constructor(context: ClientContext<NotificationConfig, NotificationObserver>) {
    this.#context = context;
    this.#roles = assignRoles(context.config, context.servers);
  }

  perform({ f, key, value }: OperationRequest, token: number): void {
    const { env } = this.#context;
    const name = key ?? 'x';
    if (f === 'read') env.spawn(this.#read(name, token));
    else if (f === 'audit') env.spawn(this.#audit(auditedAccounts(name, value), token));
    else if (f === 'change') env.spawn(this.#change(name, token, [], []));
    else env.spawn(this.#business(f, name, value, token));
  }

  *#audit(accounts: readonly string[], token: number): Task {
    const { env, config, monitor } = this.#context;
    const amounts: Record<string, number> = {};
    for (const side of ['A', 'B'])
      for (const account of accounts) {
        const request: Balance = { type: 'Balance', account };
        const { source, receivers } = this.#roles;
        const server = side === 'A' ? source : homeOf(account, receivers);
        const result = yield* callWithRetry<BalanceReply>(env, server, request, config);
        if (!result.ok) {
          this.#context.complete(token, NO_RESPONSE);
          return;
        }
        amounts[side === 'A' ? account : `${account} at B`] = result.message.amount;
      }
    monitor?.audited(amounts);
    this.#context.complete(token, { type: 'ok', value: amounts });
  }

  /** Uses a unique key for the operation, so that no other client changes it. */
  *#business(f: string, account: string, value: unknown, token: number): Task {
    const changes = toRowChanges(f, account, value, true);
    if (changes === null) {
      const error = `invalid value for ${f}: ${JSON.stringify(value)}`;
      this.#context.complete(token, { type: 'fail', error });
      return;
    }
    const atB = (change: BankChange): boolean => isAtB(f, change);
    const debit = changes.filter((change) => !atB(change));
    const key = `${f} ${this.#context.env.name}/${token}`;
    yield* this.#change(key, token, debit, changes.filter(atB));
  }

  *#read(key: string, token: number): Task {
    const { env, config } = this.#context;
    const request: Read = { type: 'Read', key };
    const receiver = homeOf(key, this.#roles.receivers);
    const result = yield* callWithRetry<ReadReply>(env, receiver, request, config);
    const outcome: Outcome = result.ok
      ? { type: 'ok', value: result.message.version }
      : NO_RESPONSE;
    this.#context.complete(token, outcome);
  }

  *#change(
    key: string,
    token: number,
    debit: readonly BankChange[],
    effect: readonly BankChange[],
  ): Task {
    const { env, config } = this.#context;
    const { source } = this.#roles;
    const request: Change = {
      type: 'Change',
      key,
      request: `${env.name}/${token}`,
      debit,
      effect,
    };
    const giveUpUs = env.monotonicUs() + config.operationTimeoutUs;
    while (env.monotonicUs() < giveUpUs) {
      const result = yield* env.call<ChangeReply>(source, request, config.attemptTimeoutUs);
      if (!result.ok) continue;
      const { version } = result.message;
      this.#context.complete(
        token,
        version === 0
          ? { type: 'fail', error: 'insufficient funds' }
          : { type: 'ok', value: version },
      );
      return;
    }
    this.#context.complete(token, NO_RESPONSE);
  }
}
