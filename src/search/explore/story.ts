import { writeDuration } from '../../scenario/spec/units.ts';
import type { FaultEntry, StepEntry } from '../../scenario/spec/schema.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { argOf, kindOf, timerOf, type Action } from './action.ts';
import type { Exploration } from './exploration.ts';
import { ExploredCluster, STEP_US, SYNC_US } from './explored-cluster.ts';
import type { SentMessage } from './held-messages.ts';

/** The deliveries of one message on a path. */
interface Journey {
  readonly sequence: number;
  readonly message: SentMessage;
  /**
   * Its one-based position among the messages of its type on its link, which is how a scenario file
   * identifies it.
   */
  readonly nth: number;
  readonly arrivesUs: number[];
  /** True if the path delivers or drops the message. Otherwise it stays in flight forever. */
  decided: boolean;
}

/**
 * Converts a path into an ordinary scenario, with an explicit time for every delivery, timeout,
 * crash and request. `run` reaches the same states, because the explorer's steps are the events of
 * that run.
 */
export function storyDocument(
  small: ScenarioDocument,
  exploration: Exploration,
  path: readonly Action[],
): ScenarioDocument {
  const teller = new Teller(exploration, path);
  const { script, faults } = teller.tell();
  const endUs = (path.length + 1) * STEP_US;
  return {
    ...small,
    seed: exploration.seed,
    duration: writeDuration(endUs),
    ...(script.length === 0 ? {} : { script }),
    ...(faults.length === 0 ? {} : { faults }),
  };
}

class Teller {
  readonly #exploration: Exploration;
  readonly #path: readonly Action[];
  readonly #names: readonly string[];
  readonly #journeys = new Map<number, Journey>();
  readonly #faults: FaultEntry[] = [];
  readonly #script: StepEntry[] = [];
  /** The number of operations written for each client so far. */
  readonly #begun: number[];
  /** For each server, the time at which its disk last stalled. */
  readonly #stalledUs = new Map<number, number>();

  constructor(exploration: Exploration, path: readonly Action[]) {
    this.#exploration = exploration;
    this.#path = path;
    const { servers, clients } = exploration.scenario;
    this.#names = [...servers, ...clients];
    this.#begun = clients.map(() => 0);
    if (exploration.bounds.syncs === 1)
      for (const [server] of servers.entries()) this.#stalledUs.set(server, 0);
  }

  tell(): { readonly script: StepEntry[]; readonly faults: FaultEntry[] } {
    const cluster = new ExploredCluster(this.#exploration, []);
    for (const [index, step] of this.#path.entries()) {
      this.#tellStep(cluster, step, (index + 1) * STEP_US);
      cluster.apply(step);
    }
    for (const [server, sinceUs] of this.#stalledUs) this.#tellStall(server, sinceUs, null);
    const journeys = [...this.#journeys.values()]
      .filter(({ decided }) => decided)
      .sort((one, other) => one.sequence - other.sequence)
      .map((journey) => this.#journeyEntry(journey));
    return { script: this.#script, faults: [...this.#faults, ...journeys] };
  }

  #tellStep(cluster: ExploredCluster, step: Action, atUs: number): void {
    const arg = argOf(step);
    const kind = kindOf(step);
    const at = writeDuration(atUs);
    const id = `step${atUs / STEP_US}`;
    switch (kind) {
      case 'deliver':
      case 'duplicate':
      case 'drop': {
        const journey = this.#journeyOf(cluster, arg);
        if (kind !== 'drop') journey.arrivesUs.push(atUs);
        journey.decided = true;
        return;
      }
      case 'request':
        this.#script.push(this.#operation(arg, id, at));
        return;
      case 'timer': {
        const [node, timer] = timerOf(step);
        const name = this.#exploration.timers[timer]!;
        this.#faults.push({ id, at, kind: 'fire-timer', target: this.#names[node]!, timer: name });
        return;
      }
      case 'wake':
        this.#faults.push({ id, at, kind: 'wake', target: this.#names[arg]! });
        return;
      case 'kill':
      case 'power-loss':
        this.#faults.push({ id, at, kind, target: this.#names[arg]! });
        return;
      case 'restart':
        this.#tellRestart(this.#names[arg]!, at);
        return;
      case 'sync':
        this.#tellStall(arg, this.#stalledUs.get(arg)!, atUs);
        this.#stalledUs.set(arg, atUs + SYNC_US);
    }
  }

  #journeyOf({ sent }: ExploredCluster, sequence: number): Journey {
    let journey = this.#journeys.get(sequence);
    if (journey === undefined) {
      const message = sent[sequence]!;
      const isAlike = ({ from, to, message: { type } }: SentMessage): boolean =>
        from === message.from && to === message.to && type === message.message.type;
      const nth = sent.slice(0, sequence + 1).filter(isAlike).length;
      journey = { sequence, message, nth, arrivesUs: [], decided: false };
      this.#journeys.set(sequence, journey);
    }
    return journey;
  }

  #journeyEntry({ sequence, message, nth, arrivesUs }: Journey): FaultEntry {
    const { from, to } = message;
    return {
      id: `message${sequence + 1}`,
      at: '0us',
      kind: 'message',
      type: message.message.type,
      from: this.#names[from]!,
      to: this.#names[to]!,
      ...(nth === 1 ? {} : { nth }),
      arrives: arrivesUs.map(writeDuration),
    };
  }

  #operation(client: number, id: string, at: string): StepEntry {
    const { scenario, operations } = this.#exploration;
    const index = this.#begun[client]!;
    this.#begun[client] = index + 1;
    const { f, key, value } = operations[client]![index]!;
    return {
      id,
      at,
      client: scenario.clients[client]!,
      do: f,
      ...(key === null ? {} : { key }),
      ...(value === null || value === undefined ? {} : { value }),
    };
  }

  /** Ends the server's most recent crash. */
  #tellRestart(server: string, until: string): void {
    const index = this.#faults.findLastIndex(
      ({ kind, target }) => target === server && (kind === 'kill' || kind === 'power-loss'),
    );
    this.#faults[index] = { ...this.#faults[index]!, until };
  }

  #tellStall(server: number, sinceUs: number, untilUs: number | null): void {
    const name = this.#names[server]!;
    this.#faults.push({
      id: `stall-${name}-${sinceUs}us`,
      at: writeDuration(sinceUs),
      kind: 'stalled-disk',
      target: name,
      ...(untilUs === null ? {} : { until: writeDuration(untilUs) }),
      mayMiss: true,
    });
  }
}
