import { because, fact, type Fact } from '../../checker/index.ts';
import type { ReportViolation } from '../../protocols/index.ts';
import { getRoute } from '../wire/index.ts';
import {
  CallLog,
  type Call,
  type FaultReport,
  type MachineFiles,
  type NodeId,
  type Simulation,
  type TcpEnd,
  type TcpMachine,
  type ContextKey,
} from '../../sim/index.ts';
import type { World } from '../../scenario/run/world.ts';
import { formatDuration } from '../../scenario/spec/units.ts';
import { nameService, ServiceActivity } from '../activity/service-activity.ts';
import { NO_HUNG_REQUESTS } from '../../scenario/model/property-names.ts';

/** It exceeds the usual long polls and timeouts, but not the 5 minutes after which `fetch` gives up. */
const MAX_REQUEST_US = 240_000_000;
/** The run does not wait for a request that was sent after the faults and is younger than this. */
const MIN_AGE_US = 1_000_000;
/** The recovery time in a `simTest()`. It equals the default `liveness` bound of a simulation. */
const TEST_RECOVERY_US = 10_000_000;
const MIN_POLL_US = 10_000;

interface PendingRequest {
  readonly from: NodeId;
  readonly end: TcpEnd;
  readonly call: Call;
  readonly sinceUs: number;
}

const HUNG_REQUESTS: ContextKey<HungRequests> = Symbol('hung requests');

/**
 * Returns the time at which the faults of a run without a liveness phase ended, or null if the
 * services have not had enough time to recover since.
 */
export function findEndOfFaults(faults: readonly FaultReport[], nowUs: number): number | null {
  const ends = faults.map(({ startUs, endUs }) => (startUs === null ? 0 : (endUs ?? Infinity)));
  const healedUs = Math.max(0, ...ends);
  return nowUs - healedUs >= TEST_RECOVERY_US ? healedUs : null;
}

/** Checks `no-hung-requests`. Only waiting can tell a slow request from one that never ends. */
export class HungRequests {
  /** Whether the run continues only for the outstanding requests. */
  isWaiting = false;
  readonly #programs: ReadonlySet<string>;
  readonly #report: ReportViolation;
  readonly #machines = new Map<NodeId, TcpMachine>();
  readonly #files = new Map<NodeId, MachineFiles>();
  #hasChecked = false;

  /** @param programs The nodes that run user services. */
  constructor(programs: ReadonlySet<string>, report: ReportViolation) {
    this.#programs = programs;
    this.#report = report;
  }

  /** Returns undefined for a run without services, or whose invariants are turned off. */
  static find(simulation: Simulation): HungRequests | undefined {
    return simulation.context.get(HUNG_REQUESTS);
  }

  onStart(machine: TcpMachine, files: MachineFiles): void {
    const { id, simulation } = machine.host;
    simulation.context.set(HUNG_REQUESTS, this);
    this.#machines.set(id, machine);
    this.#files.set(id, files);
  }

