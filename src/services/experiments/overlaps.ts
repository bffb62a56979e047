// The ways in which an experiment makes operations overlap.

import type { Call, Fault } from '../../sim/index.ts';
import type { Race } from '../../scenario/model/experiment.ts';
import { selectNode } from '../planned-runs/fault-table.ts';
import { findRoot } from '../planned-runs/call-roles.ts';
import type { Pause } from './pause.ts';
import { TAIL_US } from './recording.ts';
import type { Outcome, TrialRunner } from './trial-runner.ts';
import type { Started, Trial } from './trial.ts';

const MIN_PAUSE_US = 100_000;
/** A longer pause would test timeouts and the expiry of locks. */
const MAX_PAUSE_US = 1_500_000;
/** Long enough for a worker that polls every second. */
const WORK_PAUSE_US = 1_200_000;
/** How long to wait for work if the recording had none. */
const UNSEEN_WORK_US = 6_000_000;
/** Requests that reach a paused process are handled together when it resumes. */
const GATHER_US = 50_000;
const BURST_WIDTH = 3;
/**
 * Lets a new request of a burst arrive before an earlier one makes its second call. The response
 * that frees its place, the handshake and the request take four latencies, each up to 10 ms by default.
 */
const BURST_DELAY_US = 40_000;
const BURST_TIMEOUT_US = 1_000_000;

export interface Stage {
  readonly runner: TrialRunner;
  readonly trial: Trial;
  readonly race: Race;
  /** The trial that sent the requests one after the other. */
  readonly forward: Outcome;
  /** Sends the request with this index. */
  readonly send: (index: number) => Started;
  /** Whether the pause passes with nothing in it, which makes this a slow serial trial. */
  readonly isEmpty: boolean;
}

/** Sends the requests of a race. Returns the call at which an operation was paused, if one was. */
export function overlap(stage: Stage): Call | null {
  const { race, send } = stage;
  if (race.background === 'paused') return pauseWork(stage);
  if (race.background === 'running') return pauseBesideWork(stage);
  if (race.pauseAt !== undefined) return pauseRequest(stage);
  if (race.burst === undefined) for (const index of [0, 1]) send(index);
  else sendBurst(stage, race.burst);
  return null;
}

/** Lists the faults that a race without a pause needs. */
export function listOverlapFaults(runner: TrialRunner, race: Race, forward: Outcome): Fault[] {
  if (race.pauseAt !== undefined) return [];
  const { background } = runner.recording;
  const isBurst = race.burst !== undefined;
  const calls = isBurst
    ? forward.calls.filter((call) => call.parent !== null && background.servesClient(call))
    : forward.requests;
  return [...new Set(calls.flatMap((call) => call?.to ?? []))].map((node, index) => {
    const target = selectNode(runner.getName(node));
    return {
      id: `overlap${index === 0 ? '' : `-${index + 1}`}`,
      start: { atUs: forward.startUs },
      end: { forUs: isBurst ? BURST_TIMEOUT_US : GATHER_US },
      action: isBurst
        ? { kind: 'slow-responses', target, delayUs: BURST_DELAY_US }
        : { kind: 'pause', target },
    };
  });
}

/** Waits for the background work of a race, which a timer may start much later. */
export function awaitWork(runner: TrialRunner, trial: Trial, race: Race, startUs: number): void {
  const { background } = runner.recording;
  if (race.background === undefined) return;
  const maxUs = background.work.length > 0 ? TAIL_US : UNSEEN_WORK_US;
  const isWork = (call: Call): boolean => background.isWork(call);
  const hasCome = (): boolean =>
    trial
      .listCalls(startUs)
      .filter(isWork)
      .some(race.background === 'paused' ? runner.createChooser(race.pauseAt!) : isWork);
  for (let us = 0; us < maxUs && !hasCome(); us += MIN_PAUSE_US) trial.wait(MIN_PAUSE_US);
}

