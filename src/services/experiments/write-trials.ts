// Runs the trials of an interrupted write: the one with the fault, and those without.

import { matchesCall, type Call, type Fault } from '../../sim/index.ts';
import { SQLITE_COMMIT, type Interruption } from '../../scenario/model/experiment.ts';
import { kill, resetConnection, selectNode } from '../planned-runs/fault-table.ts';
import { findRoot } from '../planned-runs/call-roles.ts';
import { mayWrite } from './call-relations.ts';
import type { Finding } from './finding.ts';
import { TOO_MANY_REQUESTS } from './limit.ts';
import { ANY } from './noise.ts';
import { observe, type Places, type Read } from './observe.ts';
import { chooseReads, listCreatedReads } from './reads.ts';
import { canBeSent, withoutLaterCookies, type Sample } from './recording.ts';
import type { Progress } from './refusal-records.ts';
import { editRequest, withPath } from './request-text.ts';
import {
  readStoredData,
  watchSqliteCommits,
  writeStoredNumber,
  type Row,
} from './stores/stored-data.ts';
import type { Change } from './stores/table.ts';
import {
  NotCovered,
  perturb,
  tryTrials,
  type Outcome,
  type Reference,
  type Steps,
  type TrialRunner,
} from './trial-runner.ts';
import {
  address,
  isServerError,
  mayBeServerError,
  type Addressed,
  type Response,
  type Trial,
} from './trial.ts';

/** The time for recovery, which exceeds the usual intervals of redelivery. */
const RECOVERY_US = 75_000_000;
const DOWNTIME_US = 500_000;
/** A serial trial restarts the service this long after the request. */
const RESTART_AFTER_US = 10_000_000;
/** A paused request is observed for at most this long, which is less than most timeouts. */
const PAUSE_US = 1_500_000;
/** Longer than the retries of most client libraries, and shorter than the wait for a response. */
const OUTAGE_US = 25_000_000;
const KILL_POLL_US = 10_000;
const SLOW_MOCK_US = 300_000;
const RETRY_PAUSES_US = [3_000_000, 10_000_000, 30_000_000];
const MAX_FOLLOW_UPS = 5;
const EXHAUSTED = 1_000_000_000;

export interface WriteOptions {
  readonly control?: number;
  /** The node that is restarted after the request. */
  readonly restarted?: number | undefined;
  readonly isRetried?: boolean;
  readonly isLate?: boolean;
  /** Stored numbers that are overwritten before the state is observed. */
  readonly changes?: readonly Change[];
}

export class WriteTrials {
  readonly sample: Sample;
  readonly #runner: TrialRunner;
  readonly #interruption: Interruption;
  readonly #request: Addressed;
  readonly #reads: readonly Read[];
  /** Whether the caller of a lost call cannot reconnect for a while, and is then killed. */
  #hasOutage = false;

  constructor(runner: TrialRunner, interruption: Interruption) {
    const sample = runner.findSample(interruption.request);
    this.sample = sample;
    this.#runner = runner;
    this.#interruption = interruption;
    this.#request = address(sample, sample.call.to);
    this.#reads = chooseReads(runner.recording, [sample], sample, [sample.call.to]);
  }

