// `requests-linearizable`: two requests overlap, and some serial order must explain the outcome.

import type { Call, Fault } from '../../../sim/index.ts';
import { selectNode } from '../systematic/fault-table.ts';
import {
  NotCovered,
  perturb,
  type TrialRunner,
  type Outcome,
  type Reference,
  type Steps,
} from './trial-runner.ts';
import { Comparison, VISIBLE, type Part } from './compare.ts';
import type { Race } from '../../model/experiment.ts';
import { listClosestDifferences, quoteCall, type Difference, type Finding } from './finding.ts';
import { approachLimit, createRepetitions, findLimit, type Limit } from './limit.ts';
import { chooseReads, observeState, type Read } from './observe.ts';
import { findSample, type Sample } from './recording.ts';
import type { Addressed, Response, Trial } from './trial.ts';
import { getStartDateMs } from '../../spec/dates.ts';
import { hasUnusualWrite, Traces } from './traces.ts';

/** The state is observed this long after the start, which is before most caches expire. */
const OBSERVE_AFTER_US = 4_000_000;
/** The pause between serial requests, in which background work ends. */
const SERIAL_GAP_US = 1_000_000;
const MIN_PAUSE_US = 100_000;
/** A longer pause would test timeouts and the expiry of locks. */
const MAX_PAUSE_US = 1_500_000;
/** Requests that reach a paused process are handled together when it resumes. */
const GATHER_US = 50_000;
const AGAIN = 'the first request, sent again';

/** The indexes of the requests that a serial trial sends. */
type Order = readonly number[];

const UNEXPLAINED_STATE = 'left a state that no serial order explains';

const LABELS = ['first', 'second'];

export function* runRace(runner: TrialRunner, race: Race): Steps<Finding> {
  const trials = new RaceTrials(runner, race);
  if (race.atLimit === true) yield* trials.findLimit();
  const forward = yield* trials.runSerial([0, 1]);
  if (!forward.responses[0]!.isSuccess && !forward.responses[1]!.isSuccess)
    throw new NotCovered('both requests are refused when they are sent again');
  const comparison = new Comparison(trials.samples, getStartDateMs(runner.scenario));
  const { outcome, call, description } = trials.runOverlapping(forward);
  const shown = [forward, yield* trials.runSerial([1, 0])];
  const finding = {
    description,
    samples: trials.samples,
    outcome,
    references: shown,
    comparison,
    call,
  };
  const judge = (references: readonly Reference[]): Difference | null =>
    findDifference(comparison, trials.samples, outcome, references);
  // Learning noise only removes differences, so a match needs no control run.
  if (judge(shown) !== null)
    comparison.learn(forward, yield* trials.runSerial([0, 1], { control: 1 }));
  if (judge(shown) === null) return { ...finding, difference: null };
  // A request that was refused or that failed may have had no effect.
  const references = [...shown];
  const succeeded = [0, 1].filter((index) => outcome.responses[index]!.isSuccess);
  const partial =
    succeeded.length === 0 ? [[], [0], [1]] : succeeded.length === 1 ? [succeeded] : [];
  for (const order of partial) references.push(yield* trials.runSerial(order));
  // Before it fails a run, the outcome is compared with other timings and more control runs.
  for (const order of [[0, 1], [1, 0], ...partial])
    for (const options of [{ control: 1 }, { gapUs: 0 }, { control: 2 }]) {
      if (judge(references)?.severity !== 'failure') break;
      const variant = yield* trials.runSerial(order, options);
      references.push(variant);
      if ('control' in options) comparison.learn(yield* trials.runSerial(order), variant);
    }
  const difference = judge(references);
  if (difference?.summary !== UNEXPLAINED_STATE || succeeded.length === 2)
    return { ...finding, difference };
  const omitted = yield* trials.runSerial([]);
  const done = [yield* trials.runSerial([0]), yield* trials.runSerial([1])];
  const traces = new Traces(comparison, outcome, { omitted, done, others: references });
  // After a server error, a new label may be a step at which the request got stuck.
  const isDeliberate =
    outcome.responses.every((one) => (one!.status ?? 500) < 500) ||
    hasUnusualWrite(outcome, references);
  const isUndone =
    !traces.hasRepeatedEffect && (traces.hasNewEffect || (traces.hasNewLabel && isDeliberate));
  return { ...finding, difference: isUndone ? { ...difference, severity: 'note' } : difference };
}

class RaceTrials {
  readonly samples: readonly [Sample, Sample];
  readonly #runner: TrialRunner;
  readonly #race: Race;
  readonly #cutUs: number;
  /** The node that receives each request. */
  readonly #nodes: readonly [number, number];
  readonly #reads: readonly Read[];
  #limit: Limit | null = null;

