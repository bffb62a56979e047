// `requests-atomic`: a fault interrupts a write, which must then have happened completely or not at all.

import type { Call, Fault } from '../../../sim/index.ts';
import { kill, resetConnection } from '../systematic/fault-table.ts';
import {
  NotCovered,
  perturb,
  type TrialRunner,
  type Outcome,
  type Reference,
  type Steps,
} from './trial-runner.ts';
import { Comparison, VISIBLE } from './compare.ts';
import { SQLITE_COMMIT, type Interruption } from '../../model/experiment.ts';
import { listClosestDifferences, quoteCall, type Difference, type Finding } from './finding.ts';
import { chooseReads, observeState, type Read } from './observe.ts';
import { findSample, type Sample } from './recording.ts';
import { hasIdempotencyHeader, mayHaveIdempotencyKey } from './request-text.ts';
import { watchSqliteCommits } from './stores/stored-data.ts';
import type { Addressed, Response, Trial } from './trial.ts';
import { getStartDateMs } from '../../spec/dates.ts';
import { hasUnusualWrite, Traces } from './traces.ts';

/** The time for recovery. The first exceeds the usual intervals of redelivery, and the second those of sweepers. */
const RECOVERY_US = [75_000_000, 330_000_000] as const;
const DOWNTIME_US = 500_000;

/** A serial trial restarts the service this long after the request. */
const RESTART_AFTER_US = 10_000_000;
/** A paused request is observed for at most this long, which is less than most timeouts. */
const PAUSE_US = 1_500_000;
/** The server executes a call within this time. */
const EXECUTION_US = 20_000;
const RETRY_PAUSES_US = [3_000_000, 10_000_000, 30_000_000];

export function* runInterruption(runner: TrialRunner, interruption: Interruption): Steps<Finding> {
  const first = yield* check(runner, new WriteTrials(runner, interruption, RECOVERY_US[0]), false);
  if (first.difference?.severity !== 'failure') return first;
  return yield* check(runner, new WriteTrials(runner, interruption, RECOVERY_US[1]), true);
}

/** @param isFinal Whether a failure is reported, and so is first compared with more serial runs. */
function* check(runner: TrialRunner, trials: WriteTrials, isFinal: boolean): Steps<Finding> {
  const [done, omitted] = [yield* trials.runSerial(true), yield* trials.runSerial(false)];
  if (!done.responses[0]!.isSuccess)
    throw new NotCovered('the request is refused when it is sent again');
  const comparison = new Comparison([trials.sample], getStartDateMs(runner.scenario));

  const isRetried = yield* isRepeatable(trials, comparison, done);
  const { outcome, call, description } = trials.runInterrupted(done, isRetried);
  const isDown = (one: Outcome): number => Object.values(one.reads).filter(isUnavailable).length;
  if (isDown(outcome) > isDown(done))
    throw new NotCovered('the service did not recover from the fault');
  const references = [done, omitted];
  const judge = (): Difference | null => findDifference(comparison, outcome, references);
  if (judge() !== null) comparison.learn(done, yield* trials.runSerial(true, { control: 1 }));
  // A restart alone changes some state, such as sessions in memory.
  const restarted = call?.from ?? trials.sample.call.to;
  const variants = isFinal ? [{ restarted }, { control: 1 }, { control: 2 }] : [];
  for (const options of variants)
    for (const serial of [done, omitted]) {
      if (judge()?.severity !== 'failure') break;
      if (
        'restarted' in options &&
        runner.disturbed!.world.simulation.hosts[restarted]!.boots === 1
      )
        continue;
      const variant = yield* trials.runSerial(serial === done, options);
      references.push(variant);
      if ('control' in options) comparison.learn(serial, variant);
    }
  let difference = judge();
  if (
    isFinal &&
    difference?.severity === 'failure' &&
    (yield* isHandled(trials, comparison, outcome, references))
  )
    difference = {
      severity: 'note',
      summary: 'was undone or marked as failed, which left traces',
      places: difference.places,
    };
  return {
    description,
    samples: [trials.sample],
    outcome,
    references: [done, omitted],
    comparison,
    call,
    difference,
  };
}

/** A field may only look like an idempotency key, so it counts if a repeat without faults changes nothing. */
function* isRepeatable(
  trials: WriteTrials,
  comparison: Comparison,
  done: Reference,
): Steps<boolean> {
  if (hasIdempotencyHeader(trials.sample)) return true;
  if (!mayHaveIdempotencyKey(trials.sample)) return false;
  const repeated = yield* trials.runSerial(true, { isRetried: true });
  comparison.learn(done, yield* trials.runSerial(true, { control: 1 }));
  return comparison.matches(repeated, done, VISIBLE);
}

