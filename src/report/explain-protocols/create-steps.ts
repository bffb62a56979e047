import type { RunResult } from '../../scenario/index.ts';
import { compareText, fact, factText, getOrCreate } from '../../util/index.ts';
import type { Action } from './actions.ts';
import type { Note, PastStep } from './causal-past.ts';
import type { Departure } from './departure.ts';
import { describeAction, describeFaultAction } from './describe-action.ts';
import { describeDeparture } from './describe-departure.ts';
import { isFault, isNotable, selectChanges, type Focus } from './select-actions.ts';
import { Kind, type FaultBegun } from '../../sim/index.ts';

const MAX_STEPS = 12;
/** An adapter's library has no marks and no correct version, so its messages must show the cause. */
const MAX_OPAQUE_STEPS = 18;
/** A run that is not shrunk has enough faults to fill every step. */
export const MAX_FAULT_STEPS = 5;
const MAX_CANDIDATES = 300;

interface Candidates {
  /** Each of these becomes a step. */
  readonly cited: readonly Action[];
  /** These fill the remaining room. */
  readonly ranked: readonly Action[];
  readonly departure: Departure | undefined;
  readonly deciding: Action | undefined;
}

interface Group {
  readonly step: PastStep;
  readonly nodes: Set<string>;
}

/** Returns the steps in the order of the trace. */
export function createSteps(
  { cited, ranked, departure, deciding }: Candidates,
  { subject, last, quoted, nodes: involved }: Focus,
  result: RunResult,
): PastStep[] {
  const { scenario, world } = result;
  const maxSteps = scenario.subject.isOpaque !== true ? MAX_STEPS : MAX_OPAQUE_STEPS;
  const firstActions = new Map<string, Action>();
  const groups = new Map<string, Group>();
  // One commit answers many clients, most of which have no part in the violation.
  const isBystander = (node: number): boolean =>
    scenario.subject.isOpaque === true &&
    node >= scenario.servers.length &&
    (subject?.kind === 'entry' || (subject?.kind === 'operations' && !involved.includes(node)));
  const isUndone = (start: Action): boolean =>
    cited.includes(start) &&
    cited.some(
      ({ row, trigger, files }) =>
        row > start.row &&
        trigger.node === start.trigger.node &&
        files.some(({ kind }) => kind === 'loss'),
    );
  let faultSteps = 0;
  for (const action of new Set([...cited, ...ranked.slice(0, MAX_CANDIDATES)])) {
    const { row, trigger, cause } = action;
    const nodes = action.nodes.map((node) => world.simulation.nameOf(node));
    const isDecisive = action === last || action === last?.cause;
    // The state of a client repeats its marks and operations.
    const changes =
      trigger.node < scenario.servers.length ? selectChanges(action.changes, subject) : [];
    const fault = describeFaultAction(action, result);
    const words =
      fault ??
      describeAction(
        {
          ...action,
          changes,
          notes: selectNotes(action, quoted),
          effects: action.effects.filter(
            ({ kind, peer }) => kind !== Kind.SEND || !isBystander(peer),
          ),
          // A start often rewrites its files, which matters only if a power loss undoes that.
          files: trigger.kind === Kind.START && !isUndone(action) ? [] : action.files,
        },
        result,
        isDecisive,
      );
    // The receivers of a broadcast share a step if they react alike, as do nodes that restart together.
    const origin =
      trigger.kind === Kind.START ? `start ${trigger.timeUs}` : (cause?.row ?? `at ${row}`);
    const key = action === departure?.action ? '' : `${origin} ${factText(words)}`;
    if (groups.get(key)?.nodes.add(nodes[0]!) !== undefined) continue;
    // Heartbeats recur, and replicas make the same change one after the other.
    const content =
      changes.length > 0 ? JSON.stringify(changes) : `${trigger.node} ${factText(words)}`;
    const first = getOrCreate(firstActions, content, () => action);
    const isRepeat = changes.length > 0 ? first.trigger.node !== trigger.node : first !== action;
    if (!cited.includes(action)) {
      if (groups.size >= maxSteps) continue;
      if (
        isFault(action)
          ? (faultSteps += 1) > MAX_FAULT_STEPS
          : isRepeat && !isDecisive && !isNotable(action)
      )
        continue;
    }
    const step = {
      row,
      timeUs: trigger.timeUs,
      nodes,
      text: fault ?? fact`${nodes[0]!} ${words}`,
      rank: groups.size,
      ...(trigger.kind === Kind.FAULT_START && {
        faultId: (trigger.payload as FaultBegun).fault.id,
      }),
      ...(action === deciding && { isDeciding: true as const }),
      ...(isFault(action) && { isFault: true as const }),
      ...(action === departure?.action && describeDeparture(departure, result)),
    };
    groups.set(key, { step, nodes: new Set(nodes.slice(0, 1)) });
  }
  return [...groups.values()].map(mergeGroup).sort((a, b) => a.row - b.row);
}

/** Reduces a batch of notes, such as applied commands, to those that the violation quotes. */
function selectNotes({ notes }: Action, quoted: readonly string[]): Note[] {
  const cited = notes.filter(({ text }) => quoted.some((value) => text.parameters.includes(value)));
  return notes.filter(
    (note) =>
      cited.includes(note) ||
      !cited.some(({ shape, role }) => role === 'told' && shape === note.shape),
  );
}

function mergeGroup({ step, nodes }: Group): PastStep {
  const others = [...nodes].slice(1).sort(compareText);
  if (others.length === 0) return step;
  return {
    ...step,
    nodes: [...step.nodes, ...others],
    text: fact`${step.text} (likewise ${others})`,
  };
}
