import { describeRequest, describeResult } from '../../history/index.ts';
import type { OperationRequest, Outcome } from '../../protocols/index.ts';
import { formatMarkWords, type RunResult } from '../../scenario/index.ts';
import { Kind, type FaultBegun, type TraceRow } from '../../sim/index.ts';
import { addToGroup, fact, phrase, type Fact } from '../../util/index.ts';
import { createActionFact } from '../text/describe-fault.ts';
import { formatSeconds } from '../text/format.ts';
import type { Action } from './actions.ts';
import { formatChanges, formatMessage } from './format-data.ts';

const MAX_VALUE_LENGTH = 40;
const MAX_SENDS = 2;

type FormatMessage = (row: TraceRow) => string;

/** Describes a fault or a lost message, which has no acting node. Returns null for other actions. */
export function describeFaultAction(
  { trigger }: Action,
  { faults, world }: RunResult,
): Fact | null {
  const { kind, node, peer, a, payload } = trigger;
  if (kind === Kind.DROP) {
    const [from, to] = [world.simulation.nameOf(node), world.simulation.nameOf(peer)];
    const lost = fact`${formatMessage(trigger, 'brief')} from ${from} to ${to} is lost`;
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

/**
 * Returns the words that follow the node's name. Marks say more than messages do, so an action
 * with marks shows its messages only if `isDecisive`.
 */
export function describeAction(action: Action, result: RunResult, isDecisive: boolean): Fact {
  const { marks, effects, changes, irregular, trigger } = action;
  const nameOf = (node: number): string => result.world.simulation.nameOf(node);
  const { markTexts = {} } = result.scenario.subject;
  // The last mark of each name has the state in which the action ended.
  const latest = marks.filter((mark) => mark === marks.findLast(({ name }) => name === mark.name));
  const told = [
    ...latest.map(({ name, detail }) => formatMarkWords(name, detail, {}, markTexts)),
    ...effects.flatMap(describeEffect),
  ];
  // A change of state says what the messages did.
  const detail = isDecisive
    ? 'full'
    : changes.length > 0 && irregular === undefined
      ? 'type'
      : 'brief';
  const format: FormatMessage = (row) =>
    formatMessage(row, row.kind === Kind.SEND && told.length > 0 ? 'brief' : detail);
  const isFull = isDecisive || told.length === 0;
  const showsTrigger =
    trigger.kind === Kind.START
      ? marks.length === 0
      : isFull ||
        irregular !== undefined ||
        (trigger.kind === Kind.SYNCED && trigger.payload !== null);
  const [first = fact`acts`, ...others] = [
    ...(showsTrigger ? describeTrigger(action, nameOf, format) : []),
    ...told,
    ...(isFull ? describeSends(action, nameOf, format) : []),
  ];
  const text = others.reduce<Fact>((all, part) => fact`${all}; ${part}`, fact`${first}`);
  if (changes.length === 0) return text;
  return fact`${text} [${formatChanges(changes)}]`;
}

function describeTrigger(
  { trigger, irregular }: Action,
  nameOf: (node: number) => string,
  format: FormatMessage,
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
      const received = fact`receives ${format(trigger)} from ${nameOf(peer)}`;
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

function describeEffect({ kind, payload, a }: TraceRow): Fact[] {
  const describe = ({ f, key, value }: OperationRequest): Fact =>
    describeRequest({ f, key, input: value }, MAX_VALUE_LENGTH);
  if (kind === Kind.INVOKE) return [fact`invokes ${describe(payload as OperationRequest)}`];
  if (kind === Kind.CRASH) return [fact`goes down`];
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

function describeSends(
  { effects }: Action,
  nameOf: (node: number) => string,
  format: FormatMessage,
): Fact[] {
  const receivers = new Map<string, string[]>();
  for (const row of effects)
    if (row.kind === Kind.SEND) addToGroup(receivers, format(row), nameOf(row.peer));
  const sends = [...receivers].map(
    ([message, names]) => fact`sends ${message} to ${[...new Set(names)]}`,
  );
  return sends.length <= MAX_SENDS
    ? sends
    : [...sends.slice(0, MAX_SENDS), fact`sends more messages`];
}
