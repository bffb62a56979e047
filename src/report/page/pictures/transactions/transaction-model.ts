// Chooses the requests that the diagram follows at each time.

import { Kind } from '../../../../sim/index.ts';
import { getOrCreate } from '../../../../util/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import { chooseTransactions, findTransactions, readFields } from './find-transactions.ts';
import { findRequests, isTorn, listFeaturedAudits, type Request } from './requests.ts';
import { buildSequence, type Sequence } from './sequence.ts';

export interface Followed extends Sequence {
  /** The rows at which each of its transactions is named, in order. */
  readonly mentions: readonly { readonly row: number; readonly gid: string }[];
}

/** Up to this many requests share one diagram. */
const MAX_SHOWN_TOGETHER = 16;
const models = new WeakMap<OpenRun, TransactionModel>();

export function getTransactionModel(run: OpenRun): TransactionModel {
  return getOrCreate(models, run, () => new TransactionModel(run));
}

export class TransactionModel {
  readonly run: OpenRun;
  /** Without the final reads. */
  readonly requests: readonly Request[];
  readonly audits: readonly Request[];
  /** Whether the diagram shows one request at a time. */
  readonly isBusy: boolean;
  readonly commitsUs: readonly number[];
  readonly auditsUs: readonly number[];
  readonly tornAuditsUs: readonly number[];
  /** The requests that the violation, the first fault or a key event is about. */
  readonly #featured: readonly Request[];
  /** Requests that do not overlap, so that each is shown from its start to its end. */
  readonly #chain: Request[] = [];
  readonly #followed = new Map<Request | undefined, Followed>();

  constructor(run: OpenRun) {
    const { model } = run;
    const { bank, healUs, moments = [] } = model.data.head;
    const all = bank === undefined ? [] : findRequests(model, findTransactions(model));
    const succeeded = all.filter(({ operation }) => operation.status === 'ok');
    this.run = run;
    this.requests = all.filter(({ operation }) => operation.invokeUs! < (healUs ?? Infinity));
    this.isBusy = this.requests.length > MAX_SHOWN_TOGETHER;
    this.audits = listFeaturedAudits(model, this.requests);
    this.commitsUs = listEndsUs(succeeded.filter(({ names }) => names.length > 0));
    this.auditsUs = listEndsUs(succeeded.filter(({ surplus }) => surplus !== undefined));
    this.tornAuditsUs = listEndsUs(succeeded.filter(isTorn));
    const transactions = this.requests.filter(({ names }) => names.length > 0);
    const candidates = this.audits.length > 0 ? this.audits : transactions;
    this.#featured = [
      ...(candidates.length > 0 ? chooseTransactions(model, candidates) : []),
      ...moments.flatMap(
        ({ row }) =>
          this.requests.find(({ rows }) =>
            rows.some((own) => own === row || model.outcomeRow[own] === row),
          ) ?? [],
      ),
    ];
    for (const request of candidates)
      if (request.rows[0]! > (this.#chain.at(-1)?.rows.at(-1) ?? -1)) this.#chain.push(request);
  }

  #choose(row: number): Request | undefined {
    const { model } = this.run;
    const { violationRow } = model.data.head;
    const timeUs = model.timeUs(row);
    if (violationRow >= 0 && timeUs === model.timeUs(violationRow))
      return this.#featured[0] ?? this.requests[0];
    return (
      this.#featured.find(({ rows }) => rows[0]! <= row && timeUs <= model.timeUs(rows.at(-1)!)) ??
      this.#chain.findLast(({ rows }) => rows[0]! <= row) ??
      this.requests[0]
    );
  }

  /** Returns the whole sequence of the requests that are shown at a row. */
  follow(row: number): Followed {
    const chosen = this.isBusy ? this.#choose(row) : undefined;
    return getOrCreate(this.#followed, chosen, () =>
      buildFollowed(this.run, chosen === undefined ? this.requests : [chosen]),
    );
  }
}

function listEndsUs(requests: readonly Request[]): number[] {
  return requests.map(({ operation }) => operation.completeUs!).sort((a, b) => a - b);
}

function buildFollowed(run: OpenRun, requests: readonly Request[]): Followed {
  if (requests.length === 0)
    return {
      nodes: [],
      steps: [],
      mentions: [],
      accounts: new Map(),
      before: new Map(),
      after: new Map(),
    };
  const mentions = requests
    .flatMap(({ rows }) => rows)
    .sort((a, b) => a - b)
    .flatMap((row) => {
      const { gid } = readFields(run.model, row);
      return typeof gid === 'string' && run.model.data.rows.kind[row] === Kind.MARK
        ? [{ row, gid }]
        : [];
    });
  return { ...buildSequence(run, requests), mentions };
}
