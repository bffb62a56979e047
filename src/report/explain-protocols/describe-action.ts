import { describeRequest, describeResult } from '../../history/index.ts';
import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import { formatMarkWords, type RunResult } from '../../scenario/index.ts';
import { CRASH_CAUSES, Kind, type FaultBegun, type TraceRow } from '../../sim/index.ts';
import { type FactOrText, addToGroup, fact, phrase, type Fact } from '../../util/index.ts';
import { createActionFact } from '../text/describe-fault.ts';
import { formatSeconds } from '../text/format.ts';
import type { Note } from './causal-past.ts';
import { isRuntimeDetail, type Action } from './actions.ts';
import { describeFileChanges, describeLosses } from './file-contents.ts';
import {
  formatChanges,
  formatMessage,
  shorten,
  type Detail,
  type ValueFormat,
} from './format-data.ts';
import { listNodeNames } from '../trace/recorded-run.ts';
import { isOurs } from '../text/node-fields.ts';

const MAX_VALUE_LENGTH = 40;
const MAX_TEXT_LENGTH = 80;
const MAX_NOTES = 3;
const MAX_SENDS = 2;

/** Describes a fault or a lost message, which has no acting node. Returns null for other actions. */
export function describeFaultAction({ trigger }: Action, result: RunResult): Fact | null {
  const { faults, world } = result;
  const { kind, node, peer, a, payload } = trigger;
  if (kind === Kind.DROP) {
    const [from, to] = [world.simulation.nameOf(node), world.simulation.nameOf(peer)];
    const lost = fact`${formatMessage(trigger, 'brief', getValueFormat(result))} from ${from} to ${to} is lost`;
    const reason = Kind.DROP_REASONS[a]!;
    return reason === 'rule' || reason === 'loss' ? lost : fact`${lost} (${phrase(reason)})`;
  }
  if (kind !== Kind.FAULT_START) return null;
  const { id, action } = (payload as FaultBegun).fault;
  const report = faults.find((fault) => fault.id === id)!;
  const text = createActionFact(action, { resolved: report });
  const endUs = report.endUs ?? trigger.timeUs;
  return endUs - trigger.timeUs < 1_000
    ? fact`Fault: ${text}`
    : fact`Fault: ${text}, until ${formatSeconds(endUs)}`;
}

export function getValueFormat(result: RunResult): ValueFormat {
  return isOurs(result.scenario) ? { names: listNodeNames(result.scenario) } : {};
}

/**
 * Returns the words that follow the node's name. Marks say more than messages and changes of state
 * do, so an action with marks shows its messages only if `isDecisive`.
 */
export function describeAction(action: Action, result: RunResult, isDecisive: boolean): Fact {
  const { marks, changes, irregular, trigger } = action;
  const told = describeEffects(action, result);
  // Only the messages of an adapter's library are known.
  const isFull = isDecisive || result.scenario.subject.isOpaque === true;
  const showsMessages = isFull || told.length === 0;
  const showsTrigger =
    trigger.kind === Kind.START
      ? marks.length === 0
      : showsMessages ||
        irregular !== undefined ||
        (trigger.kind === Kind.SYNCED && trigger.payload !== null);
  const showsChanges =
    changes.length > 0 &&
    (!isOurs(result.scenario) || told.length === 0 || trigger.kind === Kind.START);
  // An invocation or a result repeats the fields of the client's message.
  const isOfOperation = action.effects.some(
    ({ kind }) => kind === Kind.INVOKE || kind === Kind.COMPLETE,
  );
  const isTerse = !isDecisive && irregular === undefined && (showsChanges || isOfOperation);
  const detail = isTerse ? 'type' : isFull ? 'full' : 'brief';
  const isReaction = told.length > 0 || trigger.kind === Kind.DELIVER;
  const sendDetail = isTerse || !isReaction || (isDecisive && told.length === 0) ? detail : 'whole';
  const text = joinParts([
    ...(showsTrigger ? describeInputs(action, result, detail) : []),
    ...told,
    ...(showsMessages ? describeSends(action, result, sendDetail) : []),
  ]);
  return showsChanges ? fact`${text} [${formatChanges(changes)}]` : text;
}

export function joinParts([first = fact`acts`, ...others]: readonly FactOrText[]): Fact {
  return others.reduce<Fact>((all, part) => fact`${all}; ${part}`, fact`${first}`);
}

function describeInputs(action: Action, result: RunResult, detail: Detail): Fact[] {
  return [
    ...(isRuntimeDetail(action.trigger, result) ? [] : describeTrigger(action, result, detail)),
    ...listNotes(action, 'input'),
  ];
}

