// `requests-atomic`: a fault interrupts a write, which must then have happened completely or not at all.

import type { Interruption } from '../../scenario/model/experiment.ts';
import { getStartDateMs } from '../../scenario/spec/dates.ts';
import { runWithSameAttempts } from './attempt-counters.ts';
import { Comparison, VISIBLE, type Part } from './compare.ts';
import { findClosest, findIdDifference, type Difference, type Finding } from './finding.ts';
import {
  findHiddenChange,
  isOnlyCounted,
  type InterruptedRequest,
  type References,
} from './hidden-change.ts';
import { generalize } from './locations.ts';
import { listValues } from './noise.ts';
import { ErrorResponse } from './observe.ts';
import { atLook, stillShows } from './repair.ts';
import { hasIdempotencyHeader, mayHaveIdempotencyKey } from './request-text.ts';
import { Traces } from './traces.ts';
import {
  NotCovered,
  tryTrials,
  type Outcome,
  type Reference,
  type Steps,
  type TrialRunner,
} from './trial-runner.ts';
import { isServerError } from './trial.ts';
import { WriteTrials, type WriteOptions } from './write-trials.ts';

/** The parts that clients and mocks see before any further write. */
const STATE: readonly Part[] = ['reads', 'effects'];
const REPEATED = { summary: 'took effect twice', effect: 'repeated' } as const;
const HANDLED = 'was undone or marked as failed, which left traces';

export function* runInterruption(
  runner: TrialRunner,
  interruption: Interruption,
  accepted: readonly string[],
): Steps<Finding> {
  return yield* new WriteCheck(runner, interruption, accepted).run();
}

class WriteCheck {
  readonly #runner: TrialRunner;
  readonly #trials: WriteTrials;
  readonly #comparison: Comparison;

  constructor(runner: TrialRunner, interruption: Interruption, accepted: readonly string[]) {
    const { scenario } = runner;
    this.#runner = runner;
    this.#trials = new WriteTrials(runner, interruption);
    this.#comparison = new Comparison([this.#trials.sample], getStartDateMs(scenario), accepted);
  }

  *run(): Steps<Finding> {
    const trials = this.#trials;
    const comparison = this.#comparison;
    const [done, omitted] = yield* this.#runSerial({});
    if (!done.responses[0]!.isSuccess)
      throw new NotCovered('the request is refused when it is sent again');
    const isRetried = yield* this.#isRepeatable(done);
    const { outcome, call, description } = yield* trials.runInterrupted(done, isRetried);
    const references: References = [done, omitted];
    const judge = (): Difference | null => findDifference(comparison, outcome, references);
    const isFailure = (): boolean => judge()?.severity === 'failure';
    const learn = function* (serial: Reference, control: number): Steps<void> {
      references.push(yield* trials.runSerial(serial === done, { control }));
      comparison.learn(serial, references.at(-1)!);
    };
    if (judge() !== null) yield* learn(done, 1);
    // A restart alone changes some state, such as sessions in memory.
    const node = call?.from ?? trials.sample.call.to;
    const restarted =
      this.#runner.finish().world.simulation.hosts[node]!.boots > 1 ? node : undefined;
    if (isFailure() && restarted !== undefined) {
      references.push(yield* trials.runSerial(true, { restarted }));
      if (!comparison.matches(done, references.at(-1)!, VISIBLE))
        references.push(yield* trials.runSerial(false, { restarted }));
    }
    if (isFailure())
      yield* learn(
        findClosest(comparison, outcome, listPossible(outcome, [done, omitted]), VISIBLE),
        2,
      );
    let difference = judge();
    if (difference?.severity === 'failure') {
      const excuse = mayBeIntended(difference)
        ? yield* this.#findExcuse(outcome, references)
        : null;
      if (excuse !== null)
        difference = { severity: 'note', summary: excuse, places: difference.places };
      else difference = yield* this.#judgeLater(references, difference, { isRetried, restarted });
    }
    const { recording } = this.#runner;
    const request = { recording, trials, outcome, references, isRetried, restarted };
    if (difference?.severity === 'failure')
      difference = yield* this.#addStoredData(difference, request);
    const isDecided = difference?.severity === 'failure' || difference?.summary === HANDLED;
    const hidden = isDecided ? null : yield* findHiddenChange(comparison, request);
    const samples = [trials.sample];
    return {
      description,
      samples,
      outcome,
      references: [done, omitted],
      // The noise of other Redis keys could hide the change from the report.
      comparison: hidden === null ? comparison : comparison.withoutLearning(),
      call,
      difference: hidden ?? difference,
    };
  }