/** Whether the service has recorded or undone the failure on purpose. */
function* isHandled(
  trials: WriteTrials,
  comparison: Comparison,
  outcome: Outcome,
  references: readonly Reference[],
): Steps<boolean> {
  const [done, omitted] = references as [Reference, Reference];
  const compare = (others: readonly Outcome[]): Traces =>
    new Traces(comparison, outcome, { omitted, done: [done], others });
  const traces = compare(references);
  if (traces.hasRepeatedEffect) return false;
  if (!outcome.responses[0]!.isSuccess) {
    if (traces.hasNewEffect) return true;
    // A label does not take back a charge.
    if (traces.hasOwnEffect) return false;
    if (hasUnusualWrite(outcome, references)) return true;
  }
  if (!traces.hasNewLabel) return false;
  // A label that the request also has while it is in progress shows only that it got stuck.
  const paused = yield* trials.runPaused(done);
  return paused.length === 0
    ? trials.hasCommittedAfterCrash
    : compare([...references, ...paused]).hasNewLabel;
}

function isUnavailable(read: unknown): boolean {
  const { status } = Object(read) as { status?: unknown };
  return status === null || (typeof status === 'number' && status >= 500);
}

class WriteTrials {
  readonly sample: Sample;
  /** Whether the service wrote to SQLite on its own after it was killed at a commit. */
  hasCommittedAfterCrash = false;
  readonly #runner: TrialRunner;
  readonly #interruption: Interruption;
  readonly #recoveryUs: number;
  readonly #reads: readonly Read[];

  constructor(runner: TrialRunner, interruption: Interruption, recoveryUs: number) {
    const { route, nth } = interruption.request;
    const sample = findSample(runner.recording, interruption.request);
    if (sample === null) throw new NotCovered(`the clients do not send request ${nth} of ${route}`);
    this.sample = sample;
    this.#runner = runner;
    this.#interruption = interruption;
    this.#recoveryUs = recoveryUs;
    this.#reads = chooseReads(runner.recording, [sample], sample.atUs, [sample.call.to]);
  }

