import type { CallResult, NodeId, Task } from '../../../sim/engine/env.ts';
import { askAgain, type Patience } from '../../kit/ask-again.ts';
import { auditedAccounts, changesOf, ownerOf } from './bank.ts';
import type { Begin, BeginReply, Read, ReadReply } from './bank-messages.ts';
import type {
  ClientContext,
  ClientProgram,
  OperationRequest,
  Outcome,
} from '../../kit/protocol.ts';

const NO_ANSWER: Outcome = { type: 'info', error: 'no answer' };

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
  readonly #context: ClientContext<Patience, Auditor>;
  readonly #success: string;
  readonly #services: readonly NodeId[];

  /** `success` is the outcome that means that the whole operation took effect. */
  constructor(context: ClientContext<Patience, Auditor>, success: string) {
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

  #askOwner(account: string): Task<CallResult<ReadReply>> {
    const { env, config } = this.#context;
    const request: Read = { type: 'Read', account };
    return askAgain<ReadReply>(env, ownerOf(account, this.#services), request, config);
  }

  *#read(account: string, token: number): Task {
    const result = yield* this.#askOwner(account);
    const outcome: Outcome = result.ok ? { type: 'ok', value: result.message.amount } : NO_ANSWER;
    this.#context.complete(token, outcome);
  }

  *#audit(accounts: readonly string[], token: number): Task {
    const amounts: Record<string, number> = {};
    for (const account of accounts) {
      const result = yield* this.#askOwner(account);
      if (!result.ok) {
        this.#context.complete(token, NO_ANSWER);
        return;
      }
      amounts[account] = result.message.amount;
    }
    this.#context.monitor?.audited(amounts);
    this.#context.complete(token, { type: 'ok', value: amounts });
  }

  *#transact(f: string, key: string, value: unknown, token: number): Task {
    const { env, config, servers } = this.#context;
    const changes = changesOf(f, key, value);
    if (changes === null) {
      const error = `${f} of ${JSON.stringify(value)} is no such thing`;
      this.#context.complete(token, { type: 'fail', error });
      return;
    }
    const begin: Begin = { type: 'Begin', request: `${env.name}/${token}`, changes };
    const result = yield* askAgain<BeginReply>(env, servers[0]!, begin, config);
    this.#context.complete(token, result.ok ? this.#outcomeOf(result.message, value) : NO_ANSWER);
  }

  #outcomeOf({ outcome, reason }: BeginReply, value: unknown): Outcome {
    return outcome === this.#success ? { type: 'ok', value } : { type: 'fail', error: reason };
  }
}
