// Chooses the requests that the diagram follows at each time.

import type { ViolationSubject } from '../../../protocols/index.ts';
import { Kind } from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { OpenRun } from '../../app/open-run.ts';
import {
  chooseTransactions,
  findTransactions,
  readFields,
  type Transaction,
} from './find-transactions.ts';
import { findRequests, isTorn, listFeaturedAudits, type Request } from './requests.ts';
import { buildSequence, type Sequence } from './sequence.ts';

export interface Followed extends Sequence {
  /** The rows at which each of its transactions is named, in order. */
  readonly mentions: readonly { readonly row: number; readonly gid: string }[];
}

/** Up to this many requests share one diagram. */
const MAX_SHOWN_TOGETHER = 16;
/** So few requests stay beside the subject, which they may have interfered with. */
const MAX_SHOWN_WITH_SUBJECT = 3;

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
  /** The transactions of the violation or the claim. They are shown at all times. */
  readonly subjects: readonly Transaction[];
  readonly subjectId: string | undefined;
  /** The requests that the first fault or a key event is about. */
  readonly #featured: readonly Request[];
  /** Requests that do not overlap, so that each is shown from its start to its end. */
  readonly #chain: Request[] = [];
  readonly #followed = new Map<Request | undefined, Followed>();

  constructor(run: OpenRun, subject?: ViolationSubject) {
    const { model } = run;
    const { bank, healUs, moments = [] } = model.data.head;
    const found = bank === undefined ? [] : findTransactions(model);
    const all = bank === undefined ? [] : findRequests(model, found);
    const succeeded = all.filter(({ operation }) => operation.status === 'ok');
    this.run = run;
    this.requests = all.filter(({ operation }) => operation.invokeUs! < (healUs ?? Infinity));
    this.isBusy = this.requests.length > MAX_SHOWN_TOGETHER;
    this.subjects = findSubjects(subject, all, found);
    this.subjectId =
      subject?.kind === 'transaction' && this.subjects.length > 0 ? subject.id : undefined;
    this.audits = this.subjects.length > 0 ? [] : listFeaturedAudits(model, this.requests);
    // Only some protocols run reads as transactions, which would distort a comparison.
    this.commitsUs = listEndsUs(
      this.requests.filter(
        ({ operation: { f, status } }) => status === 'ok' && f !== 'read' && f !== 'audit',
      ),
    );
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
    const timeUs = model.timeUs(row);
    return (
      this.#featured.find(({ rows }) => rows[0]! <= row && timeUs <= model.timeUs(rows.at(-1)!)) ??
      this.#chain.findLast(({ rows }) => rows[0]! <= row) ??
      this.requests[0]
    );
  }

  /** Returns the whole sequence of the requests that are shown at a row, with the result of `actors`. */
  follow(row: number, actors: readonly number[] = []): Followed {
    const { subjects, requests } = this;
    const chosen = this.isBusy && subjects.length === 0 ? this.#choose(row) : undefined;
    const named = requests.find(
      ({ operation: { node, completeRow } }) =>
        actors.includes(node) && this.run.model.lastRowOfEvent[completeRow] === row,
    );
    return getOrCreate(this.#followed, named ?? chosen, () => {
      const others =
        subjects.length > 0 && requests.length > MAX_SHOWN_WITH_SUBJECT ? [] : requests;
      const shown =
        chosen === undefined
          ? [...new Set([...others, ...subjects, ...(named ? [named] : [])])]
          : [named ?? chosen];
      return buildFollowed(this.run, shown, this.subjectId);
    });
  }
}

function findSubjects(
  subject: ViolationSubject | undefined,
  requests: readonly Request[],
  transactions: readonly Transaction[],
): Transaction[] {
  if (subject?.kind === 'operations')
    return requests.filter(({ operation }) => subject.indexes.includes(operation.index));
  if (subject?.kind !== 'transaction') return [];
  const own = transactions.find(
    ({ request, names }) => request === subject.id || names.includes(subject.id),
  );
  return own === undefined
    ? []
    : [requests.find(({ names }) => names.includes(own.names[0]!)) ?? own];
}

function listEndsUs(requests: readonly Request[]): number[] {
  return requests.map(({ operation }) => operation.completeUs!).sort((a, b) => a - b);
}

function buildFollowed(
  run: OpenRun,
  requests: readonly Transaction[],
  subjectId: string | undefined,
): Followed {
  if (requests.length === 0) return { nodes: [], steps: [], mentions: [], accounts: new Map() };
  const mentions = requests
    .flatMap(({ rows }) => rows)
    .sort((a, b) => a - b)
    .flatMap((row) => {
      const { gid } = readFields(run.model, row);
      return typeof gid === 'string' && run.model.data.rows.kind[row] === Kind.MARK
        ? [{ row, gid }]
        : [];
    });
  const own = mentions.filter(({ gid }) => gid === subjectId);
  return { ...buildSequence(run, requests), mentions: own.length > 0 ? own : mentions };
}