  *runSerial(
    isSent: boolean,
    { control = 0, restarted = -1, isRetried = false } = {},
  ): Steps<Reference> {
    const key = [
      'write',
      this.#interruption.request,
      this.#recoveryUs,
      isSent,
      control,
      restarted,
      isRetried,
    ];
    const faults: Fault[] =
      restarted < 0
        ? []
        : [
            {
              id: 'restart',
              start: { atUs: this.sample.atUs + RESTART_AFTER_US },
              end: { forUs: DOWNTIME_US },
              action: kill(this.#runner.getName(restarted), DOWNTIME_US).action,
            },
          ];
    const script = (trial: Trial): Outcome => {
      perturb(trial, control);
      return this.#run(trial, isSent, isRetried);
    };
    const outcome = yield* this.#runner.share(key, this.sample.atUs, script, faults);
    return { ...outcome, label: isSent ? 'without a fault' : 'never sent' };
  }

  /** Observes the request while it waits for the interrupted call, and for the one before that. */
  *runPaused(done: Outcome): Steps<Outcome[]> {
    const runner = this.#runner;
    const { request, at } = this.#interruption;
    if (at.call === SQLITE_COMMIT) return [];
    const { from, sent } = runner.findCall(done, at);
    const earlier = done.calls.filter(
      (call) => call.from === from && call.expectsResponse && call.sent.event <= sent.event,
    );
    const outcomes: Outcome[] = [];
    for (const call of earlier.slice(-2)) {
      const index = done.calls.indexOf(call);
      const script = (trial: Trial): Outcome => {
        const startUs = trial.nowUs;
        trial.start(this.#address());
        trial.wait(this.#recoveryUs, () => trial.listCalls(startUs)[index]?.delivered != null);
        trial.wait(EXECUTION_US);
        return { ...done, ...observeState(trial, this.#reads) };
      };
      const faults = [runner.pauseAt(done, call, PAUSE_US)];
      outcomes.push(
        yield* runner.share(['paused', request, index], this.sample.atUs, script, faults),
      );
    }
    return outcomes;
  }

  #address(): Addressed {
    const { bytes, port, original, call } = this.sample;
    return { bytes, port, original, node: call.to };
  }

  runInterrupted(
    done: Outcome,
    isRetried: boolean,
  ): Pick<Finding, 'outcome' | 'description' | 'call'> {
    const runner = this.#runner;
    const { fault: kind, at } = this.#interruption;
    const describe = (what: string): string =>
      isRetried
        ? `sent ${this.sample.route}, ${what}, and sent it again with the same idempotency key`
        : `sent ${this.sample.route}, and ${what}`;
    if (at.call === SQLITE_COMMIT) {
      const outcome = runner.disturb(this.sample.atUs, [], (trial) =>
        this.#runWithCrash(trial, at.nth, isRetried),
      );
      return {
        outcome,
        call: null,
        description: describe(`killed ${at.from} after SQLite commit ${at.nth}`),
      };
    }
    const faults = this.#createFaults(done, runner.findCall(done, at));
    const outcome = runner.disturb(this.sample.atUs, faults, (trial) =>
      this.#run(trial, true, isRetried),
    );
    const call = runner.findCall(outcome, at);
    const [from, to] = [runner.getName(call.from), runner.getName(call.to)];
    const what = {
      kill: `killed ${from} after ${to} executed`,
      'kill-before': `killed ${from} before ${to} received`,
      'lose-request': `reset the connection before ${to} received`,
      'lose-response': `reset the connection after ${to} executed`,
    }[kind];
    return { outcome, call, description: describe(`${what} ${quoteCall(call)}`) };
  }

  #createFaults(done: Outcome, call: Call): Fault[] {
    const { fault: kind } = this.#interruption;

    const executed = call.answered === null ? 'delivered' : 'answered';
    const when = this.#runner.aimAt(
      done,
      call,
      kind === 'kill' || kind === 'lose-response' ? executed : 'sent',
    );
    const start = { when, delayUs: 0 };
    const reset = { id: 'reset', start, end: null, action: resetConnection().action };
    const { action } = kill(this.#runner.getName(call.from), DOWNTIME_US);
    const crash = { id: 'kill', start, end: { forUs: DOWNTIME_US }, action };
    if (kind === 'kill') return [crash];
    // Without the reset, the kernel would still deliver what the killed process has written.
    return kind === 'kill-before' ? [reset, crash] : [reset];
  }

  #runWithCrash(trial: Trial, nth: number, isRetried: boolean): Outcome {
    const { simulation } = trial.world;
    let count = 0;
    const stop = watchSqliteCommits(trial.world, ({ node }) => {
      if (node !== this.sample.call.to || (count += 1) !== nth) return;
      simulation.start(node, simulation.nowUs + DOWNTIME_US);
      simulation.hosts[node]!.crash('process-kill', 'after a SQLite commit');
    });
    const outcome = this.#run(trial, true, isRetried);
    stop();
    this.hasCommittedAfterCrash = count > nth && !isRetried;
    if (count < nth) throw new NotCovered(`there was no SQLite commit ${nth}`);
    return outcome;
  }

  #run(trial: Trial, isSent: boolean, isRetried: boolean): Outcome {
    const request = this.#address();
    const startUs = trial.nowUs;
    const started = isSent ? trial.start(request) : null;
    let response: Response | null = started?.finish() ?? null;
    for (const pauseUs of isRetried ? RETRY_PAUSES_US : []) {
      trial.wait(pauseUs);
      const retry = trial.send(request);
      if (!response!.isSuccess) response = retry;
      if (response!.isSuccess) break;
    }
    trial.wait(startUs + this.#recoveryUs - trial.nowUs);
    const calls = trial.listCalls(startUs);
    return {
      ...observeState(trial, this.#reads),
      responses: [response],
      connections: [started?.connection() ?? null],
      startUs,
      calls,
    };
  }
}

function findDifference(
  comparison: Comparison,
  outcome: Outcome,
  references: readonly Reference[],
): Difference | null {
  const { isSuccess, status } = outcome.responses[0]!;
  const possible = references.filter(({ responses: [serial] }) => !isSuccess || serial !== null);
  const visible = possible.filter((one) => comparison.matches(outcome, one, VISIBLE));
  if (visible.some((one) => comparison.matches(outcome, one, ['stored']))) return null;
  if (visible.length > 0) {
    const places = listClosestDifferences(comparison, outcome, visible, ['stored']);
    return {
      severity: 'note',
      summary:
        'left stored data that is neither complete nor unchanged, although no read showed it',
      places,
    };
  }
  const places = listClosestDifferences(comparison, outcome, references.slice(0, 1), [
    ...VISIBLE,
    'stored',
  ]);
  const countEffects = ({ effects }: Outcome): number => Object.values(effects).flat().length;
  const [done, omitted] = references as [Reference, Reference];
  const traces = new Traces(comparison, outcome, { omitted, done: [done], others: [] });
  if (traces.hasRepeatedEffect || countEffects(outcome) > countEffects(done))
    return { severity: 'failure', summary: 'took effect twice', effect: 'repeated', places };
  const isLost = references.some((one) => comparison.matches(outcome, one, VISIBLE));
  const summary = isLost
    ? `got ${status!}, but had no effect`
    : isSuccess
      ? `got ${status!}, but its effect differs from that without a fault`
      : 'took effect only in part';
  return { severity: 'failure', summary, effect: isLost ? 'lost' : 'partial', places };
}
