// Translates a run of the built-in two-phase commit to the actions and observations of
// two-phase-commit.qnt, as one trace for each client request. It listens in place of the monitor.

import type { Begin } from '../../src/protocols/transactions/two-phase/messages.ts';
import { PROTOCOLS } from '../../src/scenario/model/registry.ts';
import { getOrCreate } from '../../src/util/index.ts';
import { variant, type Step } from './quint.ts';
import { intercept, runRecorded, type Run } from './recording.ts';

const COORDINATOR = 0;

/** The steps of one request, and the positions of its records in each node's log. */
interface Request {
  readonly trace: Step[];
  readonly gids: string[];
  readonly records: Map<number, { record: unknown; position: number }[]>;
}

/** Returns the message of the specification, or null if safety does not depend on the message. */
function toBody({ type, vote, outcome, isForgotten }) {
  if (isForgotten) return null;
  if (type === 'Prepare' || type === 'OnePhase') return variant(type);
  if (type === 'Vote' && vote === 'readOnly') return variant('ReadOnly');
  if (type === 'Vote' && vote === 'yes') return variant('Yes');
  if (type === 'Decision') return variant(outcome === 'commit' ? 'Commit' : 'Abort');
  return type === 'Ack' ? variant(outcome === 'commit' ? 'Ack' : 'Refused') : null;
}

/** Returns the action that writes a record, or null if the specification has no such record. */
function toAction(node: number, kind: string, tx: number): Step | null {
  if (node === COORDINATOR)
    return { commit: ['decideCommit', tx], end: ['forget', tx] }[kind] ?? null;
  return (
    {
      prepared: ['prepare', tx, node],
      onePhase: ['commitAlone', tx, node],
      commit: ['commitBranch', tx, node],
      abort: ['abortBranch', tx, node, true],
    }[kind] ?? null
  );
}

export function recordTwoPhaseCommit(run: Run): Step[][] {
  const requests = new Map<string, Request>();
  const byGid = new Map<string, Request>();
  const undecided = new Map<string, 'writing' | 'reading' | 'delegated'>();
  let size = 0;
  let votesReadOnly = false;

  const getRequest = (id: string): Request =>
    getOrCreate(requests, id, () => ({
      trace: [['initWith', size]],
      gids: [],
      records: new Map(),
    }));

  /** Transactions are numbered within their request, so that equal traces are checked only once. */
  function add(gid: string, toStep: (tx: number) => Step): void {
    const { trace, gids } = byGid.get(gid)!;
    trace.push(toStep(gids.indexOf(gid) + 1));
  }

  /** Each node's log as it would be without compaction. */
  const histories = new Map<number, unknown[]>();

  const observeLog = (node: number) => ({
    logForced() {},
    logAppended(record, position: number) {
      histories.get(node)!.push(record);
      const request = byGid.get(record.gid);
      const action = request && toAction(node, record.kind, request.gids.indexOf(record.gid) + 1);
      if (!action) return;
      request.trace.push(action);
      getOrCreate(request.records, node, () => []).push({ record, position });
    },
    logDurable(position: number) {
      for (const { trace, records } of requests.values()) {
        const own = records.get(node) ?? [];
        const synced = own.filter((one) => one.position > 0 && one.position <= position);
        for (const one of synced) one.position = 0;
        if (synced.length > 0) trace.push(['sync', node, own.indexOf(synced.at(-1)!) + 1]);
      }
    },
    logRecovered(tail: readonly unknown[], compacted: number) {
      const found = [...(histories.get(node) ?? []).slice(0, compacted), ...tail];
      histories.set(node, found);
      const texts = new Set(found.map((record) => JSON.stringify(record)));
      for (const { trace, records } of requests.values()) {
        const own = records.get(node) ?? [];
        const kept = own.filter(({ record }) => texts.has(JSON.stringify(record)));
        records.set(
          node,
          kept.map(({ record }) => ({ record, position: 0 })),
        );
        trace.push(['restart', node, kept.length]);
      }
    },
  });

  const listeners = {
    coordinatorLog: observeLog,
    participantLog: observeLog,
    began(gid: string, id: string, work) {
      const request = getRequest(id);
      request.gids.push(gid);
      byGid.set(gid, request);
      const readers = work.filter(({ changes }) => votesReadOnly && changes.length === 0);
      const toNodes = (shares) => new Set(shares.map(({ node }) => node));
      undecided.set(gid, readers.length === work.length ? 'reading' : 'writing');
      add(gid, (tx) => ['begin', tx, toNodes(work), toNodes(readers)]);
    },
    decided(_node, gid: string, outcome: string) {
      const state = undecided.get(gid);
      undecided.delete(gid);
      if (state === 'delegated' || (state === 'reading' && outcome === 'commit'))
        add(gid, (tx) => ['release', tx]);
      else if (outcome === 'abort') add(gid, (tx) => ['decideAbort', tx]);
    },
    resolved(node: number, gid: string, outcome: string) {
      add(gid, (tx) =>
        outcome === 'commit' ? ['isCommitted', tx, node] : ['abortBranch', tx, node, false],
      );
    },
    sending(from: number, to: number, message) {
      const { type, gid } = message;
      // A resource manager has reported that an earlier copy committed, so this one is dropped.
      if (type === 'BeginReply' && undecided.delete(gid)) add(gid, (tx) => ['decideAbort', tx]);
      if (type === 'OnePhase' && undecided.get(gid) !== 'delegated') {
        undecided.set(gid, 'delegated');
        add(gid, (tx) => ['delegate', tx, to]);
      }
      const body = toBody(message);
      if (body !== null)
        add(message.gid, (tx) => ['send', tx, from === COORDINATOR ? to : from, body]);
    },
  };
  const ignoreOthers = (own) => new Proxy(own, { get: (_, key) => own[key] ?? (() => undefined) });
  const monitor = ignoreOthers({ ...listeners, waits: ignoreOthers({}) });

  function createServer(context) {
    const { id } = context.env;
    size = context.servers.length;
    votesReadOnly = context.config.readOnlyVote;
    const node = PROTOCOLS.commit!.createServer({ ...context, monitor });
    return intercept(node, {
      onMessage(from, message) {
        const body = id === COORDINATOR ? toBody(message) : null;
        if (body !== null) add(message.gid, (tx) => ['receive', tx, from, body]);
      },
    });
  }

  /** An answer counts once the client has recorded it. The id of a request ends with its token. */
  function createClient(context) {
    const begins = new Map<string, Begin>();
    const env = intercept(context.env, {
      call(_to, message) {
        if (message.type === 'Begin') begins.set(message.request.split('/').at(-1), message);
      },
    });
    const complete = (token: number, outcome): void => {
      const begin = begins.get(String(token));
      // An audit may fail after it has committed, because it changes nothing.
      if (begin && (outcome.type === 'ok' || (outcome.type === 'fail' && begin.changes.length > 0)))
        getRequest(begin.request).trace.push(['answer', outcome.type === 'ok']);
      context.complete(token, outcome);
    };
    return PROTOCOLS.commit!.createClient({ ...context, env, complete });
  }

  runRecorded('commit', run, { createServer, createClient });
  return [...requests.values()].map(({ trace }) => trace);
}