function sendBurst({ trial, send }: Stage, count: number): void {
  const active = new Set<Started>();
  for (let index = 0; index < count; index += 1) {
    if (active.size === BURST_WIDTH) {
      trial.wait(BURST_TIMEOUT_US, () => [...active].some(({ isDone }) => isDone()));
      active.delete([...active].find(({ isDone }) => isDone()) ?? [...active][0]!);
    }
    active.add(send(index));
  }
}

function pauseRequest(stage: Stage): Call | null {
  const { trial, send, isEmpty } = stage;
  const pause = preparePause(stage, false);
  const first = send(0);
  trial.wait(TAIL_US, () => pause.call !== null);
  trial.wait(getBudgetUs(stage), isEmpty ? undefined : send(1).isDone);
  resume(trial, pause);
  if (isEmpty) sendAfter(stage, first);
  return pause.call;
}

function pauseWork(stage: Stage): Call | null {
  const { trial, race, send, isEmpty } = stage;
  const pause = preparePause(stage, true);
  const first = send(0);
  trial.wait(TAIL_US, () => pause.call !== null);
  trial.wait(MIN_PAUSE_US, first.isDone);
  trial.turns.setMode(isEmpty ? 'closed' : 'open');
  const endUs = trial.nowUs + WORK_PAUSE_US;
  const second = race.requests.length === 2 && !isEmpty ? send(1) : null;
  if (second !== null) trial.wait(getBudgetUs(stage), second.isDone);
  // A request that waits for a lock of the job must not run into its timeout.
  if (second?.isDone() !== false) trial.wait(endUs - trial.nowUs);
  resume(trial, pause);
  if (second === null && race.requests.length === 2) sendAfter(stage, first);
  return pause.call;
}

function pauseBesideWork(stage: Stage): Call | null {
  const { runner, trial, race, forward, send, isEmpty } = stage;
  const last = race.requests.length - 1;
  if (last > 0) {
    // The work must not begin before the second request is paused, but soon afterwards.
    const work = forward.calls.find((call) => runner.recording.background.isWork(call));
    const dueUs = (work?.sent.atUs ?? 0) - trial.world.simulation.originUs - MIN_PAUSE_US;
    if (dueUs < trial.nowUs + WORK_PAUSE_US) trial.turns.setMode('closed');
    send(0).finish();
    trial.wait(dueUs - trial.nowUs < WORK_PAUSE_US ? 0 : dueUs - trial.nowUs);
  }
  trial.turns.setMode('closed');
  const pause = preparePause(stage, false);
  send(last);
  trial.wait(MAX_PAUSE_US, () => pause.call !== null);
  trial.turns.setMode(isEmpty ? 'closed' : 'open');
  trial.wait(WORK_PAUSE_US);
  resume(trial, pause);
  return pause.call;
}

function preparePause({ runner, trial, race }: Stage, isWork: boolean): Pause {
  const { background } = runner.recording;
  const isOwn = (call: Call): boolean => background.includes(call) === isWork;
  return trial.pause(isOwn, runner.createChooser(race.pauseAt!));
}

function resume(trial: Trial, pause: Pause): void {
  trial.act('resume', () => {
    pause.end();
    trial.turns.setMode('serial');
  });
}

function sendAfter({ trial, send }: Stage, first: Started): void {
  first.finish();
  trial.wait(MIN_PAUSE_US);
  trial.settle();
  send(1);
}

/** The second request gets twice its usual time. After that, it is waiting for the paused operation. */
function getBudgetUs({ forward: { calls, requests } }: Stage): number {
  const second = requests[1] ?? null;
  const own = calls.filter((call) => findRoot(call) === second);
  const endUs = second?.received?.atUs ?? own.at(-1)?.received?.atUs ?? 0;
  const durationUs = Math.max(endUs - (second?.sent.atUs ?? 0), 0);
  return Math.min(2 * durationUs + MIN_PAUSE_US, MAX_PAUSE_US);
}
