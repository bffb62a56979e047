// Runs the trials of a race: the one with the overlap, and the serial ones that could explain it.

import type { Call } from '../../sim/index.ts';
import { compareText } from '../../util/index.ts';
import type { Race } from '../../scenario/model/experiment.ts';
import { mayWrite } from './call-relations.ts';
import type { Finding } from './finding.ts';
import { approachLimit, createRepetitions, findLimit, type Limit } from './limit.ts';
import { followLinks } from './links.ts';
import { toText } from './noise.ts';
import { observe, type Places, type Read } from './observe.ts';
import { awaitWork, listOverlapFaults, overlap } from './overlaps.ts';
import { chooseReads, findItemPath, listCreatedReads } from './reads.ts';
import { canBeSent, type Sample } from './recording.ts';
import { withPath } from './request-text.ts';
import { readStoredData, watchSqliteCommits } from './stores/stored-data.ts';
import {
  NotCovered,
  perturb,
  reportUnsent,
  type Outcome,
  type Reference,
  type Steps,
  type TrialRunner,
} from './trial-runner.ts';
import { address, type Started, type Trial } from './trial.ts';

/** The pause between serial requests. */
const SERIAL_GAP_US = 1_000_000;
const MAX_STEPS = 30;
const AGAIN = 'the first request, sent again';
const LABELS = ['first', 'second'];

/** The indexes of the requests that a serial trial sends. */
export type Order = readonly number[];

export interface SerialOptions {
  readonly control?: number;
  /** Whether the requests follow each other at once, and all background work comes after them. */
  readonly defersWork?: boolean;
  readonly isLate?: boolean;
}

type Script = (send: (index: number) => Started, startUs: number) => void;

export class RaceTrials {
  /** One for each request that is sent, also in a burst. */
  readonly samples: readonly Sample[];
  /** The orders in which all requests can be sent. */
  readonly orders: readonly [Order, ...Order[]];
  readonly #runner: TrialRunner;
  readonly #race: Race;
  readonly #observeAfterUs: number;
  /** The request at which the clients are stopped. */
  readonly #due: Sample;
  /** The node that receives each request. */
  readonly #nodes: readonly number[];
  readonly #reads: readonly Read[];
  #limit: Limit | null = null;

  constructor(runner: TrialRunner, race: Race, observeAfterUs: number) {
    const [first, second] = race.requests.map((choice) => runner.findSample(choice)) as [
      Sample,
      Sample?,
    ];
    this.#runner = runner;
    this.#race = race;
    this.#observeAfterUs = observeAfterUs;
    const isSecondDue =
      race.background === undefined &&
      race.sameItem !== true &&
      second !== undefined &&
      second.atUs < first.atUs;
    this.#due = isSecondDue ? second : first;
    this.samples =
      second === undefined
        ? Array.from({ length: race.burst ?? 1 }, () => first)
        : [first, race.sameItem === true ? withItemOf(second, first) : second];
    const forward = [...this.samples.keys()];
    // Beside background work, the second request follows the response to the first. But two jobs of
    // one kind may end in either order.
    const isReversible =
      second !== undefined &&
      (race.background === undefined || (second.route === first.route && canBeSent(second, first)));
    this.orders = isReversible ? [forward, [1, 0]] : [forward];
    this.#nodes = this.samples.map((_, index) => this.#chooseNode(index));
    const replicas = race.replicas === 2 ? this.#nodes : [first.call.to];
    this.#reads = chooseReads(runner.recording, [...new Set(this.samples)], this.#due, replicas);
  }