  constructor(runner: TrialRunner, race: Race) {
    const { recording } = runner;
    const [first, second] = race.requests.map((choice) => {
      const sample = findSample(recording, choice);
      if (sample === null)
        throw new NotCovered(`the clients do not send request ${choice.nth} of ${choice.route}`);
      return sample;
    }) as [Sample, Sample];
    this.#runner = runner;
    this.#race = race;
    this.samples = [first, second];
    this.#cutUs = Math.min(first.atUs, second.atUs);
    const { nodes } = recording;
    const replicas = [...nodes.keys()].filter(
      (node) => nodes[node]!.service === nodes[second.call.to]!.service,
    );
    const other = replicas.find((node) => node !== first.call.to);
    if (race.replicas === 2 && other === undefined)
      throw new NotCovered('the service has only one replica');
    const same = replicas.includes(first.call.to) ? first.call.to : second.call.to;
    this.#nodes = [first.call.to, race.replicas === 2 ? other! : same];
    this.#reads = chooseReads(
      recording,
      this.samples,
      this.#cutUs,
      race.replicas === 2 ? this.#nodes : [first.call.to],
    );
  }

  *findLimit(): Steps<void> {
    const repetitions = createRepetitions(this.#runner.recording, this.samples[0]);
    const key = ['limit', this.#race.requests[0]];
    this.#limit = yield* this.#runner.share(key, this.#cutUs, (trial) =>
      findLimit(trial, repetitions),
    );
    if (this.#limit === null)
      throw new NotCovered('the request has no limit that repeating it reaches');
  }

  *runSerial(order: Order, { control = 0, gapUs = SERIAL_GAP_US } = {}): Steps<Reference> {
    const { requests, atLimit } = this.#race;
    const isSymmetric =
      this.samples[0] === this.samples[1] && this.#nodes[0] === this.#nodes[1] && atLimit !== true;
    if (isSymmetric && order.join() === '1,0') {
      const forward = yield* this.runSerial([0, 1], { control, gapUs });
      return { ...forward, responses: forward.responses.toReversed(), label: 'second, then first' };
    }
    const key = ['serial', requests, atLimit, this.#nodes, order, control, gapUs];
    const outcome = yield* this.#runner.share(key, this.#cutUs, (trial) =>
      this.#run(trial, control, (sent) => {
        const started = sent.map(() => null) as (Started | null)[];
        for (const index of order) {
          if (index !== order[0]) trial.wait(gapUs);
          started[index] = trial.start(sent[index]!);
          started[index].finish();
        }
        return started;
      }),
    );
    const names = order.map((index) => LABELS[index]!);
    return {
      ...outcome,
      label: names.length === 2 ? names.join(', then ') : `${names[0] ?? 'neither'} alone`,
    };
  }

  runOverlapping(forward: Outcome): Pick<Finding, 'outcome' | 'call' | 'description'> {
    const { pauseAt } = this.#race;
    const runner = this.#runner;
    const planned = pauseAt === undefined ? null : runner.findCall(forward, pauseAt);
    const faults = planned === null ? this.#gather(forward) : [this.#pause(forward, planned)];
    const outcome = runner.disturb(this.#cutUs, faults, (trial) =>
      this.#run(trial, 0, ([first, second]) => {
        const startUs = trial.nowUs;
        const started = trial.start(first!);
        if (planned !== null) {
          const count = forward.calls.filter(({ sent }) => sent.event <= planned.sent.event).length;
          trial.wait(
            OBSERVE_AFTER_US,
            () => trial.listCalls(startUs)[count - 1]?.delivered != null,
          );
        }
        return [started, trial.start(second!)];
      }),
    );
    const call = pauseAt === undefined ? null : runner.findCall(outcome, pauseAt);
    return { outcome, call, description: this.#describe(call) };
  }

  #run(
    trial: Trial,
    control: number,
    send: (requests: readonly Addressed[]) => readonly (Started | null)[],
  ): Outcome {
    const repetitions = createRepetitions(this.#runner.recording, this.samples[0]);
    const next = this.#limit === null ? null : approachLimit(trial, repetitions, this.#limit);
    const requests = this.samples.map(({ bytes, port, original }, index) => ({
      ...(next === null ? { bytes, port, original } : repetitions(next + index)),
      node: this.#nodes[index]!,
    }));
    perturb(trial, control);
    const startUs = trial.nowUs;
    const started = send(requests);
    const responses = started.map((one) => one?.finish() ?? null);
    trial.wait(Math.max(startUs + OBSERVE_AFTER_US - trial.nowUs, SERIAL_GAP_US));
    const calls = trial.listCalls(startUs);
    const state = observeState(trial, this.#reads);
    // It reveals state that no read shows, such as the next number of a counter.
    const again = trial.send(requests.find((_, index) => this.samples[index]!.isWrite)!);
    const reads = { ...state.reads, [AGAIN]: (again.status ?? 500) < 400 ? again.body : 'refused' };
    const connections = started.map((one) => one?.connection() ?? null);
    return { ...state, reads, responses, connections, startUs, calls };
  }

  #pause(forward: Outcome, call: Call): Fault {
    const second = forward.calls.find(({ connection }) => connection === forward.connections[1]);
    const durationUs = (second?.received?.atUs ?? 0) - (second?.sent.atUs ?? 0);
    const delayUs = Math.min(
      Math.max(Math.ceil(durationUs / 5_000) * 10_000, 0) + MIN_PAUSE_US,
      MAX_PAUSE_US,
    );
    return this.#runner.pauseAt(forward, call, delayUs);
  }

  #gather({ startUs }: Outcome): Fault[] {
    return [...new Set(this.#nodes)].map((node, index) => ({
      id: `overlap${index === 0 ? '' : '-2'}`,
      start: { atUs: startUs },
      end: { forUs: GATHER_US },
      action: { kind: 'pause', target: selectNode(this.#runner.getName(node)) },
    }));
  }

  #describe(call: Call | null): string {
    const [first, second] = this.samples;
    const requests =
      first === second && this.#limit === null
        ? `${first.route} twice`
        : first.route === second.route
          ? `two requests ${first.route}`
          : `${first.route} and ${second.route}`;
    const where = this.#race.replicas === 2 ? ' to two replicas' : '';
    const { countdown } = this.#limit ?? {};
    const shortened =
      countdown == null
        ? ''
        : ` (${countdown.place}.${countdown.field} was lowered to get there sooner)`;
    const when = this.#limit === null ? '' : ` when only one more could succeed${shortened}`;
    const how =
      call === null ? ' at the same moment' : `, and paused the first after ${quoteCall(call)}`;
    return `sent ${requests}${where}${when}${how}`;
  }
}

