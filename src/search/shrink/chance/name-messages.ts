import { writeDuration, type FaultEntry, type RunResult } from '../../../scenario/index.ts';
import { Kind } from '../../../sim/index.ts';
import { getOrCreate, omit } from '../../../util/index.ts';
import type { ScenarioDocument } from '../../documents/document.ts';
import { minimizeList } from '../minimize-list.ts';
import { withFaults, withLongerDuration, type Pass } from '../passes.ts';
import type { Trials } from '../trials.ts';
import { hasRandomEffect, hasRandomLinks } from './list-chance.ts';
import { listUsualTimesUs, withSteadyLinks } from './remove-jitter.ts';

/** A longer list is harder to read than a percentage. */
const MAX_NAMED = 60;
/** The same limit for replacing a rule that affects every message. */
const MAX_NAMED_FOR_RULE = 4;
/** A message counts as late if it takes this many times the usual latency. 0 names them all. */
const LATE_FACTORS = [10, 2, 0];

/** Replaces random links and rules with one `message` fault for each outcome that matters. */
export const nameRandomMessages: Pass = (document, trials) => {
  const rules = listRules(document).filter(hasRandomEffect);
  if (rules.length === 0 && !hasRandomLinks(document) && document.ties !== 'shuffled')
    return document;
  // Only a message of the fault phase can be named.
  const longer = withLongerDuration(document);
  const start = document.liveness !== 'none' && trials.fails(longer) ? longer : document;
  return nameMessages(start, trials, rules, MAX_NAMED);
};

/** Also replaces the rules that affect every message, if few of those messages matter. */
export const nameAllMessages: Pass = (original, trials) => {
  const document = nameRandomMessages(original, trials);
  const rules = listRules(document);
  return rules.length === 0 ? document : nameMessages(document, trials, rules, MAX_NAMED_FOR_RULE);
};

function listRules({ faults = [] }: ScenarioDocument): FaultEntry[] {
  return faults.filter(({ kind }) => kind === 'messages' || kind === 'late');
}

function nameMessages(
  document: ScenarioDocument,
  trials: Trials,
  rules: readonly FaultEntry[],
  maxNamed: number,
): ScenarioDocument {
  const result = trials.recordMessages(document);
  if (result === null) return document;
  const { faults = [] } = document;
  const kept = faults.filter((fault) => fault.kind !== 'message' && !rules.includes(fault));
  if (document.ties === 'shuffled') separateTies(result);
  const outcomes = listOutcomes(result);
  const { best } = trials;
  for (const factor of LATE_FACTORS)
    for (const latencyUs of listUsualTimesUs(result.scenario.network.latency)) {
      const steady = withSteadyLinks(omit(document, 'ties'), latencyUs);
      const build = (named: readonly Outcome[]): ScenarioDocument =>
        withFaults(steady, [
          ...kept,
          ...named.map(({ fault }, index) => ({ id: `message${index + 1}`, ...fault })),
        ]);
      const unusual = outcomes.filter(
        ({ transitUs }) => transitUs > factor * latencyUs && transitUs !== latencyUs,
      );
      if (!trials.fails(build(unusual))) continue;
      const needed = minimizeList(unusual, (some) => trials.fails(build(some)));
      if (kept.length + needed.length <= faults.length + maxNamed) return build(needed);
      trials.keep(best);
      return document;
    }
  return document;
}

/** Moves messages that reached a node at the same time apart by microseconds, in the order of the run. */
function separateTies({ trace, world }: RunResult): void {
  const sendOfRow: number[] = [];
  const lastArrivalsUs: number[] = [];
  for (let index = 0, sends = 0; index < trace.rows; index += 1) {
    const { kind, node, cause, timeUs } = trace.row(index);
    if (kind === Kind.SEND) sends += 1;
    sendOfRow.push(sends - 1);
    if (kind !== Kind.DELIVER) continue;
    const arrivesUs = world.network.sentMessages![sendOfRow[cause]!]?.arrivesUs ?? [];
    lastArrivalsUs[node] = Math.max(timeUs, (lastArrivalsUs[node] ?? 0) + 1);
    if (arrivesUs.includes(timeUs)) arrivesUs[arrivesUs.indexOf(timeUs)] = lastArrivalsUs[node]!;
  }
}

interface Outcome {
  /** Infinite if the message was lost or copied. */
  readonly transitUs: number;
  readonly fault: Omit<FaultEntry, 'id'>;
}

/**
 * Returns the fault that repeats the outcome of each message. It starts halfway since the previous
 * message of that type on the link, so it finds its message even if earlier events move or vanish.
 */
function listOutcomes({ scenario, world }: RunResult): Outcome[] {
  const { simulation, network } = world;
  const previous = new Map<string, { sentUs: number; atUs: number; nth: number }>();
  return network.sentMessages!.flatMap(({ from, to, type, sentUs, isCut, arrivesUs }) => {
    const last = getOrCreate(previous, `${from} ${to} ${type}`, () => ({
      sentUs,
      atUs: 0,
      nth: 0,
    }));
    if (sentUs - last.sentUs > 1) {
      last.atUs = Math.floor((last.sentUs + sentUs) / 2) - simulation.originUs;
      last.nth = 0;
    }
    last.sentUs = sentUs;
    last.nth += 1;
    if (isCut || from === to || sentUs - simulation.originUs >= scenario.durationUs) return [];
    const fault: Outcome['fault'] = {
      at: writeDuration(Math.max(0, last.atUs)),
      for: writeDuration(scenario.durationUs),
      kind: 'message',
      type,
      from: simulation.nameOf(from),
      to: simulation.nameOf(to),
      ...(last.nth > 1 && { nth: last.nth }),
      arrives: arrivesUs.toSorted((a, b) => a - b).map(writeDuration),
      ...(scenario.network.fifo === true && arrivesUs.length > 0 && { fifo: true }),
      mayMiss: true,
    };
    return [{ fault, transitUs: arrivesUs.length === 1 ? arrivesUs[0]! - sentUs : Infinity }];
  });
}
