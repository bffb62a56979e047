// Runs the trials of one experiment from the same state, and shares the serial ones between experiments.

import {
  matchesCall,
  type Call,
  type CallStage,
  type Fault,
  type Trigger,
} from '../../../sim/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import type { ActiveRun } from '../../runner/active-run.ts';
import type { RunOptions } from '../../run/run-options.ts';
import type { Scenario } from '../../model/scenario.ts';
import { PhaseAborted } from '../resilience/check-phase.ts';
import type { CallChoice } from '../../model/experiment.ts';
import type { State } from './observe.ts';
import { getRecording, type Recording } from './recording.ts';
import { collectHashes, runUntil, startTrial, type TrialOptions } from './start-trial.ts';
import { Trial, type Response } from './trial.ts';

const MAX_CACHED_TRIALS = 60;
const MAX_EVENTS = 5_000_000;
/** A control run starts later, so that every time in it differs. */
const CONTROL_SHIFT_US = 1_500_000;

/** The result of one trial. */
export interface Outcome extends State {
  /** The response to each request of the experiment, or null if the trial did not send it. */
  readonly responses: readonly (Response | null)[];
  /** The connection on which each request was sent. */
  readonly connections: readonly (number | null)[];
  /** When the first request was sent, since the end of set-up. */
  readonly startUs: number;
  /** The calls from then until the state was observed. */
  readonly calls: readonly Call[];
}

/** An outcome with the description of its trial, such as `first, then second`. */
export interface Reference extends Outcome {
  readonly label: string;
}

/** The run ended before the experiment was decided, or the experiment cannot be carried out. */
export class NotCovered extends Error {}

const caches = new WeakMap<Recording, Map<string, unknown>>();
/** The recordings whose packages keep state, so that each trial must load them again. */
const needFreshPackages = new WeakSet<Recording>();

/** Each `yield` lets the caller interrupt the experiment between two trials. */
export type Steps<Result> = Generator<'events', Result>;

export class TrialRunner {
  readonly scenario: Scenario;
  readonly recording: Recording;
  /** The simulation that the result describes. */
  disturbed: ActiveRun | null = null;
  readonly #options: RunOptions;
  readonly #cache: Map<string, unknown>;

  constructor(scenario: Scenario, options: RunOptions) {
    this.scenario = scenario;
    this.#options = options;
    this.recording = getRecording(scenario);
    this.#cache = getOrCreate(caches, this.recording, () => new Map<string, unknown>());
  }

  /**
   * Runs a trial whose result other experiments can use.
   * @param key Identifies everything that `script` does.
   */
  *share<Result>(
    key: unknown,
    cutUs: number,
    script: (trial: Trial) => Result,
    schedule: readonly Fault[] = [],
  ): Steps<Result> {
    const text = JSON.stringify([key, cutUs]);
    if (!this.#cache.has(text)) {
      const trial = this.#begin({ schedule }, cutUs);
      const result = whileRunning(() => script(trial));
      if (this.#cache.size >= MAX_CACHED_TRIALS)
        this.#cache.delete(this.#cache.keys().next().value!);
      this.#cache.set(text, result);
      yield 'events';
    }
    return this.#cache.get(text) as Result;
  }

  /** Runs the trial that the result describes. */
  disturb<Result>(
    cutUs: number,
    faults: readonly Fault[],
    script: (trial: Trial) => Result,
  ): Result {
    const options = { ...this.#options, schedule: this.#options.schedule ?? faults };
    const trial = this.#begin(options, cutUs, (run) => (this.disturbed = run));
    return whileRunning(() => script(trial));
  }

  /** Creates the simulation for the result of an experiment that was not carried out. */
  startUndisturbed(): void {
    this.disturbed = startTrial(this.scenario, { ...this.#options, schedule: [] });
  }

  /** Returns the call of an outcome that a choice selects. */
  findCall({ calls }: Outcome, { from, call: pattern, nth }: CallChoice): Call {
    const { nodes } = this.recording;
    const call = calls.filter(
      (one) => nodes[one.from]!.service === from && matchesCall(pattern, one),
    )[nth - 1];
    if (call === undefined) throw new NotCovered(`${from} did not send \`${pattern}\``);
    return call;
  }

  /** Returns the trigger for a call of an outcome, in a trial that repeats that one until the call. */
  aimAt({ calls, startUs }: Outcome, call: Call, on: CallStage): Trigger {
    const alike = calls.filter(
      (one) => one.from === call.from && one.to === call.to && matchesCall(call.pattern, one),
    );
    const [from, to] = [this.getName(call.from), this.getName(call.to)];
    return {
      kind: 'request',
      request: call.pattern,
      from,
      to,
      on,
      nth: alike.indexOf(call) + 1,
      sinceUs: startUs,
    };
  }

  /** Returns the fault that makes the sender of a call wait for its response. */
  pauseAt(outcome: Outcome, call: Call, delayUs: number): Fault {
    return {
      id: 'overlap',
      start: { when: this.aimAt(outcome, call, 'sent'), delayUs: 0 },
      end: { forUs: delayUs },
      action: { kind: 'slow-responses', delayUs },
    };
  }

  getName(node: number): string {
    return this.recording.nodes[node]!.name;
  }

  #begin(options: TrialOptions, cutUs: number, onStart?: (run: ActiveRun) => void): Trial {
    const prepareAll = needFreshPackages.has(this.recording) ? undefined : this.#options.prepareAll;
    const run = startTrial(this.scenario, {
      ...options,
      prepare: (world) => {
        prepareAll?.(world);
        options.prepare?.(world);
      },
    });
    onStart?.(run);
    const hashes = collectHashes(run);
    const maxEvents = Math.min(options.untilEvent ?? Infinity, MAX_EVENTS);
    const isReached = runUntil(run, cutUs, 'running an experiment', maxEvents);
    if (hashes.some((hash, index) => hash !== this.recording.hashes[index])) {
      if (prepareAll === undefined)
        throw new NotCovered('the run differed from the recording before the request');
      needFreshPackages.add(this.recording);
      return this.#begin(options, cutUs, onStart);
    }
    if (!isReached) throw new NotCovered('the run ended before the request');
    return whileRunning(() => new Trial(run, maxEvents));
  }
}

/** Makes a trial the control run with this number. Number 0 is not a control run. */
export function perturb(trial: Trial, control: number): void {
  if (control === 0) return;
  trial.world.simulation.streams.reseed(`control ${control}`);
  trial.wait(control * CONTROL_SHIFT_US);
}

function whileRunning<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw error instanceof PhaseAborted ? new NotCovered('the run ended early') : error;
  }
}
