// The definition of idle time: the periods of a run with only heartbeats and retries.

import type { RunResult } from '../../scenario/index.ts';
import { Kind, type TraceRow } from '../../sim/index.ts';
import { describeShape } from '../systematic/steps.ts';
import type { Trial, Trials } from './trials.ts';

/** The size of a run without its idle periods. */
export interface ActiveSize {
  readonly activeEvents: number;
  readonly activeUs: number;
}

interface RunEvent {
  readonly timeUs: number;
  /** The node, its input and its outputs, without ids, counters and times. */
  signature: string;
  /** Whether it changes a disk, a fault or a process, or begins an operation of the scenario. */
  isChange: boolean;
  /** The event that sent the message which this one delivers. */
  readonly sender: RunEvent | undefined;
}

const CHANGES: readonly number[] = [
  Kind.START,
  Kind.CRASH,
  Kind.FAULT_START,
  Kind.FAULT_END,
  Kind.FILE_CHANGE,
];

/** Repeats the run with a full trace. Returns null if time runs out. */
export function measureActiveSize({ result }: Trial, trials: Trials): ActiveSize | null {
  const diskEvents = new Set<number>();
  const traced = trials.execute(result.scenario, {
    seed: trials.seed,
    trace: 'full',
    onlyLevels: [],
    prepare: ({ simulation }) => {
      const observer = simulation.observer!;
      const onDiskChange = observer.onDiskChange!.bind(observer);
      observer.onDiskChange = (...change) => {
        diskEvents.add(simulation.trace.events);
        onDiskChange(...change);
      };
    },
  });
  if (traced === null) return null;
  const size = { activeEvents: traced.events, activeUs: traced.virtualUs };
  for (const period of listIdlePeriods(listEvents(traced, diskEvents))) {
    size.activeEvents -= period.length;
    size.activeUs -= period.at(-1)!.timeUs - period[0]!.timeUs;
  }
  return size;
}

/**
 * An event is a repeat if the same has happened since the last change, and a timer or another
 * repeat caused it. A period is idle if all nodes have only repeats, and some of them more than
 * once. So the first round of heartbeats counts, as do those between other events.
 */
function listIdlePeriods(events: readonly RunEvent[]): RunEvent[][] {
  const periods: RunEvent[][] = [[]];
  const [seen, repeats] = [new Set<string>(), new Set<RunEvent>()];
  for (const event of events) {
    const { signature, isChange, sender } = event;
    if (isChange) seen.clear();
    if (seen.has(signature) && (sender === undefined || repeats.has(sender))) {
      repeats.add(event);
      periods.at(-1)!.push(event);
    } else periods.push([]);
    seen.add(signature);
  }
  return periods.filter(
    (period) => new Set(period.map(({ signature }) => signature)).size < period.length,
  );
}

function listEvents({ trace, scenario }: RunResult, diskEvents: ReadonlySet<number>): RunEvent[] {
  const events = new Map<number, RunEvent>();
  for (let index = 0; index < trace.keptRows(); index += 1) {
    const row = trace.row(index);
    const { kind, timeUs, cause } = row;
    const event = events.get(row.event) ?? {
      timeUs,
      signature: '',
      isChange: diskEvents.has(row.event),
      sender: kind === Kind.DELIVER && cause >= 0 ? events.get(trace.row(cause).event) : undefined,
    };
    events.set(row.event, event);
    event.signature += describeRow(row);
    event.isChange ||=
      CHANGES.includes(kind) || (kind === Kind.INVOKE && timeUs < scenario.durationUs);
  }
  return [...events.values()];
}

/** A final read is a retry only if it has the same result. */
function describeRow({ kind, node, peer, payload, digest }: TraceRow): string {
  return `${kind} ${node}>${peer} ${kind === Kind.COMPLETE ? digest : describeShape(payload)} `;
}