  *#runSerial(options: WriteOptions): Steps<References> {
    return [
      yield* this.#trials.runSerial(true, options),
      yield* this.#trials.runSerial(false, options),
    ];
  }

  /** A field may only look like an idempotency key, so it counts if a repeat without faults changes nothing. */
  *#isRepeatable(done: Reference): Steps<boolean> {
    const trials = this.#trials;
    if (hasIdempotencyHeader(trials.sample)) return true;
    if (!mayHaveIdempotencyKey(trials.sample)) return false;
    const repeated = yield* trials.runSerial(true, { isRetried: true });
    this.#comparison.learn(done, yield* trials.runSerial(true, { control: 1 }));
    return this.#comparison.matches(repeated, done, STATE);
  }

  /** Adds the stored data to a failure, so that its entries accept it there too and nowhere else. */
  *#addStoredData(failure: Difference, request: InterruptedRequest): Steps<Difference> {
    const { outcome, references } = request;
    const [done, omitted] = references;
    const comparison = this.#comparison;
    const { acceptance = failure.locations! } = failure;
    const hidden = yield* tryTrials(findHiddenChange(comparison.accepting(acceptance), request));
    const list = (serial: Reference, stored: readonly string[] = []): string[] => [
      ...comparison.listLocations(outcome, serial, VISIBLE),
      ...stored,
    ];
    return {
      ...failure,
      ...(failure.effect === 'partial' && hidden?.effect === 'repeated' && REPEATED),
      acceptance: [...acceptance, ...(hidden?.acceptance ?? [])],
      fields: {
        changed: outcome.responses[0]!.isSuccess ? [] : list(omitted, hidden?.fields!.changed),
        wrong: list(done, hidden?.fields!.wrong),
      },
    };
  }

  /** Returns the end of a note, if the behaviour of the service shows that the difference is intended. */
  *#findExcuse(outcome: Outcome, references: References): Steps<string | null> {
    if (yield* this.#isHandled(outcome, references, references[0])) return HANDLED;
    if (yield* this.#lacksOnlyIgnoredEffects(outcome, references))
      return 'did not reach a mock that it does not wait for';
    const request = {
      recording: this.#runner.recording,
      trials: this.#trials,
      outcome,
      references,
    };
    const counted = yield* runWithSameAttempts(this.#comparison, request);
    const [done, omitted] = references;
    if (
      counted &&
      findDifference(this.#comparison, outcome, [counted, omitted])?.severity !== 'failure'
    )
      return 'only raised a count of attempts';
    const serial = outcome.responses[0]!.isSuccess ? done : omitted;
    return (yield* isOnlyCounted(this.#comparison, this.#trials, outcome, serial))
      ? 'only counted against a rate limit'
      : null;
  }

  /**
   * Whether the service has recorded or undone the failure on purpose. That explains only the reads
   * that show the record, and the mocks that it told: all else must equal an undisturbed trial.
   */
  *#isHandled(outcome: Outcome, references: References, earlyDone: Outcome): Steps<boolean> {
    const [done, omitted] = references;
    const compare = (others: readonly Outcome[]): Traces =>
      new Traces(this.#comparison, outcome, { omitted, done: [done], others });
    const traces = compare(references);
    if (traces.hasRepeatedEffect) return false;
    const { isSuccess } = outcome.responses[0]!;
    // A label does not take back a charge.
    if (!isSuccess && traces.hasStandingEffect) return false;
    const comparison = this.#comparison;
    if (!references.some((one) => comparison.matches(outcome, one, ['followUps']))) return false;
    const controls = references.filter(({ responses: [serial] }) => isSuccess || serial === null);
    const differsOnlyIn = (reads: readonly string[]): boolean =>
      controls.some((one) =>
        comparison
          .listDifferences(outcome, one, ['reads'])
          .every(([, read]) => reads.includes(read)),
      );
    if (!isSuccess && traces.hasNewEffect && differsOnlyIn([])) return true;
    const isRecorded = ({ labelledReads }: Traces): boolean =>
      labelledReads.length > 0 && differsOnlyIn(labelledReads);
    if (!isRecorded(traces)) return false;
    // A label that the request also has while it is in progress shows only that it got stuck.
    const paused = yield* this.#trials.runPaused(earlyDone);
    return paused.length === 0
      ? outcome.hasCommittedAfterCrash === true
      : isRecorded(compare([...references, earlyDone, ...paused]));
  }

  /** A service that does not wait for a request, such as one for analytics, accepts its loss. */
  *#lacksOnlyIgnoredEffects(outcome: Outcome, [done]: References): Steps<boolean> {
    for (const [part, mock] of this.#comparison.listDifferences(outcome, done, [
      ...VISIBLE,
      'stored',
    ])) {
      const count = ({ effects }: Outcome): number => (effects[mock] as readonly unknown[]).length;
      if (part !== 'effects' || count(outcome) >= count(done)) return false;
      if (!(yield* this.#trials.ignoresMock(done, mock))) return false;
    }
    return true;
  }

  /** Returns what remains of a failure once sweepers have run, and what is pending has expired. */
  *#judgeLater(
    early: References,
    failure: Difference,
    options: WriteOptions,
  ): Steps<Difference | null> {
    const comparison = this.#comparison;
    const [done, omitted] = early;
    const late = yield* this.#trials.runInterruptedLate(done, options.isRetried!);
    const looks = [...late.later.keys()];
    const isUnchanged = looks.every((look) =>
      comparison.matches(late, atLook(late, look), [...STATE, 'stored']),
    );
    if (isUnchanged) return failure;
    const serial = yield* this.#runSerial({ restarted: options.restarted, isLate: true });
    const isVisible = !comparison.matches(done, omitted, STATE);
    for (const look of looks) {
      const references = serial.map((one) => atLook(one, look)) as References;
      // Once the effect of the request has expired too, all trials agree without any repair.
      if (look > 0 && isVisible && comparison.matches(references[0], references[1], STATE)) break;
      if (!references.every((one, index) => stillShows(early[index]!, one, failure))) continue;
      const outcome = atLook(late, look);
      const difference = findDifference(comparison, outcome, references);
      if (difference?.severity !== 'failure') return difference;
      if (mayBeIntended(difference) && (yield* this.#isHandled(outcome, references, done)))
        return { severity: 'note', summary: HANDLED, places: failure.places };
    }
    const { locations = [] } = failure;
    const changing = listChangingLocations(comparison, serial[0]);
    if (
      mayBeIntended(failure) &&
      locations.length > 0 &&
      locations.every((location) => changing.includes(location))
    )
      throw new NotCovered(`${locations[0]!} keeps changing without requests or faults`);
    return failure;
  }
}

/** Lists what differs at every look. Any delay changes such a value, so it needs an invariant. */
function listChangingLocations(comparison: Comparison, serial: Outcome): string[] {
  const looks = [serial, ...serial.later.map((_, look) => atLook(serial, look))];
  return looks
    .slice(1)
    .map((look, index) => comparison.listLocations(looks[index]!, look, STATE))
    .reduce((common, changed) => common.filter((location) => changed.includes(location)));
}

const mayBeIntended = ({ effect }: Difference): boolean => effect !== 'error' && effect !== 'ids';

/** A restart that breaks the read on its own is no excuse, so only the plain trials count. */
function findBrokenRead(
  comparison: Comparison,
  outcome: Outcome,
  [done, omitted]: References,
): Difference | null {
  const fails = ({ reads }: Outcome, place: string): boolean =>
    [reads[place]].flat().some((read) => read instanceof ErrorResponse && isServerError(read));
  const controls = listPossible(outcome, [done, omitted]);
  const places = comparison
    .listDifferences(outcome, done, ['reads'])
    .filter(([, place]) => fails(outcome, place) && !controls.some((one) => fails(one, place)));
  if (places.length === 0) return null;
  const locations = [...new Set(places.map(([, place]) => generalize(place)))];
  const summary = `left a state in which ${locations[0]!} keeps failing`;
  return { severity: 'failure', summary, effect: 'error', places, locations };
}

/** After a success, the request must have had its effect. */
function listPossible({ responses }: Outcome, references: readonly Reference[]): Reference[] {
  return references.filter(
    ({ responses: [serial] }) => !responses[0]!.isSuccess || serial !== null,
  );
}

/** Whether a read shows a number or a list that has moved further than the request moves it. */
function overshoots(
  comparison: Comparison,
  outcome: Outcome,
  [done, omitted]: References,
): boolean {
  const list = (one: Outcome): Map<string, string[]> => listValues(comparison.clean(one, 'reads'));
  const [own, after, before] = [list(outcome), list(done), list(omitted)];
  const count = (values: readonly string[] = []): number => values.length;
  const sum = (values: readonly string[] = []): number =>
    values.reduce((total, json) => total + Number(JSON.parse(json)), 0);
  return [...after.keys()].some((field) =>
    [count, sum].some((measure) => {
      const expected = measure(after.get(field));
      const step = expected - measure(before.get(field));
      return own.has(field) && step * (measure(own.get(field)) - expected) > 0;
    }),
  );
}

function findDifference(
  comparison: Comparison,
  outcome: Outcome,
  references: References,
): Difference | null {
  const broken = findBrokenRead(comparison, outcome, references);
  if (broken !== null) return broken;
  const { isSuccess, status } = outcome.responses[0]!;
  const [done, omitted] = references;
  const possible = listPossible(outcome, references);
  const visible = possible.filter((one) => comparison.matches(outcome, one, VISIBLE));
  const ids = findIdDifference(comparison, outcome, visible);
  if (ids !== null) return ids;
  if (visible.some((one) => comparison.matches(outcome, one, ['stored']))) return null;
  if (visible.length > 0) {
    const closest = findClosest(comparison, outcome, visible, ['stored']);
    return {
      severity: 'note',
      summary: 'left other stored data, such as a count of attempts or a record of the failure',
      places: comparison.listDifferences(outcome, closest, ['stored']),
    };
  }
  const fail = (
    summary: string,
    effect: NonNullable<Difference['effect']>,
    parts: readonly Part[],
  ): Difference => {
    const serial = listPossible(outcome, [omitted, done]);
    const closest = findClosest(comparison, outcome, serial, VISIBLE);
    // Accepting a mock hides less than accepting a read, which also shows the other writes.
    const narrowest = findClosest(comparison, outcome, [closest, ...serial], ['reads']);
    const [fewest] = [narrowest, ...serial]
      .filter((one) => one === narrowest || !comparison.matches(outcome, narrowest, ['reads']))
      .map((one) => comparison.listLocations(outcome, one, VISIBLE))
      .sort((one, other) => one.length - other.length);
    const differing = [done, closest].flatMap((one) =>
      comparison.listDifferences(outcome, one, parts),
    );
    const places = [...new Map(differing.map((place) => [place.join(), place])).values()];
    places.sort(([one], [other]) => parts.indexOf(one) - parts.indexOf(other));
    return {
      severity: 'failure',
      summary,
      effect,
      places,
      locations: comparison.listLocations(outcome, narrowest, VISIBLE),
      acceptance: fewest!,
    };
  };
  if (possible.some((one) => comparison.matches(outcome, one, STATE)))
    return fail('left a state in which later requests end differently', 'partial', [
      'followUps',
      'stored',
    ]);
  const parts = [...STATE, 'stored'] as const;
  const countEffects = ({ effects }: Outcome): number => Object.values(effects).flat().length;
  const traces = new Traces(comparison, outcome, { omitted, done: [done], others: [] });
  const hasMoreEffects = countEffects(outcome) > countEffects(done);
  if (
    traces.hasRepeatedEffect ||
    (hasMoreEffects && !traces.hasNewEffect) ||
    overshoots(comparison, outcome, references)
  )
    return fail(REPEATED.summary, REPEATED.effect, parts);
  // A run that never sent the request cannot read the item that it creates.
  const readsNewItem = Object.keys(outcome.reads).some((place) => !(place in omitted.reads));
  if (references.some((one) => comparison.matches(outcome, one, readsNewItem ? parts : STATE)))
    return fail(`got ${status!}, but had no effect`, 'lost', parts);
  const summary = isSuccess
    ? `got ${status!}, but its effect differs from that without a fault`
    : 'took effect only in part';
  return fail(summary, 'partial', parts);
}