  /** Waits for the requests that are outstanding now, reports those that hang, and calls `then`. */
  check(world: World, then: () => void): void {
    if (this.isWaiting) return;
    const { simulation, scenario } = world;
    const healedUs = this.#hasChecked || simulation.stopped ? null : findHeal(world);
    this.#hasChecked = true;
    if (healedUs === null) {
      then();
      return;
    }
    const startUs = simulation.elapsedUs;
    const boundUs = healedUs + (scenario.livenessUs ?? 0);
    const maxRequestUs = Math.max(MAX_REQUEST_US, scenario.livenessUs ?? 0);
    const poll = (awaited: readonly PendingRequest[]): void => {
      const nowUs = simulation.elapsedUs;
      const pending = this.#listPending().filter(({ call }) =>
        awaited.some((one) => one.call === call),
      );
      const leftUs = Math.max(boundUs, (pending[0]?.sinceUs ?? 0) + maxRequestUs) - nowUs;
      this.isWaiting = pending.length > 0 && leftUs > 0;
      if (this.isWaiting) {
        // Minutes of further requests would only slow down the run and lengthen its report.
        if (nowUs >= boundUs) closeClients(simulation);
        const pauseUs = Math.min(leftUs, MIN_POLL_US + Math.floor((nowUs - startUs) / 10));
        simulation.control(simulation.nowUs + pauseUs, 'outstanding requests', () => {
          poll(pending);
        });
        return;
      }
      // A service that is itself waiting is rarely the cause, but a known hang must not hide its own.
      const causes = pending.map((one) => findEndOfChain(one, pending));
      for (const one of new Set([...causes, ...(scenario.runsToEnd === true ? pending : [])]))
        this.#reportHang(simulation, one, pending);
      then();
    };
    poll(
      this.#listPending().filter(
        ({ sinceUs }) => sinceUs <= healedUs || startUs - sinceUs > MIN_AGE_US,
      ),
    );
  }

  /** Lists the HTTP requests whose response has not begun, the oldest first. */
  #listPending(): PendingRequest[] {
    const all = [...this.#machines.values()].flatMap((machine) => {
      const { id, name, simulation } = machine.host;
      const log = CallLog.of(simulation);
      const timedOut = listTimedOutBeforeCrash(machine);
      return [...machine.outgoingConnections, ...timedOut].flatMap((end) => {
        // A service that lost power is not to blame: the client's keep-alive probes end that request.
        const isDelivered =
          timedOut.includes(end) || (this.#machines.get(end.peer)?.serves(end) ?? false);
        if (!isDelivered && !this.#programs.has(name)) return [];
        return log
          .listCalls(end.route.connection)
          .filter((call) => call.ended === null || timedOut.includes(end))
          .filter((call) => this.#awaitsResponse(call, simulation))
          .map((call) => ({
            from: id,
            end,
            call,
            sinceUs: simulation.toElapsedUs(call.sent.atUs),
          }));
      });
    });
    return all.sort((a, b) => a.sinceUs - b.sinceUs);
  }

  #awaitsResponse(
    { http, returned, protocol, pattern, to }: Call,
    simulation: Simulation,
  ): boolean {
    if (http === null || returned !== null || http.isReset === true) return false;
    if (http.version === 2 && http.request?.isComplete !== true) return false;
    if (protocol !== 'grpc') return true;
    // A stream looks like a hung call until its first message. Only a method that has ended is none.
    const hasEnded = (other: Call): boolean =>
      other.pattern === pattern && other.http?.grpcStatus === 0;
    return (
      http.status === null &&
      this.#programs.has(simulation.nameOf(to)) &&
      CallLog.of(simulation).calls.some(hasEnded)
    );
  }

  #reportHang(simulation: Simulation, last: PendingRequest, hung: readonly PendingRequest[]): void {
    const nameOf = (node: NodeId): string => simulation.nameOf(node);
    const { from, end, call, sinceUs } = last;
    const message = fact`${nameOf(end.peer)} never responded to ${call.text}, which ${nameOf(from)} sent at ${formatDuration(sinceUs)}`;
    // A service whose calls stopped in the first half of the wait is not about to finish.
    const lastCallUs = simulation.toElapsedUs(
      findLastRequest(simulation, end.peer)?.sent.atUs ?? Infinity,
    );
    const isStalled = lastCallUs < (sinceUs + simulation.elapsedUs) / 2;
    const advice = isStalled
      ? ''
      : ' If it may take longer, increase `liveness` or give the request a timeout.';
    const reasons = [
      because('what it did last', this.#describeLastAction(simulation, end.peer)),
      ...hung
        .filter((one) => one !== last)
        .map((one) =>
          because(
            'waits, too',
            fact`${nameOf(one.from)} is also waiting for ${nameOf(one.end.peer)}: ${one.call.text}, sent at ${formatDuration(one.sinceUs)}.`,
          ),
        ),
      ...this.#describeHalfOpen(simulation, last).map((one) => because('half-open', one)),
      because(
        'waited',
        fact`The run waited ${formatDuration(simulation.elapsedUs - sinceUs)} for it.${advice}`,
      ),
    ];
    this.#report({
      invariant: NO_HUNG_REQUESTS,
      sentence: '',
      because: [],
      nodes: [from, end.peer],
      anomaly: { ...message, kind: NO_HUNG_REQUESTS },
      identity: {
        kind: NO_HUNG_REQUESTS,
        place: {
          route: getRoute(call),
          service: nameService(simulation, end.peer),
          peer: nameService(simulation, from),
        },
      },
      reasons,
    });
  }

  /** Describes a half-open connection that carries the request, or a later call of its service. */
  #describeHalfOpen(simulation: Simulation, { end, sinceUs }: PendingRequest): Fact[] {
    const calls = this.#machines.get(end.peer)?.outgoingConnections ?? [];
    const isUnanswered = ({ sent, returned, expectsResponse }: Call): boolean =>
      expectsResponse && returned === null && simulation.toElapsedUs(sent.atUs) >= sinceUs;
    const dead = [end, ...calls].find(
      (one) =>
        CallLog.of(simulation).listCalls(one.route.connection).some(isUnanswered) &&
        this.#machines.get(one.host.id)!.isHalfOpen(one),
    );
    if (dead === undefined) return [];
    return [
      fact`${dead.host.name} is waiting on a half-open connection, which ${simulation.nameOf(dead.peer)} no longer has. Set a timeout for the call, or enable TCP keep-alive with a short delay.`,
    ];
  }

  /** Describes the node's last outgoing request or file system call, whichever came later. */
  #describeLastAction(simulation: Simulation, node: NodeId): Fact {
    const formatTime = (atUs: number): string => formatDuration(simulation.toElapsedUs(atUs));
    const name = simulation.nameOf(node);
    const request = findLastRequest(simulation, node);
    const fileCall = this.#files.get(node)?.lastCall ?? null;
    if (fileCall !== null && fileCall.atUs > (request?.sent.atUs ?? -1))
      return fact`The last action of ${name} was the file system call ${fileCall.name}, at ${formatTime(fileCall.atUs)}.`;
    if (request === undefined) return fact`${name} has sent no requests.`;
    const summary = request.protocol === 'unknown' ? 'unknown protocol' : request.text;
    return fact`The last action of ${name} was a request to ${simulation.nameOf(request.to)} (${summary}), at ${formatTime(request.sent.atUs)}.`;
  }
}

