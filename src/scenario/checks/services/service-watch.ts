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
import { ServiceActivity } from './service-activity.ts';
import { formatDuration } from '../../spec/units.ts';

export const REQUESTS_END = 'requests-end';
export const SERVICES_RETURN = 'services-return';
export const DONE_ONCE = 'done-once';

const invariant = (name: string, statement: string): InvariantDefinition => ({
  name,
  statement,
  source: 'every simulation with services',
});

/** What every simulation with services is judged by. */
export const SERVICE_INVARIANTS: readonly InvariantDefinition[] = [
  { ...invariant(REQUESTS_END, 'every request gets an answer, or an error'), from: 'healed' },
  { ...invariant(SERVICES_RETURN, 'who was killed listens again as before'), from: 'healed' },
  {
    ...invariant(DONE_ONCE, 'no service of others does twice what was asked for once'),
    atEnd: true,
  },
];

const REQUEST = /^([A-Z]+ \S+) HTTP\/1\.[01]\r\n/;
/** Whoever has been waiting for less may just be served. */
const PATIENCE_US = 1_000_000;
/** As `liveness` of a scenario by default. */
const TEST_PATIENCE_US = 10_000_000;
/** The figure that counts requests of clients with an answer; where there are no clients, those of services. */
export const ANSWERED = 'requests-answered';

/** The services of a simulation, and who stands beside them. */
export interface Watched {
  /** Nodes that run people's own programs, clients not among them. */
  readonly programs: ReadonlySet<string>;
  /** Names of clients: `client` means client1, client2, ... */
  readonly clients: readonly string[];
  /** What services of others have done so far, by their names. */
  readonly done: ReadonlyMap<string, () => readonly DoneRequest[]>;
}

/** What one machine's kernel knows of its process. */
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

/** Looks in one run whether services do what any service must, whatever it is for. */
export class ServiceWatch {
  readonly #watched: Watched;
  readonly #machines = new Map<NodeId, TcpMachine>();
  readonly #files = new Map<NodeId, MachineFiles>();
  /** Where each listened when it was last stopped. */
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

  /** Called while its ports are still open. */
  ends(node: NodeId): void {
    const ports = this.#machines.get(node)?.ports ?? [];
    if (ports.length > 0) this.#listened.set(node, ports);
  }

  /** After the heal: what has not come to its end yet. */
  unfinished(healedUs: number): InvariantViolation[] {
    return [...this.#silent(), ...this.#unanswered(healedUs)];
  }

  #silent(): InvariantViolation[] {
    return [...this.#listened].flatMap(([node, ports]) => {
      const { host, ports: now } = this.#machines.get(node)!;
      const missing = ports.filter((port) => !now.includes(port));
      if (missing.length === 0 || !this.#watched.programs.has(host.name)) return [];
      // Of an exception the run tells already.
      if (host.simulation.failures.some((failure) => failure.node === node)) return [];
      const isDown = host.program === null;
      const told = isDown
        ? fact`${host.name} did not come back: it ended by itself, and nobody starts it again`
        : fact`${host.name} came back, and no longer listens on port ${missing}`;
      return [this.#violation(SERVICES_RETURN, told, [], [node])];
    });
  }

  #unanswered(healedUs: number): InvariantViolation[] {
    const nowUs = this.#simulation?.nowUs ?? 0;
    const all = [...this.#machines.values()].flatMap((machine) => this.#waitingOf(machine));
    const late = all.filter(({ sinceUs }) => sinceUs <= healedUs || nowUs - sinceUs > PATIENCE_US);
    const [first] = late.sort((a, b) => a.sinceUs - b.sinceUs);
    if (first === undefined) return [];
    // Who waits for one that waits itself is not the mistake.
    const last = lastOf(first, all);
    const told = fact`${this.#nameOf(last.from)} has waited for ${this.#nameOf(last.to)} since ${formatDuration(last.sinceUs)}, on ${last.request}`;
    const others = late.filter((one) => one !== last);
    const reasons = [
      because('what it did last', this.#lastAct(last.to)),
      ...others.map((one) =>
        because(
          'waits, too',
          fact`${this.#nameOf(one.from)} waits for ${this.#nameOf(one.to)} since ${formatDuration(one.sinceUs)}, on ${one.request}.`,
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

  /** By what it asked for last, or called of its files, whichever came later. */
  #lastAct(node: NodeId): Fact {
    const machine = this.#machines.get(node);
    const name = this.#nameOf(node);
    const asked = machine?.lastAsked ?? null;
    const called = this.#files.get(node)?.lastCall ?? null;
    if (called !== null && called.atUs > (asked?.atUs ?? -1))
      return fact`${name} called ${called.name} of its files last, ${formatDuration(called.atUs)} into the run.`;
    if (asked === null) return fact`${name} has asked nobody for anything.`;
    const words = spokenIn(Buffer.from(asked.bytes).toString())?.words ?? 'something';
    return fact`${name} asked ${this.#nameOf(asked.peer)} last, for ${words}, ${formatDuration(asked.atUs)} into the run.`;
  }

  /** Of a run without any fault the user sees by this that something happened. */
  figures(): Figure[] {
    const { clients } = this.#watched;
    const asking = [...this.#machines.values()].filter(
      ({ host }) => clients.length === 0 || clients.some((name) => isCalled(host.name, name)),
    );
    const answers = asking.reduce((sum, one) => sum + one.answers, 0);
    return [{ name: ANSWERED, unit: 'count', value: answers }];
  }

  /** What is wrong when a run ends that nobody prolongs after its faults, as one of a test. */
  atEndOf({ faults, virtualUs }: EndedRun): InvariantViolation[] {
    const ends = faults.flatMap(({ startUs, endUs }) =>
      startUs === null ? [] : [endUs ?? Infinity],
    );
    const healedUs = Math.max(0, ...ends);
    const isOver = virtualUs - healedUs >= TEST_PATIENCE_US;
    return [...(isOver ? this.unfinished(healedUs) : []), ...this.judgeEnd()];
  }

  /** When the run is over. */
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
      const told = fact`${name} did ${what} twice for one request of ${this.#nameOf(asked.node)}`;
      const reasons = [
        because(
          'asked once',
          fact`${this.#nameOf(asked.node)} asked at event ${asked.event}, ${formatDuration(asked.timeUs)} into the run.`,
        ),
        because(
          'done first',
          fact`${name} did it at event ${first.event}, and its answer was lost.`,
        ),
        because(
          'done again',
          fact`It was asked again without an idempotency-key that both have, and did it at event ${second.event}.`,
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

function requestOf({ unanswered }: TcpEnd): string | null {
  if (unanswered === null) return null;
  return REQUEST.exec(Buffer.from(unanswered.bytes).toString('latin1'))?.[1] ?? null;
}

/** Follows who waits for whom to the end, which a circle does not have. */
function lastOf(first: Waiting, all: readonly Waiting[]): Waiting {
  const seen = new Set([first]);
  for (let at = first; ;) {
    const next = all.find((one) => one.from === at.to && !seen.has(one));
    if (next === undefined) return at;
    seen.add(next);
    at = next;
  }
}
