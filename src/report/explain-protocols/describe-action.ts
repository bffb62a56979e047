// Words the action of a protocol's node, whose marks and state are known.

import { describeRequest, describeResult } from '../../history/index.ts';
import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import { formatMarkWords, type RunResult } from '../../scenario/index.ts';
import { CRASH_CAUSES, Kind, type FaultBegun, type TraceRow } from '../../sim/index.ts';
import { type FactOrText, addToGroup, fact, phrase, type Fact } from '../../util/index.ts';
import { createActionFact } from '../text/describe-fault.ts';
import { formatSeconds } from '../text/format.ts';
import type { Action } from './actions.ts';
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
const MAX_SENDS = 2;

/** @param message The words for the message. */
export function describeLoss(
  { node, peer, a }: TraceRow,
  message: string,
  { world }: RunResult,
): Fact {
  const [from, to] = [world.simulation.nameOf(node), world.simulation.nameOf(peer)];
  const lost = fact`${message} from ${from} to ${to} is lost`;
  const reason = Kind.DROP_REASONS[a]!;
  return reason === 'rule' || reason === 'loss' ? lost : fact`${lost} (${phrase(reason)})`;
}

export function describeFaultStart(trigger: TraceRow, { faults }: RunResult): Fact {
  const { id, action } = (trigger.payload as FaultBegun).fault;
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
 * Returns the words that follow the node's name, or null if it does nothing. Marks say more than
 * messages and changes of state do, so an action with marks shows its messages only if `isDecisive`.
 */
export function describeAction(
  action: Action,
  result: RunResult,
  isDecisive: boolean,
): Fact | null {
  const { marks, changes, irregular, trigger } = action;
  const told = describeEffects(action, result);
  const showsMessages = isDecisive || told.length === 0;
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
  const detail = isTerse ? 'type' : isDecisive ? 'full' : 'brief';
  const isReaction = told.length > 0 || trigger.kind === Kind.DELIVER;
  const sendDetail = isTerse || !isReaction || (isDecisive && told.length === 0) ? detail : 'whole';
  const text = joinParts([
    ...(showsTrigger ? describeTrigger(action, result, detail) : []),
    ...told,
    ...(showsMessages ? describeSends(action, result, sendDetail) : []),
  ]);
  if (!showsChanges) return text;
  return text === null
    ? fact`changes its state [${formatChanges(changes)}]`
    : fact`${text} [${formatChanges(changes)}]`;
}

export function joinParts([first, ...others]: readonly FactOrText[]): Fact | null {
  if (first === undefined) return null;
  return others.reduce<Fact>((all, part) => fact`${all}; ${part}`, fact`${first}`);
}

/** Describes everything that the node did, apart from its messages and its state. */
export function describeEffects({ marks, effects }: Action, result: RunResult): FactOrText[] {
  const { markTexts = {} } = result.scenario.subject;
  // The last mark of each name has the state in which the action ended.
  const latest = marks.filter((mark) => mark === marks.findLast(({ name }) => name === mark.name));
  const printed = effects.find(({ kind }) => kind === Kind.PRINT);
  return [
    ...latest.map(({ name, detail }) => formatMarkWords(name, detail, {}, markTexts)),
    ...effects.flatMap((row) =>
      row.kind === Kind.PRINT && row !== printed ? [] : describeEffect(row, result),
    ),
  ];
}

export function shortenValues(text: Fact): Fact {
  const parameters = text.parameters.map((value) =>
    typeof value === 'string' ? shorten(value, MAX_TEXT_LENGTH) : value,
  );
  return { ...text, parameters };
}

export function describeTrigger(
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
      const message = formatMessage(trigger, detail, getValueFormat(result));
      const sender = result.world.simulation.nameOf(peer);
      if (trigger.dropped !== undefined)
        return [fact`does not get ${message} from ${sender} (${trigger.dropped})`];
      const received = fact`receives ${message} from ${sender}`;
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

export function describeEffect(row: TraceRow, result: RunResult): Fact[] {
  const { kind, payload, a } = row;
  const describe = ({ f, key, value }: OperationRequest): Fact =>
    describeRequest({ f, key, input: value }, MAX_VALUE_LENGTH);
  if (kind === Kind.INVOKE) return [fact`invokes ${describe(payload as OperationRequest)}`];
  // A line that is addressed to splitbrain only repeats a mark.
  if (kind === Kind.PRINT && !String(payload).startsWith('splitbrain:'))
    return [shortenValues(fact`prints "${String(payload)}"`)];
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
  return sends.length <= MAX_SENDS
    ? sends
    : [...sends.slice(0, MAX_SENDS), fact`sends more messages`];
}