/** Describes everything that the node did, apart from its messages and its state. */
export function describeEffects(action: Action, result: RunResult): FactOrText[] {
  const { marks, effects, files, trigger } = action;
  const isFromPeer = trigger.kind === Kind.DELIVER && trigger.peer < result.scenario.servers.length;
  const losses = describeLosses(files);
  if (losses.length > 0) return [fact`loses power`, ...losses];
  const { markTexts = {} } = result.scenario.subject;
  // The last mark of each name has the state in which the action ended.
  const latest = marks.filter((mark) => mark === marks.findLast(({ name }) => name === mark.name));
  // A line that is addressed to splitbrain only repeats a mark.
  const printed = effects.find(
    ({ kind, payload }) => kind === Kind.PRINT && !String(payload).startsWith('splitbrain:'),
  );
  return [
    ...(hasRestart(result) ? describeFileChanges(files, isFromPeer) : []),
    ...latest.map(({ name, detail }) => formatMarkWords(name, detail, {}, markTexts)),
    ...listNotes(action, 'told').map(shortenValues),
    ...(printed === undefined ? [] : [shortenValues(fact`prints "${String(printed.payload)}"`)]),
    ...effects.flatMap((row) => describeEffect(row, result)),
  ];
}

function listNotes({ notes }: Action, role: Note['role']): Fact[] {
  const texts = notes.filter((note) => note.role === role).map(({ text }) => text);
  return texts.length <= MAX_NOTES ? texts : [fact`${'...'}`, ...texts.slice(1 - MAX_NOTES)];
}

function shortenValues(text: Fact): Fact {
  const parameters = text.parameters.map((value) =>
    typeof value === 'string' ? shorten(value, MAX_TEXT_LENGTH) : value,
  );
  return { ...text, parameters };
}

/** A missing fsync shows only here. In a run without a restart, files explain nothing. */
function hasRestart({ world }: RunResult): boolean {
  return world.servers.some((id) => world.simulation.hosts[id]!.boots > 1);
}

function describeTrigger(
  { trigger, irregular }: Action,
  result: RunResult,
  detail: Detail,
): Fact[] {
  const { kind, peer, payload, a } = trigger;
  switch (kind) {
    case Kind.START:
      return [a > 1 ? fact`restarts` : fact`starts`];
    case Kind.TIMER:
      return [fact`handles its timer ${String(payload)}`];
    case Kind.WAKE:
      return [fact`stops waiting`];
    case Kind.SYNCED:
      return [payload === null ? fact`completes an fsync` : fact`gets an error from fsync`];
    case Kind.DELIVER: {
      const received = fact`receives ${formatMessage(trigger, detail, getValueFormat(result))} from ${result.world.simulation.nameOf(peer)}`;
      if (irregular === undefined) return [received];
      const sent = formatSeconds(irregular.sentUs);
      return [
        irregular.isCopy
          ? fact`${received} again (a copy, sent at ${sent})`
          : fact`${received} late (sent at ${sent})`,
      ];
    }
    default:
      return [];
  }
}

function describeEffect(row: TraceRow, result: RunResult): Fact[] {
  const { kind, payload, a } = row;
  const describe = ({ f, key, value }: OperationRequest): Fact =>
    describeRequest({ f, key, input: value }, MAX_VALUE_LENGTH);
  if (kind === Kind.INVOKE) return [fact`invokes ${describe(payload as OperationRequest)}`];
  if (kind === Kind.CRASH) return [shortenValues(describeCrash(row, result))];
  if (kind === Kind.POWER_LOSS && a > 0)
    return [a === 1 ? fact`loses an unsynced write` : fact`loses ${a} unsynced writes`];
  if (kind !== Kind.COMPLETE) return [];
  const { operation, outcome } = payload as { operation: OperationRequest; outcome: Outcome };
  const completed = {
    ...operation,
    input: operation.value,
    status: outcome.type,
    output: outcome.value,
    error: outcome.error ?? null,
  };
  return [fact`completes ${describe(operation)}: ${describeResult(completed, MAX_VALUE_LENGTH)}`];
}

function describeCrash({ node, event, a, payload }: TraceRow, { failures }: RunResult): Fact {
  const error = failures.find(
    (failure) => failure.node === node && failure.event === event && failure.summary === undefined,
  )?.error;
  if (error !== undefined) return fact`crashes (${`${error.name}: ${error.message}`})`;
  return CRASH_CAUSES[a] === 'exit' ? fact`exits (${String(payload)})` : fact`goes down`;
}

export function describeSends(action: Action, result: RunResult, detail: Detail): Fact[] {
  const receivers = new Map<string, string[]>();
  for (const row of action.effects)
    if (row.kind === Kind.SEND)
      addToGroup(
        receivers,
        formatMessage(row, detail, getValueFormat(result)),
        result.world.simulation.nameOf(row.peer),
      );
  const sends = [...receivers].map(
    ([message, names]) => fact`sends ${message} to ${[...new Set(names)]}`,
  );
  sends.push(...listNotes(action, 'output'));
  return sends.length <= MAX_SENDS
    ? sends
    : [...sends.slice(0, MAX_SENDS), fact`sends more messages`];
}