type Started = ReturnType<Trial['start']>;

function findDifference(
  comparison: Comparison,
  samples: readonly Sample[],
  outcome: Outcome,
  references: readonly Reference[],
): Difference | null {
  const possible = references.filter((one) =>
    samples.every((_, index) =>
      allowsResponse(samples, index, outcome.responses[index]!, one.responses[index]!),
    ),
  );
  const describe = (
    severity: Difference['severity'],
    summary: string,
    among: readonly Reference[],
    parts: readonly Part[],
  ): Difference => ({
    severity,
    summary,
    places: listClosestDifferences(comparison, outcome, among, parts),
  });
  const everything = [...VISIBLE, 'stored'] as const;
  if (possible.length === 0)
    return outcome.responses.every((one) => one!.isSuccess)
      ? describe(
          'failure',
          'both succeeded, which they do in no serial order',
          references,
          everything,
        )
      : describe('failure', 'got responses that no serial order gives', references, everything);
  const visible = possible.filter((one) => comparison.matches(outcome, one, VISIBLE));
  if (visible.length === 0) return describe('failure', UNEXPLAINED_STATE, possible, everything);
  if (visible.some((one) => comparison.matches(outcome, one, ['stored']))) return null;
  // A response may show a state between the two requests, so it counts only with the stored data.
  const hasBodies = possible.some((one) => comparison.matches(outcome, one, ['bodies']));

  const isSeen = !hasBodies && samples.every(({ isWrite }) => isWrite);
  return isSeen
    ? describe(
        'failure',
        'got responses, and stored data, that no serial order explains',
        possible,
        ['bodies', 'stored'],
      )
    : describe(
        'note',
        'stored data that no serial order explains, although no read showed it',
        visible,
        ['stored'],
      );
}

/** @param serial Null if the serial trial did not send the request. */
function allowsResponse(
  samples: readonly Sample[],
  index: number,
  { status, isSuccess }: Response,
  serial: Response | null,
): boolean {
  const { method, isWrite } = samples[index]!;
  // A server error or a timeout leaves the effect open, and a read has none.
  if (status === null || status >= 500 || !isWrite) return true;
  // A response of another form may be a refusal, or show what the other request has done.
  if (!isSuccess) return status < 400 || serial?.isSuccess !== true;
  // Deleting twice leaves the same state, whatever the second response says.
  return serial?.isSuccess === true || (serial !== null && method === 'DELETE');
}
