// The faults that can strike at the steps of a run, and the moments at which they can end.

import type { Scenario } from '../../scenario/index.ts';
import type { FaultAction, NodeId } from '../../sim/index.ts';
import { addToGroup } from '../../util/index.ts';
import { listCutStarts, selectCutEndings, sendsAcross, type Cut } from './cuts.ts';
import type { FaultMenu, StepFaultKind } from './fault-menu.ts';
import type { SentMessage, Step } from './steps.ts';
import type { NodeAction } from './node-actions.ts';

export interface StepFault {
  readonly kind: StepFaultKind;
  /** For a copy, the step of its receiver after which it arrives. */
  readonly step: Step;
  /** The first instant at which the run can differ: that of the step, or 1 µs after it. */
  readonly atUs: number;
  /** The message that it strikes, or those that a killed process had yet to send. */
  readonly messages: readonly SentMessage[];
  /** A crash within the step precedes this change of the disk, counted from 1. */
  readonly nthChange?: number;
  /** Present if it does not follow from the kind and the step. */
  readonly action?: FaultAction;
  readonly cut?: Cut;
  /** When an outage ends, or a late message arrives. Missing means at the heal. */
  readonly endUs?: number;
}

/** Ends the fault at this index of a run's faults. */
export interface Ending {
  readonly index: number;
  readonly atUs: number;
}

export const INSTANT: readonly StepFaultKind[] = [
  'lost message',
  'copied message',
  'reset connection',
  'failed fsync',
  'clock step',
  'clock jump',
];
const CRASHES: readonly StepFaultKind[] = [
  'kill',
  'kill between writes',
  'kill of a minority',
  'power loss',
  'power loss of a majority',
  'power loss of all servers',
  'lost disk',
];
/** Quicker than a message or an fsync, so that the others are still in the same state. */
const QUICK_RESTART_US = 10;
/** Timers that fire closer together than this count as one round. */
const MIN_QUIET_US = 3000;

/** Whether the search has yet to choose its end. A drift always lasts until the heal. */
export function isOpen({ kind, endUs }: StepFault): boolean {
  return endUs === undefined && !INSTANT.includes(kind) && kind !== 'clock drift';
}

/**
 * Lists the faults that can follow `earlier` in a run that had these steps. A set of faults is
 * built only in the order of time, so no other order repeats it.
 */
export function listStepFaults(
  steps: readonly Step[],
  earlier: readonly StepFault[],
  { servers }: Scenario,
  { allowed, cuts, nodeActions, fromUs, untilUs }: FaultMenu,
): StepFault[] {
  const sinceUs = Math.max(fromUs, findLatestUs(earlier));
  const isAllowed = ({ kind, step, messages }: StepFault): boolean => {
    const message = kind === 'kill' ? undefined : messages[0];
    const last = message === undefined ? step.node : Math.max(message.from, message.to);
    return allowed[last < servers.length ? 'servers' : 'clients'].has(kind);
  };
  const isInTime = ({ timeUs }: Step): boolean => timeUs + 1 >= sinceUs && timeUs <= untilUs;
  const sentTo = new Map<NodeId, SentMessage[]>();
  const own = steps.flatMap((step) => {
    if (step.isRepeat) return [];
    const sent = step.sent.filter(({ from, to }) => from !== to);
    for (const message of sent) addToGroup(sentTo, message.to, message);
    if (!isInTime(step)) return [];
    return [
      ...listMessageFaults(step, sent, sentTo.get(step.node) ?? []),
      ...listNodeFaults(step, sent, allowed[step.node < servers.length ? 'servers' : 'clients']),
    ].filter(isAllowed);
  });
  const ofTopology = [
    ...nodeActions
      .flatMap((action) => listActionFaults(steps, action))
      .filter(({ step }) => isInTime(step)),
    ...cuts.flatMap((cut) =>
      listCutStarts(steps, cut, sinceUs)
        .filter(({ atUs }) => atUs <= untilUs)
        .map((start) => ({ ...start, kind: cut.kind, messages: [], action: cut.action, cut })),
    ),
  ];
  return [...own, ...ofTopology]
    .filter((fault) => fault.atUs >= sinceUs && earlier.every((other) => canFollow(fault, other)))
    .sort((a, b) => a.step.timeUs - b.step.timeUs);
}

function listActionFaults(
  steps: readonly Step[],
  { kind, nodes, action }: NodeAction,
): StepFault[] {
  const isCrash = CRASHES.includes(kind);
  return steps
    .filter((step) => !step.isRepeat && nodes.includes(step.node) && (step.hasOutput || !isCrash))
    .filter((step, index, all) => step.timeUs !== all[index - 1]?.timeUs)
    .map((step) => ({ kind, step, atUs: step.timeUs + 1, messages: [], action }));
}

function findLatestUs(faults: readonly StepFault[]): number {
  return Math.max(0, ...faults.map(({ atUs, endUs }) => endUs ?? atUs));
}

function listMessageFaults(
  step: Step,
  sent: readonly SentMessage[],
  received: readonly SentMessage[],
): StepFault[] {
  const faults: StepFault[] = [];
  const add = (kind: StepFaultKind, message: SentMessage, atUs = step.timeUs): void => {
    faults.push({ kind, step, atUs, messages: [message] });
  };
  for (const message of sent) {
    // TCP repeats a lost segment, and a connection keeps its order.
    if (message.transport !== 'tcp') add('lost message', message);
    if (message.transport === 'datagram') add('late message', message);
    else if (message === sent.find(({ to }) => to === message.to)) add('held connection', message);
  }
  for (const message of received)
    if (message.transport === 'datagram' && !message.isResponse && message.arrivedUs <= step.timeUs)
      add('copied message', message, step.timeUs + 1);
  return faults;
}

