import {
  findNodeSourceLine,
  formatDuration,
  parseDurationUs,
  type Scenario,
} from '../../scenario/index.ts';
import type { Divergence, Trace, TraceRow } from '../../sim/index.ts';
import type { ScenarioDocument } from '../documents/document.ts';
import { formatTraceRow } from '../campaign/divergence.ts';
import { withFaultTime, type FaultNecessity, type Slack } from './necessity.ts';
import { withFaults, withLongerDuration } from './passes.ts';
import type { Trials } from './trials.ts';

/** The nearest passing run, and the point at which the failing run diverges from it. */
export interface NearestPassingRun {
  /** The change that makes the run pass, such as `f1 begins 3 ms later`. */
  readonly difference: string;
  readonly event: number;
  /** Descriptions of the first differing event in each run. */
  readonly failing: string;
  readonly passing: string;
  /**
   * The source line of the node code that ran at the divergence in the failing run, such as
   * `core/reads.ts:88`. Null if no node code ran.
   */
  readonly source: string | null;
}

/** A change to one fault that makes the run pass. */
interface Neighbour {
  readonly id: string;
  /** The change that makes the run pass, such as `f1 begins 3 ms later`. */
  readonly difference: string;
  /** The changed time and its new value, or null if the fault is removed. */
  readonly moved: { readonly of: Slack['of']; readonly us: number } | null;
  readonly distanceUs: number;
}

/** Returns null if no change to a single fault makes the run pass, or time runs out. */
export function findNearestPassingRun(
  document: ScenarioDocument,
  necessity: readonly FaultNecessity[],
  trials: Trials,
): NearestPassingRun | null {
  const neighbours = listNeighbours(necessity, (id, of) => currentUs(document, id, of));
  if (neighbours.length === 0) return null;
  // Both runs get spare time, so that neither passes only because it ends.
  const longer = withLongerDuration(document);
  const left = trials.run(longer, { trace: 'events' });
  if (left?.failure == null) return null;
  const { scenario: failing, trace } = left.result;
  for (const neighbour of neighbours) {
    if (trials.exhausted) return null;
    const right = trials.run(applyChange(longer, neighbour), { trace: 'events' })?.result;
    if (right === undefined || trials.classify(right) !== 'gone') continue;
    const divergence = findNodeDivergence(trace, right.trace);
    // An event of the spare time is not in the saved run.
    if (divergence === null || (divergence.left?.timeUs ?? 0) > parseDurationUs(document.duration))
      continue;
    const names = [...failing.servers, ...failing.clients];
    return {
      difference: neighbour.difference,
      event: divergence.event,
      failing: formatTraceRow(divergence.left, names),
      passing: formatTraceRow(divergence.right, names),
      source: findSourceLine(failing, trials, divergence),
    };
  }
  return null;
}

/** Lists the passing changes that the necessity analysis found, smallest first. */
function listNeighbours(
  necessity: readonly FaultNecessity[],
  currentUs: (id: string, of: Slack['of']) => number,
): Neighbour[] {
  return necessity
    .flatMap(({ id, needed, slack }) => {
      const moved = slack.flatMap(({ of, passesBelowUs, passesAboveUs }) => {
        const verb = of === 'for' ? 'lasts' : 'begins';
        const [less, more] = of === 'for' ? ['shorter', 'longer'] : ['earlier', 'later'];
        return [
          { us: passesBelowUs, direction: less },
          { us: passesAboveUs, direction: more },
        ].flatMap(({ us, direction }): Neighbour[] => {
          if (us === null) return [];
          const distanceUs = Math.abs(us - currentUs(id, of));
          const difference = `${id} ${verb} ${formatDuration(distanceUs)} ${direction}`;
          return [{ id, difference, moved: { of, us }, distanceUs }];
        });
      });
      const without: Neighbour = {
        id,
        difference: `without ${id}`,
        moved: null,
        distanceUs: Number.MAX_SAFE_INTEGER,
      };
      return needed ? [...moved, without] : moved;
    })
    .sort((a, b) => a.distanceUs - b.distanceUs);
}

function applyChange(document: ScenarioDocument, { id, moved }: Neighbour): ScenarioDocument {
  if (moved !== null) return withFaultTime(document, id, moved.of, moved.us);
  return withFaults(
    document,
    (document.faults ?? []).filter((fault) => fault.id !== id),
  );
}

function currentUs(document: ScenarioDocument, id: string, key: Slack['of']): number {
  const fault = (document.faults ?? []).find((one) => one.id === id);
  return parseDurationUs(fault?.[key] ?? '0us');
}

/** The first difference between two runs that involves a node. */
type NodeDivergence = Omit<Divergence, 'row'>;

/**
 * Finds the first differing event of a node. Other events are skipped, because the changed fault is
 * known to differ.
 */
function findNodeDivergence(left: Trace, right: Trace): NodeDivergence | null {
  const [a, b] = [new NodeRows(left), new NodeRows(right)];
  for (;;) {
    const [one, other] = [a.next(), b.next()];
    if (one === null && other === null) return null;
    if (one !== null && other !== null && isSameRow(one, other)) continue;
    return {
      event: Math.min(one?.event ?? Infinity, other?.event ?? Infinity),
      left: one,
      right: other,
    };
  }
}

/** Iterates over the trace rows that involve a node. */
class NodeRows {
  readonly #trace: Trace;
  #index = 0;

  constructor(trace: Trace) {
    this.#trace = trace;
  }

  next(): TraceRow | null {
    while (this.#index < this.#trace.keptRows()) {
      const row = this.#trace.row(this.#index++);
      if (row.node >= 0) return row;
    }
    return null;
  }
}

function isSameRow(a: TraceRow, b: TraceRow): boolean {
  return (
    a.timeUs === b.timeUs &&
    a.kind === b.kind &&
    a.node === b.node &&
    a.peer === b.peer &&
    a.a === b.a &&
    a.digest === b.digest
  );
}

/** Reruns up to the divergence and captures the stack of the code that records that row. */
function findSourceLine(
  scenario: Scenario,
  trials: Trials,
  { left }: NodeDivergence,
): string | null {
  if (left === null || left.node < 0) return null;
  let source: string | null = null;
  trials.execute(scenario, {
    seed: trials.seed,
    untilEvent: left.event,
    prepare: ({ simulation }) => {
      const { trace } = simulation;
      const record = trace.record.bind(trace);
      trace.record = (timeUs, kind, node, peer, a, digest, payload) => {
        record(timeUs, kind, node, peer, a, digest, payload);
        const isTarget =
          source === null &&
          trace.events === left.event &&
          kind === left.kind &&
          node === left.node &&
          digest === left.digest;
        if (isTarget) source = findProtocolFrame(new Error().stack ?? '');
      };
    },
  });
  return source;
}

const FRAME_POSITION = /^\s*at (?:.*? \()?(.+):(\d+):(\d+)\)?$/gm;

/** Returns the innermost stack frame in a protocol's code. */
function findProtocolFrame(stack: string): string | null {
  for (const [, file, line, column] of stack.matchAll(FRAME_POSITION)) {
    const found = findNodeSourceLine(file!, Number(line), Number(column));
    if (found !== null) return found;
  }
  return null;
}