  *runSerial(isSent: boolean, options: WriteOptions = {}): Steps<Reference> {
    const { control = 0, restarted, isRetried = false, isLate = false } = options;
    const faults: Fault[] =
      restarted === undefined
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
      return this.#run(trial, isSent, options);
    };
    const outcome = yield* this.#share(
      [isSent, control, restarted, isRetried, isLate, options.changes],
      script,
      faults,
    );
    return { ...outcome, label: isSent ? 'without a fault' : 'never sent' };
  }

  /** Observes the request while it waits for the interrupted call, and for the one before that. */
  *runPaused(done: Outcome): Steps<Outcome[]> {
    const { at } = this.#interruption;
    if (at.call === SQLITE_COMMIT) return [];
    const { from, sent } = this.#runner.findCall(done, at);
    const earlier = done.calls.filter(
      (call) => call.from === from && call.expectsResponse && call.sent.event <= sent.event,
    );
    const outcomes: Outcome[] = [];
    for (const call of earlier.slice(-2)) {
      const script = (trial: Trial): Outcome => {
        const { simulation } = trial.world;
        const isChosen = ({ connection, indexOnConnection }: Call): boolean =>
          connection === call.connection && indexOnConnection === call.indexOnConnection;
        const pause = trial.pause(() => true, isChosen);
        const startUs = trial.nowUs;
        trial.prepare(this.#request)();
        trial.wait(RECOVERY_US, () => pause.call !== null);
        simulation.control(simulation.nowUs + PAUSE_US, 'resume', () => {
          pause.end();
        });
        const created = listCreatedReads(
          this.#runner.recording,
          [this.sample],
          done.responses,
          this.sample,
        );
        return { ...done, ...observe(trial, { startUs, reads: [...this.#reads, ...created] }) };
      };
      outcomes.push(yield* this.#share(['paused', done.calls.indexOf(call)], script));
    }
    return outcomes;
  }

  /** Whether the request calls this mock, but responds without waiting for it. */
  *ignoresMock(done: Outcome, mock: string): Steps<boolean> {
    const action = {
      kind: 'slow-responses',
      target: selectNode(mock),
      delayUs: SLOW_MOCK_US,
    } as const;
    const script = (trial: Trial): boolean => {
      const started = trial.prepare(this.#request)();
      started.finish();
      const request = started.findCall();
      trial.settle();
      const calls = trial
        .listCalls(done.startUs)
        .filter((call) => this.#runner.getName(call.to) === mock && findRoot(call) === request);
      const respondedEvent = request?.answered?.event ?? Infinity;
      return (
        calls.length > 0 &&
        calls.every(({ received }) => (received?.event ?? Infinity) > respondedEvent)
      );
    };
    const fault = { id: 'slow', start: { atUs: done.startUs }, end: null, action };
    return yield* this.#share(['slow', mock], script, [fault]);
  }

  /** Whether the request gets 429 (RFC 6585, section 4) once this stored number is very large. */
  *isRateLimit(place: string, row: Row): Steps<boolean> {
    const script = (trial: Trial): boolean => {
      trial.send(this.#request);
      const stored = readStoredData(trial.world)[place]?.find((one) => hasSameTexts(row, one));
      if (stored === undefined) return false;
      for (const [field, value] of Object.entries(row))
        if (typeof value === 'number')
          writeStoredNumber(trial.world, place, stored, field, EXHAUSTED);
      return trial.send(this.#request).status === TOO_MANY_REQUESTS;
    };
    return yield* this.#share(['rate limit', place, row], script);
  }

  /**
   * Sends the request in ways that services refuse: without its fields, to an unknown path, and a
   * second time. Returns the stored data before and after each refusal.
   */
  *runRefused(): Steps<Progress[]> {
    const { bytes } = this.#request;
    const variants = [
      editRequest(bytes, (text) => text.replace(/(?<=\r\n\r\n)[^]+/, '{}')),
      withPath(bytes, `${this.sample.path.split('?')[0]!}/-/-`),
      bytes,
      bytes,
    ];
    const script = (trial: Trial): Progress[] =>
      variants.flatMap((variant): Progress[] => {
        const before = readStoredData(trial.world);
        const { isSuccess, status } = trial.send({ ...this.#request, bytes: variant });
        // The response to a malformed request says nothing about those of the clients.
        trial.doubt = null;
        trial.settle();
        const after = readStoredData(trial.world);
        // Work that an accepted variant starts must not count as a write of the next one.
        if (isSuccess) trial.wait(RECOVERY_US);
        return isSuccess || mayBeServerError({ isSuccess, status }) ? [] : [[before, after]];
      });
    return (yield* tryTrials(this.#share(['refused'], script))) ?? [];
  }

  /**
   * A client library that sends a lost call again hides the fault from the handler. Returns true if
   * it does, and the request also succeeds when the library has to give up.
   */
  *#succeedsDespiteOutage(done: Outcome): Steps<boolean> {
    const { fault, at } = this.#interruption;
    if (fault !== 'lose-request' || at.call === SQLITE_COMMIT) return false;
    const call = this.#runner.findCall(done, at);
    const [request] = done.requests;
    const isAwaited = (call.received?.event ?? Infinity) <= (request?.answered?.event ?? 0);
    if (!isAwaited || !mayWrite(call) || findRoot(call) !== request) return false;
    const countDelivered = (calls: readonly Call[]): number =>
      calls.filter(
        ({ to, pattern, delivered }) => to === call.to && pattern === call.pattern && delivered,
      ).length;
    const script = (trial: Trial): 'failed' | 'sent again' | 'left out' => {
      if (!trial.send(this.#request).isSuccess) return 'failed';
      const isSent = countDelivered(trial.listCalls(done.startUs)) >= countDelivered(done.calls);
      return isSent ? 'sent again' : 'left out';
    };
    const attempt = (hasOutage: boolean): Steps<string | null> =>
      tryTrials(
        this.#share(['lost', at, hasOutage], script, this.#createFaults(done, fault, hasOutage)),
      );
    return (yield* attempt(false)) === 'sent again' && (yield* attempt(true)) === 'left out';
  }

  *runInterrupted(
    done: Outcome,
    isRetried: boolean,
  ): Steps<Pick<Finding, 'outcome' | 'description' | 'call'>> {
    const runner = this.#runner;
    this.#hasOutage = yield* this.#succeedsDespiteOutage(done);
    const { fault: kind, at } = this.#interruption;
    const describe = (what: string): string =>
      isRetried
        ? `sent ${this.sample.route}, ${what}, and sent it again with the same idempotency key`
        : `sent ${this.sample.route}, and ${what}`;
    const outcome = runner.disturb(this.sample.atUs, this.#createFaults(done), (trial) =>
      this.#runDisturbed(trial, { isRetried }),
    );
    if (at.call === SQLITE_COMMIT)
      return {
        outcome,
        call: null,
        description: describe(`killed ${at.from} after SQLite commit ${at.nth}`),
      };
    const call = runner.findCall(outcome, at);
    const [from, to] = [runner.getName(call.from), runner.getName(call.to)];
    const what = {
      kill: `killed ${from} after ${to} executed`,
      'kill-before': `killed ${from} before ${to} received`,
      'lose-request': this.#hasOutage
        ? `kept ${from} from reconnecting, and then killed it, before ${to} received`
        : `reset the connection before ${to} received`,
      'lose-response': `reset the connection after ${to} executed`,
    }[kind];
    return { outcome, call, description: describe(`${what} ${runner.quote(call)}`) };
  }

  /** Repeats the trial with the fault, and takes the later looks. */
  *runInterruptedLate(done: Outcome, isRetried: boolean): Steps<Outcome> {
    const script = (trial: Trial): Outcome =>
      this.#runDisturbed(trial, { isRetried, isLate: true });
    return yield* this.#share(['late', this.#interruption], script, this.#createFaults(done));
  }

  /** Returns what is stored at the interrupted call. A kill keeps the caller from going on. */
  *readAtFault(done: Outcome): Steps<Places> {
    const { fault, at } = this.#interruption;
    const kind = fault === 'kill' || fault === 'lose-response' ? 'kill' : 'kill-before';
    const node =
      at.call === SQLITE_COMMIT ? this.sample.call.to : this.#runner.findCall(done, at).from;
    const script = (trial: Trial): Places => {
      const host = trial.world.simulation.hosts[node]!;
      if (at.call === SQLITE_COMMIT) this.#killAtCommit(trial);
      trial.prepare(this.#request)();
      for (let us = 0; us < RECOVERY_US && !host.isDown; us += KILL_POLL_US)
        trial.wait(KILL_POLL_US, () => host.isDown);
      trial.turns.setMode('closed');
      return host.isDown ? readStoredData(trial.world) : {};
    };
    return yield* this.#share(['at fault', kind, at], script, this.#createFaults(done, kind));
  }

  /** Loses a call, and returns what is stored when its caller sends it again. Empty if it never does. */
  *readAtRetry(done: Outcome, call: Call): Steps<Places> {
    const start = { when: this.#runner.aimAt(done, call, 'sent'), delayUs: 0 };
    const reset = { id: 'reset', start, end: null, action: resetConnection().action };
    const script = (trial: Trial): Places => {
      const isRetry = (one: Call): boolean =>
        one.to === call.to &&
        matchesCall(call.pattern, one) &&
        trial.world.faults.reports().some(({ id, effect }) => id === reset.id && effect > 0);
      const pause = trial.pause(() => true, isRetry);
      trial.prepare(this.#request)();
      trial.wait(RECOVERY_US, () => pause.call !== null);
      return pause.call === null ? {} : readStoredData(trial.world);
    };
    return yield* this.#share(['at retry', done.calls.indexOf(call)], script, [reset]);
  }

  *#share<Result>(
    key: unknown,
    script: (trial: Trial) => Result,
    faults: readonly Fault[] = [],
  ): Steps<Result> {
    const whole = ['write', this.#interruption.request, key];
    return yield* this.#runner.share(whole, this.sample.atUs, script, faults);
  }

  #createFaults(
    done: Outcome,
    kind = this.#interruption.fault,
    hasOutage = this.#hasOutage,
  ): Fault[] {
    const { at } = this.#interruption;
    if (at.call === SQLITE_COMMIT) return [];
    const call = this.#runner.findCall(done, at);
    const executed = call.answered === null ? 'delivered' : 'answered';
    const when = this.#runner.aimAt(
      done,
      call,
      kind === 'kill' || kind === 'lose-response' ? executed : 'sent',
    );
    const start = { when, delayUs: 0 };
    const reset = { id: 'reset', start, end: null, action: resetConnection().action };
    const caller = this.#runner.getName(call.from);
    const { action } = kill(caller, DOWNTIME_US);
    const crash = { id: 'kill', start, end: { forUs: DOWNTIME_US }, action };
    if (kind === 'kill') return [crash];
    // Without the reset, the kernel would still deliver what the killed process has written.
    if (kind === 'kill-before') return [reset, crash];
    // A lookup fails at once, so the library uses up its retries. A lost packet would only delay it.
    const lookups = { kind: 'dns-failure', target: selectNode(caller) } as const;
    const outage = { id: 'outage', start, end: { forUs: OUTAGE_US }, action: lookups };
    // The library may still hold the call, although the handler has given up on it.
    const late = { ...crash, start: { when, delayUs: OUTAGE_US - DOWNTIME_US } };
    return hasOutage ? [reset, outage, late] : [reset];
  }

  /** No fault can aim at a SQLite commit, so this kills the process itself. */
  #killAtCommit(trial: Trial): { stop: () => void; countCommits: () => number } {
    const { nth } = this.#interruption.at;
    const { simulation } = trial.world;
    let count = 0;
    const stop = watchSqliteCommits(trial.world, ({ node }) => {
      if (node !== this.sample.call.to || (count += 1) !== nth) return;
      simulation.start(node, simulation.nowUs + DOWNTIME_US);
      simulation.hosts[node]!.crash('process-kill', 'after a SQLite commit');
    });
    return { stop, countCommits: () => count };
  }

  #runDisturbed(trial: Trial, options: WriteOptions): Outcome {
    const { call, nth } = this.#interruption.at;
    if (call !== SQLITE_COMMIT) return this.#run(trial, true, options);
    const { stop, countCommits } = this.#killAtCommit(trial);
    const outcome = this.#run(trial, true, options, stop);
    const count = countCommits();
    if (count < nth) throw new NotCovered(`there was no SQLite commit ${nth}`);
    return { ...outcome, hasCommittedAfterCrash: count > nth && options.isRetried !== true };
  }

  #run(
    trial: Trial,
    isSent: boolean,
    { isRetried = false, isLate = false, changes = [] }: WriteOptions,
    beforeFollowUps?: () => void,
  ): Outcome {
    const { sample } = this;
    const startUs = trial.nowUs;
    const started = isSent ? trial.prepare(this.#request)() : null;
    let response: Response | null = started?.finish() ?? null;
    for (const pauseUs of isRetried ? RETRY_PAUSES_US : []) {
      trial.wait(pauseUs);
      const retry = trial.send(this.#request);
      if (!response!.isSuccess) response = retry;
      if (response!.isSuccess) break;
    }
    trial.wait(startUs + RECOVERY_US - trial.nowUs);
    trial.settle();
    for (const { place, row, field, value } of changes)
      writeStoredNumber(trial.world, place, row, field, value);
    const created = listCreatedReads(this.#runner.recording, [sample], [response], sample);
    const followUp = (): Places => {
      beforeFollowUps?.();
      return this.#followUp(trial);
    };
    return {
      ...observe(trial, { startUs, isLate, reads: [...this.#reads, ...created], followUp }),
      responses: [response],
      requests: [started?.findCall() ?? null],
      startUs,
    };
  }

  /** Sends the request again, and then the client's later ones that need nothing from its response. */
  #followUp(trial: Trial): Places {
    const { sample } = this;
    const own = this.#runner.recording.samples.filter(({ call }) => call.from === sample.call.from);
    const rest = own.slice(own.indexOf(sample) + 1);
    const nextRound = rest.findIndex(({ route }) => route === sample.route);
    const round = nextRound < 0 ? rest : rest.slice(0, nextRound);
    const later = round
      .map((one) => withoutLaterCookies(one, sample))
      .filter((one) => one.isUsable && canBeSent(one, sample));
    const firsts = [...Map.groupBy(later, ({ route }) => route).values()].map(([first]) => first!);
    const results = [sample, ...firsts.slice(0, MAX_FOLLOW_UPS)].map((request) => {
      const { isSuccess, status } = trial.send(address(request, request.call.to));
      trial.settle();
      const result = isSuccess ? 'succeeds' : isServerError({ status }) ? 'fails' : 'is refused';
      return [
        `${request.route} (${request === sample ? 'sent again' : 'sent after that'})`,
        result,
      ] as const;
    });
    return Object.fromEntries(results);
  }
}

/** Whether a row is the same as one without noise, apart from its numbers. */
export function hasSameTexts(cleaned: Row, row: Row): boolean {
  return Object.entries(cleaned).every(
    ([field, value]) => typeof value !== 'string' || value === ANY || row[field] === value,
  );
}