function listNodeFaults(
  step: Step,
  sent: readonly SentMessage[],
  allowed: ReadonlySet<StepFaultKind>,
): StepFault[] {
  const after = { step, atUs: step.timeUs + 1, messages: [] };
  const within = { ...after, atUs: step.timeUs };
  // A pause acts only from the first step that it holds up.
  const faults: StepFault[] = step.isBoot ? [] : [{ kind: 'pause', ...within }];
  // A crash forgets a step without output, as if it had struck before it.
  if (!step.hasOutput) return faults;
  faults.push({ kind: 'kill', ...after });
  // Without unsynced data, a power loss is a kill.
  if (step.needsPower || !allowed.has('kill')) faults.push({ kind: 'power loss', ...after });
  if (step.beginsSync) faults.push({ kind: 'held fsync', ...after });
  // The nodes boot before the first fault can start.
  if (step.beginsSync && step.timeUs > 0) faults.push({ kind: 'failed fsync', ...within });
  if (sent.some(({ transport }) => transport === 'tcp'))
    faults.push({ kind: 'reset connection', ...after });
  else
    // A kill before the first message differs from an earlier one only by what the step wrote.
    for (let count = step.diskChanges > 0 ? 0 : 1; count < sent.length; count += 1)
      faults.push({ kind: 'kill', ...after, messages: sent.slice(count) });
  for (let nthChange = 2; nthChange <= step.diskChanges; nthChange += 1) {
    faults.push({ kind: 'kill between writes', ...within, nthChange });
    if (step.usesFiles) faults.push({ kind: 'power loss', ...within, nthChange });
  }
  return faults;
}

export function identifyMessage({ from, to, type, nth }: SentMessage): string {
  return `${from} ${to} ${type} ${nth}`;
}

/** Returns false if the pair is covered in its other order, or if one fault voids the other. */
function canFollow(fault: StepFault, earlier: StepFault): boolean {
  const isSameNode = fault.step.node === earlier.step.node;
  const isSameKind = fault.kind === earlier.kind;
  // A quorum survives the loss of one disk, but not of two.
  if (isSameKind && fault.kind === 'lost disk') return false;
  const holdsNode = fault.kind === 'held fsync' || fault.kind === 'frozen clock';
  if (isSameNode && isSameKind && holdsNode && isOpen(earlier)) return false;
  if (fault.step.timeUs !== earlier.step.timeUs) return true;
  if (isSameNode && [fault, earlier].every(stopsProcess)) return false;
  const [own, other] = [fault.messages.map(identifyMessage), earlier.messages.map(identifyMessage)];
  if (own.some((id) => other.includes(id))) return false;
  const toKey = ({ step, kind, action }: StepFault, ids: readonly string[]): string =>
    [step.node, kind, ids, JSON.stringify(action)].join();
  return fault.atUs > earlier.atUs || toKey(fault, own) > toKey(earlier, other);
}

function stopsProcess({ kind }: StepFault): boolean {
  return kind === 'pause' || CRASHES.includes(kind);
}

/**
 * Lists the moments at which an open fault can end, in the run in which it lasts: whenever the
 * other nodes are left waiting, after each step of the node that awaits a message or an fsync, and
 * after each step that sends across a cut. A crash can also end at once.
 * @param isAnyStep Whether it can end after every step of every node.
 */
export function listEndings(
  steps: readonly Step[],
  faults: readonly StepFault[],
  isAnyStep: boolean,
): Ending[] {
  const sinceUs = findLatestUs(faults);
  const distinct = steps.filter(({ isRepeat }) => !isRepeat);
  return faults.flatMap((fault, index) => {
    if (!isOpen(fault)) return [];
    const { cut } = fault;
    const isCrash = CRASHES.includes(fault.kind);
    const isUnawaited = isCrash || fault.kind === 'frozen clock';
    const waiting = isUnawaited ? null : (fault.messages[0]?.to ?? fault.step.node);
    const isAffected = (step: Step): boolean =>
      cut === undefined ? step.node === waiting : sendsAcross(step, cut);
    const stepsUs = distinct
      .filter(
        (step, position) =>
          step.timeUs > fault.atUs &&
          (isAnyStep || isAffected(step) || isQuiet(step, distinct[position + 1])),
      )
      .map(({ timeUs }) => timeUs + 1);
    if (isCrash) stepsUs.unshift(fault.atUs + QUICK_RESTART_US);
    const laterUs = [...new Set(stepsUs)].filter((atUs) => atUs >= sinceUs);
    const timesUs = cut === undefined ? laterUs : selectCutEndings(steps, cut, laterUs);
    const isRepeated = (atUs: number): boolean =>
      faults.some((other, position) => position > index && other.endUs === atUs);
    return timesUs.filter((atUs) => !isRepeated(atUs)).map((atUs) => ({ index, atUs }));
  });
}

function isQuiet(step: Step, next: Step | undefined): boolean {
  return next === undefined || (next.isSpontaneous && next.timeUs - step.timeUs >= MIN_QUIET_US);
}
