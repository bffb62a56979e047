// Overview: This folder has the black-box checks for user services. service-monitor.ts reads the
// simulated TCP state to find hung requests, services that did not recover and duplicated side
// effects. service-activity.ts records requests and process exits, and service-coverage.ts uses
// them to detect a run that tested nothing.

import type {
  EndedRun,
  Figure,
  InvariantDefinition,
  InvariantViolation,
} from '../../../protocols/kit/protocol.ts';
import type { NodeEnv, NodeId } from '../../../sim/engine/env.ts';
import { isCalled } from '../../../sim/engine/node-env.ts';
import type { Simulation } from '../../../sim/engine/simulation.ts';
import type { MachineFiles } from '../../../sim/files/machine-files.ts';
import { spokenIn } from '../../../sim/tcp/spoken.ts';
import type { TcpEnd } from '../../../sim/tcp/tcp-end.ts';
import type { TcpMachine } from '../../../sim/tcp/tcp-machine.ts';
import { because, fact, type Fact } from '../../../checker/verdict/fact.ts';
import { doneTwice, type DoneRequest } from './done-twice.ts';
import { findFinalExit, ServiceActivity } from './service-activity.ts';
import { quoteLogLine } from './service-notes.ts';
import { formatDuration } from '../../spec/units.ts';

export const REQUESTS_END = 'requests-end';
export const SERVICES_RETURN = 'services-return';
export const DONE_ONCE = 'done-once';

const invariant = (name: string, statement: string): InvariantDefinition => ({
  name,
  statement,
  source: 'every simulation with services',
});

/** The invariants that are checked in every simulation with services. */
export const SERVICE_INVARIANTS: readonly InvariantDefinition[] = [
  { ...invariant(REQUESTS_END, 'Every request gets a response or an error.'), from: 'healed' },
  {
    ...invariant(SERVICES_RETURN, 'A service that was killed listens on the same ports again.'),
    from: 'healed',
  },
  {
    ...invariant(DONE_ONCE, 'A retry does not make an HTTP stub execute one client request twice.'),
    atEnd: true,
  },
];

const REQUEST = /^([A-Z]+ \S+) HTTP\/1\.[01]\r\n/;
/** A request sent after the heal counts as hung only once it has waited this long. */
const PATIENCE_US = 1_000_000;
/** The recovery time in a `simTest()`. It equals the default `liveness` bound of a simulation. */
const TEST_PATIENCE_US = 10_000_000;
/**
 * The metric that counts the responses received by clients, or by services if there are no clients.
 */
export const ANSWERED = 'requests-answered';

/** The nodes that the service monitor observes. */
export interface Watched {
  /** The nodes that run user services, excluding clients. */
  readonly programs: ReadonlySet<string>;
  /** The name prefixes of the clients: `client` matches client1, client2, ... */
  readonly clients: readonly string[];
  /** Returns the requests that each HTTP stub has handled so far, by stub name. */
  readonly done: ReadonlyMap<string, () => readonly DoneRequest[]>;
}

/** The simulated TCP stack and file system of one machine. */
export interface Kernel {
  readonly tcp: TcpMachine;
  readonly files: MachineFiles;
}

interface Waiting {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: string;
  readonly sinceUs: number;
}

/** Checks {@link SERVICE_INVARIANTS} in one run. They apply to any service, whatever it does. */
export class ServiceWatch {
  readonly #watched: Watched;
  readonly #machines = new Map<NodeId, TcpMachine>();
  readonly #files = new Map<NodeId, MachineFiles>();
  /** The ports that each node listened on when it last stopped. */
  readonly #listened = new Map<NodeId, readonly number[]>();
  #simulation: Simulation | null = null;

  constructor(watched: Watched) {
    this.#watched = watched;
  }

  runs({ id }: NodeEnv, { tcp, files }: Kernel): void {
    this.#machines.set(id, tcp);
    this.#files.set(id, files);
    this.#simulation ??= tcp.host.simulation;
  }

