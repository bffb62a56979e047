import type { CallResult, NodeId, Task } from '../../../sim/index.ts';
import { callWithRetry, NO_RESPONSE, type RetryTimeouts } from '../../kit/call-with-retry.ts';
import { auditedAccounts, toRowChanges, findOwner } from './bank.ts';
import type { Begin, BeginReply, Read, ReadReply } from './bank-messages.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';
import { OpenRequests } from './watermarks.ts';

/** Receives the amounts that an audit has read. */
interface Auditor {
  audited(amounts: Readonly<Record<string, number>>): void;
}

/**
 * Client of a bank that consists of a coordinator and services with separate databases. `transfer`
 * and `order` go to the coordinator and are retried with the same request id. `read` gets the
 * available amount from the account's service. `audit` reads several accounts one after another,
 * because there is no snapshot read.
 */
export class BankClient implements ClientProgram {
  readonly #context: ClientContext<RetryTimeouts, Auditor>;
  readonly #success: string;
  readonly #services: readonly NodeId[];
  readonly #open = new OpenRequests();

  /** `success` is the outcome that means that the whole operation took effect. */
  constructor(context: ClientContext<RetryTimeouts, Auditor>, success: string) {
    this.#context = context;
    this.#success = success;
    this.#services = context.servers.slice(1);
  }

  perform({ f, key, value }: OperationRequest, token: number): void {
    const { env } = this.#context;
    const account = key ?? 'x';
    if (f === 'read') env.spawn(this.#read(account, token));
    else if (f === 'audit') env.spawn(this.#audit(auditedAccounts(account, value), token));
    else env.spawn(this.#transact(f, account, value, token));
  }

  #readFromOwner(account: string): Task<CallResult<ReadReply>> {
    const { env, config } = this.#context;
    const request: Read = { type: 'Read', account };
    return callWithRetry<ReadReply>(env, findOwner(account, this.#services), request, config);
  }

  *#read(account: string, token: number): Task {
    const result = yield* this.#readFromOwner(account);
    const outcome: Outcome = result.ok ? { type: 'ok', value: result.message.amount } : NO_RESPONSE;
    this.#context.complete(token, outcome);
  }

  *#audit(accounts: readonly string[], token: number): Task {
    const amounts: Record<string, number> = {};
    for (const account of accounts) {
      const result = yield* this.#readFromOwner(account);
      if (!result.ok) {
        this.#context.complete(token, NO_RESPONSE);
        return;
      }
      amounts[account] = result.message.amount;
    }
    this.#context.monitor?.audited(amounts);
    this.#context.complete(token, { type: 'ok', value: amounts });
  }

  *#transact(f: string, key: string, value: unknown, token: number): Task {
    const { env, config, servers } = this.#context;
    const changes = toRowChanges(f, key, value);
    if (changes === null) {
      const error = `invalid value for ${f}: ${JSON.stringify(value)}`;
      this.#context.complete(token, { type: 'fail', error });
      return;
    }
    const begin: Begin = {
      type: 'Begin',
      request: `${env.name}/${token}`,
      changes,
      ...this.#open.listBefore(token),
    };
    this.#open.tokens.add(token);
    const result = yield* callWithRetry<BeginReply>(env, servers[0]!, begin, config);
    this.#open.tokens.delete(token);
    this.#context.complete(token, result.ok ? this.#toOutcome(result.message, value) : NO_RESPONSE);
  }

  #toOutcome({ outcome, reason }: BeginReply, value: unknown): Outcome {
    if (outcome === this.#success) return { type: 'ok', value };
    // A retried request gets the stored outcome, which has no reason.
    return { type: 'fail', error: reason || 'rolled back' };
  }
}