  *findLimit(): Steps<void> {
    const repetitions = createRepetitions(this.#runner.recording, this.samples[0]!);
    const key = ['limit', this.#race.requests[0]];
    this.#limit = yield* this.#runner.share(key, this.#due.atUs, (trial) =>
      findLimit(trial, repetitions),
    );
    if (this.#limit === null)
      throw new NotCovered('the request has no limit that repeating it reaches');
  }

  *runSerial(order: Order, options: SerialOptions = {}): Steps<Reference> {
    const { control = 0, defersWork = false, isLate = false } = options;
    const { pauseAt, ...race } = this.#race;
    const label = this.#name(order, defersWork);
    const isSymmetric =
      this.samples[0] === this.samples[1] &&
      this.#nodes[0] === this.#nodes[1] &&
      race.atLimit !== true;
    if (isSymmetric && order.join() === '1,0') {
      const forward = yield* this.runSerial([0, 1], options);
      return { ...forward, responses: forward.responses.toReversed(), label };
    }
    const awaited = race.background === 'paused' ? pauseAt : null;
    const key = ['serial', race, awaited, this.#observeAfterUs, order, control, defersWork, isLate];
    const outcome = yield* this.#runner.share(key, this.#due.atUs, (trial) =>
      this.#run(trial, { control, isLate }, (send, startUs) => {
        if (defersWork) trial.turns.setMode('closed');
        for (const index of order) {
          send(index).finish();
          if (index === order.at(-1)) break;
          if (defersWork) continue;
          if (index === 0) awaitWork(this.#runner, trial, this.#race, startUs);
          trial.wait(SERIAL_GAP_US);
          trial.settle();
        }
        trial.turns.setMode('serial');
      }),
    );
    return { ...outcome, label };
  }

  /** Returns the stored data before each request and after each of its writes, or null if it is refused. */
  *runStepwise(order: Order): Steps<Map<number, Places[] | null>> {
    const key = ['stepwise', this.#race, order];
    return yield* this.#runner.share(key, this.#due.atUs, (trial) => {
      const states = new Map<number, Places[] | null>();
      this.#run(trial, {}, (send) => {
        for (const index of order)
          states.set(
            index,
            stepThrough(trial, () => send(index)),
          );
      });
      return states;
    });
  }

  runOverlapping(forward: Outcome): Pick<Finding, 'outcome' | 'call' | 'description'> {
    const runner = this.#runner;
    const { pauseAt } = this.#race;
    if (pauseAt !== undefined) runner.findCall(forward, pauseAt);
    const faults = listOverlapFaults(runner, this.#race, forward);
    const { outcome, call } = runner.disturb(this.#due.atUs, faults, (trial) =>
      this.#overlap(trial, forward, {}),
    );
    if (pauseAt !== undefined && call === null) throw reportUnsent(pauseAt);
    return { outcome, call, description: this.#describe(call) };
  }

  /** Repeats the trial with the overlap, but with later looks or with nothing in its pause. */
  *runVariant(
    forward: Outcome,
    options: { readonly isLate: true } | { readonly isEmpty: true },
  ): Steps<Outcome> {
    const { outcome } = yield* this.#runner.share(
      ['variant', this.#race, this.#observeAfterUs, options],
      this.#due.atUs,
      (trial) => this.#overlap(trial, forward, options),
      listOverlapFaults(this.#runner, this.#race, forward),
    );
    return outcome;
  }

  #overlap(
    trial: Trial,
    forward: Outcome,
    { isLate = false, isEmpty = false },
  ): Pick<Finding, 'outcome' | 'call'> {
    let call: Call | null = null;
    const outcome = this.#run(trial, { isLate }, (send) => {
      call = overlap({ runner: this.#runner, trial, race: this.#race, forward, send, isEmpty });
    });
    return { outcome, call };
  }

  #run(trial: Trial, { control = 0, isLate = false }: SerialOptions, script: Script): Outcome {
    const { recording } = this.#runner;
    const { samples } = this;
    const repetitions = createRepetitions(recording, samples[0]!);
    const next = this.#limit === null ? null : approachLimit(trial, repetitions, this.#limit);
    const requests = samples.map((sample, index) =>
      address(next === null ? sample : repetitions(next + index), this.#nodes[index]!),
    );
    perturb(trial, control);
    const senders = requests.map((request) => trial.prepare(request));
    trial.settle();
    const startUs = trial.nowUs;
    const started = samples.map((): Started | null => null);
    const send = (index: number): Started => {
      const [first] = started;
      const { bytes } = requests[index]!;
      const { links } = samples[index]!;
      const values =
        first?.isDone() === true && next === null
          ? first.finish().values
          : new Map<string, string>();
      return (started[index] = senders[index]!(
        followLinks(bytes, links, samples[0]!.call, values),
      ));
    };
    script(send, startUs);
    const responses = started.map((one) => one?.finish() ?? null);
    awaitWork(this.#runner, trial, this.#race, startUs);
    const fromUs = this.#race.background === undefined ? startUs : trial.nowUs;
    trial.wait(Math.max(fromUs + this.#observeAfterUs - trial.nowUs, SERIAL_GAP_US));
    trial.settle();
    const created = next === null ? listCreatedReads(recording, samples, responses, this.#due) : [];
    const observed = observe(trial, {
      startUs,
      isLate,
      reads: [...this.#reads, ...created],
      // It reveals state that no read shows, such as the next number of a counter.
      followUp: () => {
        const { isSuccess, body } = trial.send(
          requests.find((_, index) => samples[index]!.isWrite) ?? requests[0]!,
        );
        return { [AGAIN]: isSuccess ? { body } : 'refused' };
      },
    });
    const calls = started.map((one) => one?.findCall() ?? null);
    return {
      ...observed,
      responses: this.#race.burst === undefined ? responses : sortResponses(responses),
      requests: calls,
      startUs,
    };
  }

  #chooseNode(index: number): number {
    const { nodes } = this.#runner.recording;
    const [first, own] = [this.samples[0]!.call.to, this.samples[index]!.call.to];
    const isReplica = (node: number): boolean => nodes[node]!.service === nodes[own]!.service;
    if (index === 0 || this.#race.replicas !== 2) return isReplica(first) ? first : own;
    const other = [...nodes.keys()].find((node) => isReplica(node) && node !== first);
    if (other === undefined) throw new NotCovered('the service has only one replica');
    return other;
  }

  #name(order: Order, defersWork: boolean): string {
    const { background, burst } = this.#race;
    if (burst !== undefined) return `${order.length} in a row`;
    if (background !== undefined && order.length === this.samples.length && order[0] === 0)
      return order.length === 1
        ? 'one at a time'
        : defersWork
          ? 'request, then work'
          : 'work, then request';
    const names = order.map((index) => LABELS[index]!);
    return names.length === 2 ? names.join(', then ') : `${names[0] ?? 'neither'} alone`;
  }

  #describe(call: Call | null): string {
    const [first, second] = this.samples as [Sample, Sample?];
    const { background, burst, replicas, sameItem } = this.#race;
    if (burst !== undefined) return `sent ${first.route} ${burst} times, three at a time`;
    const quoted = call === null ? '' : this.#runner.quote(call);
    if (background === 'paused')
      return `sent ${first.route}, paused the work that it set off after ${quoted}, and ${second === undefined ? 'let other work run' : `sent ${second.route}`} meanwhile`;
    if (background === 'running')
      return `sent ${first.route}${second === undefined ? ', and paused it' : ` and ${second.route}, and paused the second`} after ${quoted} while background work ran`;
    const requests =
      first === second && this.#limit === null
        ? `${first.route} twice`
        : first.route === second!.route
          ? `two requests ${first.route}`
          : `${first.route} and ${second!.route}${sameItem === true ? ' for one item' : ''}`;
    const where = replicas === 2 ? ' to two replicas' : '';
    const { countdown } = this.#limit ?? {};
    const shortened =
      countdown == null
        ? ''
        : ` (${countdown.place}.${countdown.field} was lowered to get there sooner)`;
    const when = this.#limit === null ? '' : ` when only one more could succeed${shortened}`;
    const how = call === null ? ' at the same moment' : `, and paused the first after ${quoted}`;
    return `sent ${requests}${where}${when}${how}`;
  }
}

function stepThrough(trial: Trial, send: () => Started): Places[] | null {
  const { world, background } = trial;
  const states = [readStoredData(world)];
  const commits = (call: Call): boolean =>
    call.transaction === null ? mayWrite(call) : call.transaction.end === call;
  const started = send();
  while (!started.isDone() && states.length < MAX_STEPS) {
    const pause = trial.pause((call) => !background.includes(call), commits);
    let hasCommitted = false;
    const stop = watchSqliteCommits(world, () => {
      hasCommitted = true;
      world.simulation.stop();
    });
    trial.wait(SERIAL_GAP_US, () => hasCommitted || pause.call !== null || started.isDone());
    stop();
    states.push(readStoredData(world));
    trial.act('resume', () => {
      pause.end();
    });
  }
  const { isSuccess } = started.finish();
  trial.wait(SERIAL_GAP_US);
  trial.settle();
  return isSuccess ? [...states, readStoredData(world)] : null;
}

function withItemOf(request: Sample, other: Sample): Sample {
  const path = findItemPath(request, other);
  if (path === null) throw new NotCovered(`${other.route} names no item for ${request.route}`);
  const links = request.links.filter(
    ({ context, value }) => !request.path.includes(context + value),
  );
  return { ...request, path, links, bytes: withPath(request.bytes, path) };
}

/** Equal requests can take each other's place. */
function sortResponses(responses: Outcome['responses']): Outcome['responses'] {
  const rank = (one: Outcome['responses'][number]): string =>
    one === null ? '2' : `${Number(!one.isSuccess)} ${one.status} ${toText(one.body)}`;
  return responses.toSorted((one, other) => compareText(rank(one), rank(other)));
}