  /** Call this when a node crashes, while its ports are still open. */
  ends(node: NodeId): void {
    const ports = this.#machines.get(node)?.ports ?? [];
    if (ports.length > 0) this.#listened.set(node, ports);
  }

  /**
   * Returns the services that have not recovered since the heal, and the requests that still hang.
   */
  unfinished(healedUs: number): InvariantViolation[] {
    return [...this.#silent(), ...this.#unanswered(healedUs)];
  }

  #silent(): InvariantViolation[] {
    return [...this.#listened].flatMap(([node, ports]) => {
      const { host, ports: now } = this.#machines.get(node)!;
      const missing = ports.filter((port) => !now.includes(port));
      if (missing.length === 0 || !this.#watched.programs.has(host.name)) return [];
      // The `no-exceptions` property already reports this crash.
      if (host.simulation.failures.some((failure) => failure.node === node)) return [];
      const isDown = host.program === null;
      const told = isDown
        ? describeExit(host)
        : fact`${host.name} restarted, but no longer listens on port ${missing}`;
      return [this.#violation(SERVICES_RETURN, told, [], [node])];
    });
  }

  #unanswered(healedUs: number): InvariantViolation[] {
    const nowUs = this.#simulation?.nowUs ?? 0;
    const all = [...this.#machines.values()].flatMap((machine) => this.#waitingOf(machine));
    const late = all.filter(({ sinceUs }) => sinceUs <= healedUs || nowUs - sinceUs > PATIENCE_US);
    const [first] = late.sort((a, b) => a.sinceUs - b.sinceUs);
    if (first === undefined) return [];
    // Blame the end of the wait chain: a service that is itself waiting is not the cause.
    const last = lastOf(first, all);
    const told = fact`${this.#nameOf(last.to)} never responded to ${last.request}, which ${this.#nameOf(last.from)} sent at ${formatDuration(last.sinceUs)}`;
    const others = late.filter((one) => one !== last);
    const reasons = [
      because('what it did last', this.#lastAct(last.to)),
      ...others.map((one) =>
        because(
          'waits, too',
          fact`${this.#nameOf(one.from)} is also waiting for ${this.#nameOf(one.to)}: ${one.request}, sent at ${formatDuration(one.sinceUs)}.`,
        ),
      ),
    ];
    return [this.#violation(REQUESTS_END, told, reasons, [last.from, last.to])];
  }

  #waitingOf(machine: TcpMachine): Waiting[] {
    const hung = this.#listHungBeforeCrash(machine);
    return [...machine.asked, ...hung].flatMap((end) => {
      const request = requestOf(end);
      const isProgram = this.#watched.programs.has(machine.host.name);
      // A service that lost power is not to blame: the client's keep-alive probes end that request.
      const isHeard = hung.includes(end) || (this.#machines.get(end.peer)?.serves(end) ?? false);
      if (request === null || (!isHeard && !isProgram)) return [];
      const { sinceUs } = end.unanswered!;
      return [{ from: machine.host.id, to: end.peer, request, sinceUs }];
    });
  }

  /** A client that throws after a timeout closes its connection, but the request still hung. */
  #listHungBeforeCrash({ host: { id, simulation } }: TcpMachine): readonly TcpEnd[] {
    if (simulation.failures.every(({ node }) => node !== id)) return [];
    return ServiceActivity.find(simulation)?.clients.get(id)?.hung ?? [];
  }

  /** Describes the node's last outgoing request or file system call, whichever came later. */
  #lastAct(node: NodeId): Fact {
    const machine = this.#machines.get(node);
    const name = this.#nameOf(node);
    const asked = machine?.lastAsked ?? null;
    const called = this.#files.get(node)?.lastCall ?? null;
    if (called !== null && called.atUs > (asked?.atUs ?? -1))
      return fact`The last action of ${name} was the file system call ${called.name}, at ${formatDuration(called.atUs)}.`;
    if (asked === null) return fact`${name} has sent no requests.`;
    const words = spokenIn(Buffer.from(asked.bytes).toString())?.words ?? 'unknown protocol';
    return fact`The last action of ${name} was a request to ${this.#nameOf(asked.peer)} (${words}), at ${formatDuration(asked.atUs)}.`;
  }

  /** Counts the responses, which shows the user that a run without faults did something. */
  figures(): Figure[] {
    const { clients } = this.#watched;
    const asking = [...this.#machines.values()].filter(
      ({ host }) => clients.length === 0 || clients.some((name) => isCalled(host.name, name)),
    );
    const answers = asking.reduce((sum, one) => sum + one.answers, 0);
    return [{ name: ANSWERED, unit: 'count', value: answers }];
  }

  /**
   * Returns the violations at the end of a run that has no liveness phase, such as a `simTest()`.
   */
  atEndOf({ faults, virtualUs }: EndedRun): InvariantViolation[] {
    const ends = faults.flatMap(({ startUs, endUs }) =>
      startUs === null ? [] : [endUs ?? Infinity],
    );
    const healedUs = Math.max(0, ...ends);
    const isOver = virtualUs - healedUs >= TEST_PATIENCE_US;
    return [...(isOver ? this.unfinished(healedUs) : []), ...this.judgeEnd()];
  }

  /** Checks for duplicated side effects. Call this when the run has ended. */
  judgeEnd(): InvariantViolation[] {
    const { trace } = this.#simulation ?? {};
    if (trace === undefined) return [];
    const isClient = (node: NodeId): boolean =>
      !this.#watched.programs.has(this.#nameOf(node)) &&
      !this.#watched.done.has(this.#nameOf(node));
    for (const [name, done] of this.#watched.done) {
      const twice = doneTwice(done(), trace, isClient);
      if (twice === null) continue;
      const { first, second, asked } = twice;
      const what = `${first.method} ${first.path} ${JSON.stringify(first.body)}`;
      const told = fact`${name} executed ${what} twice for one request from ${this.#nameOf(asked.node)}`;
      const reasons = [
        because(
          'asked once',
          fact`${this.#nameOf(asked.node)} sent the request at event ${asked.event}, ${formatDuration(asked.timeUs)} into the run.`,
        ),
        because(
          'done first',
          fact`${name} executed it at event ${first.event}, but the response was lost.`,
        ),
        because(
          'done again',
          fact`The retry had no matching Idempotency-Key header, so it was executed again at event ${second.event}.`,
        ),
      ];
      return [this.#violation(DONE_ONCE, told, reasons, [asked.node])];
    }
    return [];
  }

  #nameOf(node: NodeId): string {
    return this.#simulation!.nameOf(node);
  }

  #violation(
    name: string,
    told: Fact,
    reasons: readonly Fact[],
    nodes: readonly NodeId[],
  ): InvariantViolation {
    const anomaly = { ...told, kind: name };
    return { invariant: name, sentence: '', because: [], nodes, anomaly, reasons };
  }
}

function describeExit({ id, name, simulation }: TcpMachine['host']): Fact {
  const activity = ServiceActivity.find(simulation)?.services.get(id);
  const exit = activity && findFinalExit(activity);
  if (exit === undefined) return fact`${name} is down and was not restarted`;
  return fact`${name} exited with code ${exit.code} at ${formatDuration(exit.atUs)} and was not restarted.${quoteLogLine(exit.lastLogLine)}`;
}

function requestOf({ unanswered }: TcpEnd): string | null {
  if (unanswered === null) return null;
  return REQUEST.exec(Buffer.from(unanswered.bytes).toString('latin1'))?.[1] ?? null;
}

/** Follows the chain of waiting requests to its end, or until it forms a cycle. */
function lastOf(first: Waiting, all: readonly Waiting[]): Waiting {
  const seen = new Set([first]);
  for (let at = first; ;) {
    const next = all.find((one) => one.from === at.to && !seen.has(one));
    if (next === undefined) return at;
    seen.add(next);
    at = next;
  }
}
