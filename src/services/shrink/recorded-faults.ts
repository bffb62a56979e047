import {
  parseDurationUs,
  writeDuration,
  type FaultEntry,
  type MomentEntry,
  type RunResult,
} from '../../scenario/index.ts';
import { getFaultDefinition, type FaultReport } from '../../sim/index.ts';
import { omit } from '../../util/index.ts';
import type { Trial } from '../../search/shrink/trials.ts';
import { pinFault } from './pin-fault.ts';

type Faults = readonly FaultEntry[];

/** Targets whose nodes could change when other faults or clients are removed. */
const DYNAMIC_TARGET = /^(?:random \d+|minority|majority|leader)$/;

/** The faults of the original run, and what each of them did there. */
export class RecordedFaults {
  /** Every fault, with the names of the nodes that it selected. */
  readonly all: Faults;
  /** If true, the fault that started last is the likeliest cause. */
  readonly isFailureDuringFaults: boolean;
  readonly #reports: ReadonlyMap<string, FaultReport>;
  readonly #failureEvent: number;
  readonly #run: RunResult;

  constructor(faults: Faults, { result, failure }: Trial) {
    this.#reports = new Map(result.faults.map((report) => [report.id, report]));
    this.#run = result;
    this.#failureEvent = failure?.event ?? Infinity;
    this.isFailureDuringFaults = result.world.simulation.elapsedUs < result.world.healUs;
    this.all = faults.map((fault) => {
      const { targets } = this.#getReport(fault);
      const isDynamic = typeof fault.target === 'string' && DYNAMIC_TARGET.test(fault.target);
      if (!isDynamic || targets.length === 0) return fault;
      return { ...fault, target: targets.length === 1 ? targets[0]! : [...targets] };
    });
  }

  /** Lists the faults that started, in that order. */
  listStarted(): Faults {
    return this.all
      .filter((fault) => this.#getReport(fault).startEvent !== null)
      .sort((a, b) => this.#getReport(a).startEvent! - this.#getReport(b).startEvent!);
  }

  /** Lists the faults that had an effect, and that started before the failure. */
  listSuspects(): Faults {
    return this.listStarted().filter((fault) => {
      const { effect, targets, startEvent } = this.#getReport(fault);
      const holdsTargets = getFaultDefinition(fault.kind).holdsTargets === true;
      return (
        (effect > 0 || (holdsTargets && targets.length > 0)) && startEvent! <= this.#failureEvent
      );
    });
  }

  /** Sorts the earlier faults by how likely each is to be the other half of a pair with `last`. */
  rankPartners(last: FaultEntry, earlier: Faults): Faults {
    const { targets } = this.#getReport(last);
    const getRank = (fault: FaultEntry): number => {
      if (findAwaited(last) === fault.id) return 0;
      const { on, takesDown } = getFaultDefinition(fault.kind);
      if (on === 'clock') return 4;
      const report = this.#getReport(fault);
      if (!report.targets.some((node) => targets.includes(node))) return 3;
      // Most bugs that need two faults are in the recovery from a lost connection or process.
      return takesDown === true ||
        report.connections !== undefined ||
        fault.kind === 'reset-connections'
        ? 1
        : 2;
    };
    return earlier.toReversed().sort((a, b) => getRank(a) - getRank(b));
  }

  /** Lists versions of a fault that start on a request that it hit. */
  listPinned(fault: FaultEntry, earlier: Faults): Faults {
    const reports = earlier.map((other) => this.#getReport(other));
    return pinFault(fault, reports, this.#run);
  }

  /**
   * Restores the original order of some faults. Where one of them waits for a fault that is not
   * among them, it gets the time of the original run instead.
   */
  detach(faults: Faults): FaultEntry[] {
    const byId = new Map(faults.map((fault) => [fault.id, fault]));
    const waitsInVain = (moment: MomentEntry | string | undefined): boolean => {
      const id = typeof moment === 'object' ? findAwaited(moment) : undefined;
      return id !== undefined && !byId.has(id);
    };
    return this.all.flatMap(({ id }) => {
      let fault = byId.get(id);
      if (fault === undefined) return [];
      const { startUs, endUs } = this.#getReport(fault);
      if (startUs === null) return [fault];
      if (waitsInVain(fault)) fault = this.#startOnTime(fault, startUs);
      if (!waitsInVain(fault.until)) return [fault];
      const end = endUs === null ? {} : { for: writeDuration(endUs - startUs) };
      return [{ ...omit(fault, 'until'), ...end }];
    });
  }

  /** A request trigger stays, because it may select the connection that the fault breaks. */
  #startOnTime(fault: FaultEntry, startUs: number): FaultEntry {
    const { when } = fault;
    if (when === undefined || !('request' in when))
      return { ...omit(fault, 'when', 'after'), at: writeDuration(startUs) };
    const sinceUs = Math.max(
      this.#reports.get(when.sinceFault!)!.startUs ?? 0,
      parseDurationUs(when.since ?? '0us'),
    );
    return { ...fault, when: { ...omit(when, 'sinceFault'), since: writeDuration(sinceUs) } };
  }

  #getReport({ id }: FaultEntry): FaultReport {
    return this.#reports.get(id)!;
  }
}

/** Returns the id of the fault that a trigger refers to. */
function findAwaited({ when }: MomentEntry): string | undefined {
  if (when === undefined) return undefined;
  return 'fault' in when ? when.fault : 'request' in when ? when.sinceFault : undefined;
}
