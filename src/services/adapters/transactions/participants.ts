import { IncarnationEnv, type ContextKey } from '../../../sim/index.ts';
import { fact, describeValue, isMapping } from '../../../util/index.ts';
import { TIMED_OUT, type AdapterNode } from '../adapter-node.ts';
import { getChoiceRecords } from '../choices.ts';
import type { Reply, Request } from '../transport.ts';
import type { BankMonitor } from './bank-monitor.ts';
import { Ledger, type Step } from './ledger.ts';
import type {
  BankOperations,
  Participants,
  TransactionCoordinator,
  TransferBranch,
} from './types.ts';

/** The `f` of a coordinator's request to a participant. */
export const PARTICIPANT_CALL = 'participant';

const LEDGER: ContextKey<Ledger> = Symbol('ledger');
/** Without these refusals, only a fault would make the credit of a transfer fail. */
const REFUSAL_PPM = 100_000;

type Call =
  | { readonly name: Step; readonly branch: TransferBranch }
  | { readonly name: 'listPrepared' };

/** Connects one server to the suite's accounts, as a coordinator and as the owner of some of them. */
export class SuppliedAccounts {
  readonly participants: Participants = {
    prepare: (branch) => this.#callOwner('prepare', branch),
    commit: (branch) => this.#callOwner('commit', branch),
    abort: (branch) => this.#callOwner('abort', branch),
    apply: (branch) => this.#callOwner('apply', branch),
    compensate: (branch) => this.#callOwner('compensate', branch),
    listPrepared: async () => {
      const owners = new Set(this.#accounts.map((account) => this.#findOwner(account)));
      const lists = [...owners].map((owner) => this.#call(owner, { name: 'listPrepared' }));
      return (await Promise.all(lists)).flat() as TransferBranch[];
    },
  };
  readonly #node: AdapterNode<BankMonitor>;
  readonly #accounts: readonly string[];
  readonly #ledger: Ledger;

  constructor(node: AdapterNode<BankMonitor>, accounts: readonly string[]) {
    this.#node = node;
    this.#accounts = accounts;
    const { context } = IncarnationEnv.hostOf(node.env).simulation;
    this.#ledger = context.getOrCreate(LEDGER, () => new Ledger());
    if (node.monitor !== null) node.monitor.ledger = this.#ledger;
  }

  /** Adds the operations that a coordinator cannot have, because the accounts are not its own. */
  toBank(coordinator: TransactionCoordinator): BankOperations {
    const ledger = this.#ledger;
    return {
      transfer: async (request) => {
        ledger.begin(request);
        const result = await coordinator.transfer(request);
        this.#node.env.tell?.(() => fact`returns ${String(result)} for transfer ${request.id}`);
        ledger.setResult(request.id, result);
        this.#node.monitor?.onLedgerChange(request.id);
        return result;
      },
      audit: () => ledger.audit(this.#accounts),
      listOpen: ({ server }) => ledger.listPrepared(server).map(({ id }) => id),
    };
  }

  serve({ value }: Request): Reply {
    const { env, monitor } = this.#node;
    const call = value as Call & { readonly caller: string };
    if (call.name === 'listPrepared') {
      const prepared = this.#ledger.listPrepared(call.caller);
      const own = prepared.filter(({ account }) => this.#findOwner(account) === env.name);
      return { type: 'ok', value: own };
    }
    const { id, account } = call.branch;
    const { stated, made } = getChoiceRecords(env).get(id)!;
    const isDrawn = env.random('refusals').chance(REFUSAL_PPM);
    const isWilling = stated === undefined ? !isDrawn : !stated.refusedBy?.includes(account);
    const state = this.#ledger.execute(call.name, call.branch, call.caller, isWilling);
    if (!isWilling && state === 'refused')
      made.refusedBy = [...new Set([...(made.refusedBy ?? []), account])];
    monitor?.onLedgerChange(id);
    return state === null ? { type: 'ok' } : { type: 'fail', error: `the branch is ${state}` };
  }

  async #callOwner(name: Step, branch: TransferBranch): Promise<void> {
    if (!isMapping(branch) || !this.#ledger.has(branch))
      this.#node.reject(
        `participants.${name}() got ${describeValue(branch)}`,
        'Pass one of the `branches` that transfer() received, or a copy of it',
      );
    const { id, account, delta } = branch;
    await this.#call(this.#findOwner(account), { name, branch: { id, account, delta } });
  }

  async #call(owner: string, call: Call): Promise<unknown> {
    const node = this.#node;
    const value = { ...call, caller: node.env.name };
    const request = { id: node.createId(), f: PARTICIPANT_CALL, key: null, value };
    const name = call.name[0]!.toUpperCase() + call.name.slice(1);
    const reply = await node.within(node.timeoutMs, node.transport.request(owner, request, name));
    if (reply === TIMED_OUT) {
      node.transport.abandon(request);
      node.env.tell?.(() => fact`gets a timeout from ${call.name}() at ${owner}`);
    }
    if (reply !== TIMED_OUT && reply.type === 'ok') return reply.value;
    const [code, reason] =
      reply !== TIMED_OUT && reply.type === 'fail'
        ? ['REFUSED', reply.error!]
        : ['ETIMEDOUT', 'no response'];
    throw Object.assign(new Error(`${call.name} at ${owner} failed: ${reason}`), { code });
  }

  #findOwner(account: string): string {
    const { servers } = this.#node.context;
    return servers[this.#accounts.indexOf(account) % servers.length]!;
  }
}
