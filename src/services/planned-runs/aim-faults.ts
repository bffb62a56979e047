import {
  matchesCall,
  type Call,
  type CallStage,
  type Fault,
  type Trigger,
} from '../../sim/index.ts';
import type { Baseline } from '../auto/baseline.ts';
import type { FaultWindow } from '../auto/system-model.ts';
import { getCallee, getCaller } from './call-roles.ts';
import { getStageUs, getTriggerStage, type CallSite } from './call-sites.ts';
import type { Aim, FaultLength, SiteFault } from './fault-table.ts';
import type { SecondFault } from './second-faults.ts';

/** A fault at one occurrence of a call. */
export interface AimedFault extends Aim {
  readonly fault: SiteFault;
  readonly stage: CallStage;
  readonly atUs: number;
}

export interface DescribedFault {
  readonly fault: Fault;
  readonly description: string;
}

const SHORT_US = 500_000;
const MAX_LONG_US = 15_000_000;
const MAX_LONGEST_US = 60_000_000;
const MIN_BRIEF_US = 20_000;
const MAX_BRIEF_US = 2_000_000;
/** The number of client requests that a briefly delayed response waits for. */
const OVERTAKING_REQUESTS = 6;
/**
 * The occurrences that faults strike at, as fractions of the window. They avoid the first, which
 * often sets something up, and leave time for the consequences.
 */
const POSITIONS = [0.125, 0.375, 0.25, 0.5];
const MAX_PATTERN_LENGTH = 60;

/** Turns the faults of a call site into a schedule, by the times and counts of the baseline. */
export class FaultAimer {
  readonly #baseline: Baseline;
  readonly #window: FaultWindow;
  /** The times of the clients' requests before faults must have ended. */
  readonly #requestsUs: readonly number[];

  constructor(baseline: Baseline, window: FaultWindow) {
    this.#baseline = baseline;
    this.#window = window;
    this.#requestsUs = baseline.calls
      .slice(baseline.setupCallCount)
      .filter(({ kind, from }) => kind === 'request' && baseline.nodes[from]!.role === 'client')
      .map(({ sent }) => sent.atUs - baseline.originUs)
      .filter((atUs) => atUs < window.endUs);
  }

