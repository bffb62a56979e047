import type { Outcome } from '../../../protocols/index.ts';
import { TIMED_OUT, type AdapterNode } from '../adapter-node.ts';
import { getChoiceRecords, type ChoiceRecord } from '../choices.ts';
import type { AdapterOperation, Perform } from '../contract.ts';
import { createRetryingClient } from '../retries.ts';
import { toTransfer, type Attempt } from './bank-calls.ts';
import type { BankMonitor, Inspection } from './bank-monitor.ts';
import type { Balances } from './types.ts';

/** A transaction may time out, and then needs time to roll back. */
export const ATTEMPT_TIMEOUTS = 2;
const LIST_ATTEMPTS = 4;

/** Performs transfers and audits. After the faults, one client inspects the system until it settles. */
export class BankClient {
  readonly #node: AdapterNode<BankMonitor>;
  readonly #attempt: Attempt;
  readonly #retry: Perform;

  constructor(node: AdapterNode<BankMonitor>, attempt: Attempt, hasCoordinators: boolean) {
    this.#node = node;
    this.#attempt = attempt;
    this.#retry = createRetryingClient(node, {
      attempt,
      isRepeatable: ({ f }) => f === 'audit',
      needsEveryServer: hasCoordinators,
      attemptMs: ATTEMPT_TIMEOUTS * node.timeoutMs,
    });
    if (node.monitor?.inspector?.hasEnded === true) void this.#keepInspecting(node.monitor);
  }

  readonly perform: Perform = async (operation) => {
    if (operation.f === 'transfer') return this.#transfer(operation);
    const { monitor } = this.#node;
    if (monitor?.isHealed === true && (monitor.inspector?.hasEnded ?? true))
      void this.#keepInspecting(monitor);
    const outcome = await this.#audit(operation.choices);
    return outcome.type === 'ok' && operation.f === 'read'
      ? { type: 'ok', value: (outcome.value as Balances)[operation.key!] }
      : outcome;
  };

  async #transfer(operation: AdapterOperation): Promise<Outcome> {
    const { monitor } = this.#node;
    const request = { ...operation, id: this.#node.createId() };
    const transfer = toTransfer(request);
    getChoiceRecords(this.#node.env).set(transfer.id, operation.choices!);
    monitor?.onTransfer(transfer, 'info');
    const outcome = await this.#retry(request);
    monitor?.onTransfer(transfer, outcome.type);
    return outcome;
  }

  async #audit(choices?: ChoiceRecord): Promise<Outcome> {
    const outcome = await this.#retry({ f: 'audit', key: null, value: null, choices });
    if (outcome.type !== 'ok') return { ...outcome, type: 'fail' };
    this.#node.monitor?.onAudit(outcome.value as Balances);
    return outcome;
  }

  async #keepInspecting(monitor: BankMonitor): Promise<never> {
    monitor.inspector = this.#node;
    for (;;) {
      await this.#node.sleep(this.#node.timeoutMs);
      monitor.onInspection(await this.#inspect());
    }
  }

  async #inspect(): Promise<Inspection> {
    const { servers } = this.#node.context;
    const lists = await Promise.all(servers.map((server) => this.#listOpen(server)));
    const failed = lists.find(({ type }) => type !== 'ok');
    if (failed !== undefined) return { call: 'listOpen', error: failed.error! };
    const open = servers.flatMap((server, index) =>
      (lists[index]!.value as string[]).map((id) => ({ server, id })),
    );
    if (open.length > 0) return { open };
    const { type, value, error } = await this.#audit();
    return type === 'ok' ? { balances: value as Balances } : { call: 'audit', error: error! };
  }

  async #listOpen(server: string): Promise<Outcome> {
    const node = this.#node;
    const request = { id: node.createId(), f: 'listOpen', key: null, value: null };
    let error = '';
    for (let left = LIST_ATTEMPTS; left > 0; left -= 1) {
      const reply = await node.within(
        ATTEMPT_TIMEOUTS * node.timeoutMs,
        this.#attempt(server, request),
      );
      if (reply !== TIMED_OUT && reply.type === 'ok') return reply;
      error = reply === TIMED_OUT ? 'timeout' : reply.error!;
    }
    return { type: 'fail', error: `${error} (${server})` };
  }
}