/** Returns the time at which the faults ended, or null if the check does not apply to the run. */
function findHeal({ scenario, faults, simulation, healUs }: World): number | null {
  if (scenario.livenessUs !== null) return healUs;
  const { from } = scenario.subject.invariants.find(({ name }) => name === NO_HUNG_REQUESTS)!;
  return from === undefined ? findEndOfFaults(faults.reports(), simulation.elapsedUs) : null;
}

function findLastRequest(simulation: Simulation, node: NodeId): Call | undefined {
  return CallLog.of(simulation).calls.findLast(
    ({ from, kind }) => from === node && (kind === 'request' || kind === 'handshake'),
  );
}

function closeClients(simulation: Simulation): void {
  for (const client of ServiceActivity.find(simulation)?.clients.values() ?? [])
    client.isClosing = true;
}

/** A client that throws after a timeout closes its connection, but the request still hung. */
function listTimedOutBeforeCrash({ host: { id, simulation } }: TcpMachine): readonly TcpEnd[] {
  if (simulation.failures.every(({ node }) => node !== id)) return [];
  return ServiceActivity.find(simulation)?.clients.get(id)?.hung ?? [];
}

/** Follows the chain of waiting requests to its end, or until it forms a cycle. */
function findEndOfChain(first: PendingRequest, all: readonly PendingRequest[]): PendingRequest {
  const seen = new Set<PendingRequest>();
  for (let current = first; ;) {
    seen.add(current);
    const next = all.find((one) => one.from === current.end.peer && !seen.has(one));
    if (next === undefined) return current;
    current = next;
  }
}