  /**
   * Chooses an occurrence of the site's call. Returns null if none reaches the fault's stage in
   * the window, or if the fault would only repeat a shorter one.
   * @param variant Different numbers choose different occurrences.
   */
  aim(site: CallSite, fault: SiteFault, variant: number): AimedFault | null {
    const stage = getTriggerStage(site.calls[0]!, fault.stage);
    if (stage === null) return null;
    const { fromUs, untilUs } = this.#window;
    const getAtUs = (call: Call): number => getStageUs(this.#baseline, call, stage) ?? -1;
    const calls = site.calls.filter((call) => getAtUs(call) >= fromUs && getAtUs(call) < untilUs);
    const isLong = fault.length === 'long' || fault.length === 'longest';
    const position = POSITIONS[isLong ? 0 : variant % POSITIONS.length]!;
    const call = calls[Math.ceil(position * (calls.length - 1))];
    if (call === undefined) return null;
    const atUs = getAtUs(call);
    const forUs = this.#getLengthUs(fault.length, atUs);
    const shorter = fault.length === 'longest' ? 'long' : 'short';
    if (isLong && fault.family === 'outage' && forUs < 1.5 * this.#getLengthUs(shorter, atUs))
      return null;
    const [caller, callee] = [this.#nameOf(getCaller(call)), this.#nameOf(getCallee(call))];
    const { cluster } = this.#baseline.nodes[getCallee(call)]!;
    return { fault, call, stage, atUs, forUs, caller, callee, cluster };
  }

  createFirst(id: string, aimed: AimedFault): DescribedFault {
    const { call, stage, forUs } = aimed;
    const { action, text, delayUs = 0 } = aimed.fault.strike(aimed);
    const when = { ...this.#createTrigger(call, stage), nth: this.#countMatches(call, stage) };
    return {
      fault: { id, start: { when, delayUs }, end: forUs === 0 ? null : { forUs }, action },
      description: `${text} ${this.#describeMoment(call, stage)}`,
    };
  }

  createSecond(
    id: string,
    second: SecondFault,
    firstId: string,
    first: AimedFault,
  ): DescribedFault {
    const { trigger } = second;
    const { untilUs, endUs } = this.#window;
    // The start of a triggered fault is unknown. Without `until`, the heal ends it in time.
    const latestUs = trigger === null || untilUs === endUs ? first.atUs : untilUs;
    const forUs = this.#getLengthUs(second.length, latestUs);
    const { action, text } = second.strike({ ...first, forUs });
    const when: Trigger =
      trigger === null
        ? { kind: 'fault', id: firstId, edge: 'start' }
        : {
            ...this.#createTrigger(trigger.call, trigger.stage),
            from: first.caller,
            to: first.callee,
            sinceFault: firstId,
            newConnection: true,
            beforeUs: untilUs,
          };
    const moment =
      trigger === null
        ? ''
        : ` ${this.#describeMoment(trigger.call, trigger.stage, first.caller, first.callee)} on a new connection`;
    return {
      fault: { id, start: { when, delayUs: 0 }, end: forUs === 0 ? null : { forUs }, action },
      description: text + moment,
    };
  }

  #getLengthUs(length: FaultLength | undefined, atUs: number): number {
    if (length === undefined) return 0;
    const later = this.#requestsUs.filter((requestUs) => requestUs > atUs);
    const untilRequestUs = (requestUs = atUs): number => requestUs - atUs;
    const overtakenUs = untilRequestUs(later[OVERTAKING_REQUESTS - 1] ?? later.at(-1));
    const activeUs = 0.8 * untilRequestUs(later.at(-1));
    const lengthUs = {
      brief: Math.min(Math.max(overtakenUs, MIN_BRIEF_US), MAX_BRIEF_US),
      short: SHORT_US,
      long: activeUs < 4 * SHORT_US ? MAX_LONG_US : Math.min(activeUs, MAX_LONG_US),
      longest: MAX_LONGEST_US,
    }[length];
    return roundDown(Math.min(lengthUs, this.#window.endUs - atUs));
  }

  #createTrigger(call: Call, on: CallStage): Extract<Trigger, { readonly kind: 'request' }> {
    const [from, to] = [this.#nameOf(call.from), this.#nameOf(call.to)];
    return { kind: 'request', request: call.pattern, from, to, on, nth: 1 };
  }

  /** Until its fault starts, a planned run repeats the baseline, so the count selects the call. */
  #countMatches(call: Call, stage: CallStage): number {
    const { calls } = this.#baseline;
    const matches = calls.filter(
      (other) =>
        other.from === call.from &&
        other.to === call.to &&
        getStageUs(this.#baseline, other, stage) !== null &&
        matchesCall(call.pattern, other),
    );
    return matches.sort((a, b) => a[stage]!.event - b[stage]!.event).indexOf(call) + 1;
  }

  #describeMoment(
    call: Call,
    stage: CallStage,
    from = this.#nameOf(call.from),
    to = this.#nameOf(call.to),
  ): string {
    const { pattern, site } = call;
    const isLong = pattern.length > MAX_PATTERN_LENGTH;
    const name = `\`${isLong ? `${pattern.slice(0, MAX_PATTERN_LENGTH - 3)}...` : pattern}\``;
    const moment = {
      sent: `as ${from} sent ${name} to ${to}`,
      delivered: `as ${to} received ${name} from ${from}`,
      answered: `after ${to} executed ${name} for ${from}`,
    }[stage];
    return site === null ? moment : `${moment} at ${site}`;
  }

  #nameOf(node: number): string {
    return this.#baseline.nodes[node]!.name;
  }
}

/** Keeps two significant digits, so that a schedule is easy to read. */
function roundDown(us: number): number {
  const unit = 10 ** Math.max(0, String(Math.floor(us)).length - 2);
  return Math.floor(us / unit) * unit;
}
