// Runs the clients once without faults, and keeps their requests so that experiments can send them.

import { getRoute, maskIdentifiers } from '../../../services/wire/index.ts';
import { CallLog, isWrite, type Call } from '../../../sim/index.ts';
import { groupBy } from '../../../util/index.ts';

import type { Scenario } from '../../model/scenario.ts';
import { observeBaseline, type BaselineNode } from '../auto/baseline.ts';
import { findRecordedRequest, type RecordedRequest } from '../resilience/recorded-request.ts';
import { hasSucceeded } from '../resilience/service-state.ts';
import type { RequestChoice } from '../../model/experiment.ts';
import { listCredentials, parseRequest, type ParsedRequest } from './request-text.ts';
import { collectHashes, runUntil, startTrial } from './start-trial.ts';
import { watchSqliteCommits } from './stores/stored-data.ts';

/** A response that takes longer is a stream or a long poll, which cannot be compared. */
const MAX_RESPONSE_US = 5_000_000;

/** A request of a client. */
export interface Sample extends RecordedRequest, RequestChoice, ParsedRequest {
  readonly call: Call;
  /** When the client opened the connection or sent the request, since the end of set-up. */
  readonly atUs: number;
  /** From this time on, the ids and tokens in it exist. */
  readonly validFromUs: number;
  /** Its calls write, or it may write to memory, which no call shows. */
  readonly isWrite: boolean;
  /** Its response shows the state. A read that fills a cache is also a write. */
  readonly isRead: boolean;
  /** It succeeded, and not as a stream or a long poll. */
  readonly isUsable: boolean;
  /** The number of SQLite transactions that its receiver committed meanwhile. */
  readonly commitCount: number;
  /** The calls that services made to handle it. */
  readonly calls: readonly Call[];
}

export interface Recording {
  readonly nodes: readonly BaselineNode[];
  readonly samples: readonly Sample[];
  /** The calls of services that belong to no request, such as those of a worker. */
  readonly backgroundCalls: readonly Call[];
  /** See {@link collectHashes}. */
  readonly hashes: readonly string[];
}

const recordings = new WeakMap<Scenario, Recording>();

export function getRecording(scenario: Scenario): Recording {
  if (!recordings.has(scenario)) recordings.set(scenario, record(scenario));
  return recordings.get(scenario)!;
}

export function findSample({ samples }: Recording, { route, nth }: RequestChoice): Sample | null {
  // A route without an operation stands for all operations of its path.
  const own = samples.filter((one) => one.route === route);
  return (
    (own.length > 0 ? own : samples.filter(({ call }) => call.pattern === route))[nth - 1] ?? null
  );
}

/** Returns the request of a client that a call serves, or the call at which the chain ends. */
export function findRoot(call: Call): Call {
  return call.parent === null ? call : findRoot(call.parent);
}

/** Whether the call carries the application's data. */
export function isDataCall({ kind, routine }: Call): boolean {
  return kind === 'request' && routine === null;
}

/** It loads all packages afresh, so that it is the same in every thread. */
function record(scenario: Scenario): Recording {
  const run = startTrial(scenario, { schedule: [] });
  const hashes = collectHashes(run);
  const commits: { readonly node: number; readonly event: number }[] = [];
  watchSqliteCommits(run.world, ({ node }) => commits.push({ node, event: run.trace.events }));
  const { simulation } = run.world;
  const readBaseline = observeBaseline(run.world);
  runUntil(run, scenario.durationUs, 'recording the requests of the clients');
  const { nodes, calls: all, setupCallCount, originUs } = readBaseline();
  const calls = all.slice(setupCallCount).filter(isDataCall);
  const own = calls.filter(({ from }) => nodes[from]!.role === 'service');
  const byRoot = groupBy(own, findRoot);
  const counts = new Map<string, number>();
  const requests = calls
    .filter(
      ({ protocol, from, to }) =>
        protocol === 'http' && nodes[from]!.role === 'client' && nodes[to]!.role !== 'mock',
    )
    .flatMap((call) => {
      const request = findRecordedRequest(call);
      if (request === null) return [];
      const route = getRoute(call);
      const { sent, received, indexOnConnection } = call;
      const start = indexOnConnection === 1 ? CallLog.of(simulation).findConnect(call).sent : sent;
      counts.set(route, (counts.get(route) ?? 0) + 1);
      const made = byRoot.get(call) ?? [];
      const commitCount = commits.filter(
        ({ node, event }) =>
          node === call.to && event >= sent.event && event <= (call.answered?.event ?? 0),
      ).length;
      return {
        ...request,
        ...parseRequest(request.bytes),
        route,
        nth: counts.get(route)!,
        call,
        atUs: start.atUs - originUs,
        ...classify(call, made, commitCount),
        isUsable: hasSucceeded(call) && received!.atUs - sent.atUs < MAX_RESPONSE_US,
        calls: made,
        commitCount,
      };
    });
  const getValidFromUs = createValidityTest(requests, originUs);
  return {
    nodes,
    hashes,
    samples: requests.map((request) => ({ ...request, validFromUs: getValidFromUs(request) })),
    backgroundCalls: own.filter((call) => nodes[findRoot(call).from]!.role !== 'client'),
  };
}

/** The method, or the type of a GraphQL operation, decides only what the calls cannot show. */
function classify(
  request: Call,
  calls: readonly Call[],
  commitCount: number,
): Pick<Sample, 'isRead' | 'isWrite'> {
  const isSafe = request.effect === 'read';
  // A call to another service has the effect of the calls that this one makes.
  const last = calls.filter((call) => calls.every(({ parent }) => parent !== call));
  const hasWrites = commitCount > 0 || last.some(isWrite);
  const onlyReads =
    last.some(({ effect, protocol }) => effect === 'read' && protocol !== 'http') &&
    last.every(({ effect }) => effect === 'read' || effect === 'none');
  return { isWrite: hasWrites || !isSafe, isRead: isSafe || (onlyReads && !hasWrites) };
}

type Request = Omit<Sample, 'validFromUs'>;

/** Lists the parts of a request that may come from an earlier response. */
export function listTokens(request: ParsedRequest): string[] {
  const segments = request.path.split('?')[0]!.split('/');
  const items = segments.flatMap((segment, index) =>
    maskIdentifiers(segment) === '*' ? segments.slice(index - 1, index + 1).join('/') : [],
  );
  const ids = request.body.match(/"\w*(?:Id|_id)":\s*[^,}]+/g) ?? [];
  return [...items, ...ids];
}

/** A token that only one client uses may come from that client's last write before its first use. */
function createValidityTest(
  requests: readonly Request[],
  originUs: number,
): (request: Request) => number {
  const listAll = (request: Request): string[] => [
    ...listTokens(request),
    ...listCredentials(request),
  ];
  const sinceUs = new Map<string, { readonly client: number; us: number }>();
  const lastWriteUs = new Map<number, number>();
  for (const request of requests) {
    const { from, received } = request.call;
    for (const token of listAll(request)) {
      const known = sinceUs.get(token) ?? { client: from, us: lastWriteUs.get(from) ?? 0 };
      if (known.client !== from) known.us = 0;
      sinceUs.set(token, known);
    }
    if (request.call.effect !== 'read' && received !== null)
      lastWriteUs.set(from, received.atUs - originUs);
  }
  return (request) => Math.max(0, ...listAll(request).map((token) => sinceUs.get(token)!.us));
}
