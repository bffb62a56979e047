import { toTexts, fact, factText, phrase, type Fact, type FactOrText } from '../../util/index.ts';
import { formatClusterTarget, formatValue, writeDuration } from '../../scenario/index.ts';
import {
  getFaultDefinition,
  isDynamicSelector,
  nameBusiestServer,
  type Fault,
  type FaultAction,
  type FaultBegun,
  type FaultDefinition,
  type FaultKey,
  type FaultKind,
  type FaultReport,
  type LatencyModel,
  type Moment,
  type RequestWindow,
  type TargetSelector,
  type Trigger,
} from '../../sim/index.ts';
import { formatCount } from './format.ts';

interface DescribeOptions {
  /** The nodes that the selectors resolved to, once the fault has started. */
  readonly resolved?: Pick<FaultReport, 'targets' | 'receivers' | 'groups' | 'hasNoRoles'>;
  /** Disables the rounding of times and probabilities. */
  readonly exact?: boolean;
}

/** Describes a planned fault in the imperative: `kill a random server`. */
export function describeAction(action: FaultAction, options: DescribeOptions = {}): string {
  return factText(createActionFact(action, options));
}

/** The text of {@link describeAction} as data. */
export function createActionFact(action: FaultAction, options: DescribeOptions = {}): Fact {
  return getFaultDefinition(action.kind).format(formatKeys(action, options), action);
}

/** Describes what a started fault did: `isolated n1 (the leader): 3 messages dropped`. */
export function describeOutcome(action: FaultAction, report: FaultReport): string {
  const { describePast, effectUnit } = getFaultDefinition(action.kind);
  const outcome = { ...report, details: report.words };
  const text = describePast(toTexts(formatKeys(action, { resolved: report })), action, outcome);
  if (effectUnit === undefined || outcome.details !== undefined) return text;
  const [noun, participle] = effectUnit(action);
  return `${text}: ${formatCount(report.effect, noun)} ${participle}`;
}

/** Formats the summed effect counter of one fault kind with its unit: `36 messages dropped`. */
export function describeTotalEffect(kind: string, count: number): string {
  const { effectUnit } =
    (getFaultDefinition(kind as FaultKind) as FaultDefinition | undefined) ?? {};
  if (effectUnit === undefined) return `${formatCount(count, 'node')} hit`;
  const [noun, participle] = effectUnit();
  return `${formatCount(count, noun)} ${participle}`;
}

function formatKeys(action: FaultAction, options: DescribeOptions): Record<string, FactOrText> {
  const shown = options.resolved?.hasNoRoles === true ? nameBusiestServer(action) : action;
  const fields = shown as unknown as Readonly<Record<string, unknown>>;
  return Object.fromEntries(
    Object.entries(getFaultDefinition(action.kind).keys).map(([name, key]) => [
      name,
      // The resolved nodes belong to `target` if there is one.
      formatKey(key, fields[key.field], name === 'from' && 'target' in action ? {} : options),
    ]),
  );
}

function formatKey(
  key: FaultKey,
  value: unknown,
  { resolved, exact }: DescribeOptions,
): FactOrText {
  if (value === undefined) return '';
  if (key.type === 'target') {
    const nodes = key.field === 'to' ? resolved?.receivers : resolved?.targets;
    return describeTarget(value as TargetSelector, nodes);
  }
  if (key.type === 'groups') return formatValue(key, resolved?.groups ?? value);
  if (key.type === 'latency') return formatDelay(value as LatencyModel | null, exact);
  if (['duration', 'change', 'period', 'delay'].includes(key.type))
    return formatTime(value as number, exact);
  if (key.type === 'chance' && exact !== true) return formatProbability(value as number);
  return formatValue(key, value);
}

/** Names the nodes that were hit if they are known, and otherwise describes the selector. */
function describeTarget(selector: TargetSelector, nodes: readonly string[] = []): FactOrText {
  const planned = describeSelector(selector);
  if (nodes.length === 0 || !isDynamicSelector(selector)) return planned;
  const isByRole = ['role', 'region', 'followers', 'primary', 'replicas'].includes(selector.kind);
  return isByRole ? fact`${nodes} (${planned})` : nodes.join(', ');
}

function describeSelector(selector: TargetSelector): FactOrText {
  switch (selector.kind) {
    case 'nodes':
      if (selector.role === 'all') return fact`all nodes`;
      return selector.role === undefined
        ? selector.names.join(', ')
        : fact`${selector.names} (the ${phrase(selector.role)})`;
    case 'role':
      return selector.role === 'holder'
        ? fact`the lock holder`
        : fact`the ${phrase(selector.role)}`;
    case 'region':
      return fact`the region of ${describeSelector({ kind: 'role', role: selector.role })}`;
    case 'followers':
      return fact`the followers`;
    case 'primary':
    case 'replicas':
      return `the ${formatClusterTarget(selector)}`;
    case 'random':
      return selector.count === 1 ? fact`a random server` : fact`${selector.count} random servers`;
    case 'random-clients':
      return selector.count === 1 ? fact`a random client` : fact`${selector.count} random clients`;
    case 'minority':
    case 'majority':
      return fact`a random ${phrase(selector.kind)}`;
    case 'servers':
    case 'clients':
      return phrase(selector.kind);
  }
}

/** Returns an empty string for a distribution without a maximum. */
function formatDelay(delay: LatencyModel | null, exact = false): FactOrText {
  if (delay?.kind === 'constant') return formatTime(delay.us, exact);
  return delay?.kind === 'uniform' ? fact`up to ${formatTime(delay.maxUs, exact)}` : '';
}

/** Rounds to two significant digits, unless that would turn a probability below 1 into 100%. */
function formatProbability(ppm: number): string {
  const percent = ppm / 10_000;
  const rounded = Number(percent.toPrecision(2));
  return `${rounded === 100 ? percent : rounded}%`;
}

/** Rounds times of 100 ms or more to whole milliseconds. */
function formatTime(us: number, exact = false): string {
  return writeDuration(exact || Math.abs(us) < 100_000 ? us : Math.round(us / 1_000) * 1_000);
}

function describeTrigger(trigger: Trigger): string {
  switch (trigger.kind) {
    case 'mark': {
      const where = Object.entries(trigger.where).map(([key, value]) => ` ${key}=${String(value)}`);
      return `${trigger.node ?? 'a node'} marks ${trigger.mark}${where.join('')}${formatOccurrence(trigger.nth)}`;
    }
    case 'message': {
      const from = trigger.from === null ? '' : ` from ${trigger.from}`;
      const to = trigger.to === null ? '' : ` to ${trigger.to}`;
      return `${trigger.type}${from}${to} is ${trigger.on}${formatOccurrence(trigger.nth)}`;
    }
    case 'disk':
      return `${trigger.node ?? 'a node'} calls ${trigger.change}(${trigger.file ?? ''}) on its disk${formatOccurrence(trigger.nth)}`;
    case 'request': {
      const where = trigger.newConnection === true ? ' on a new connection' : '';
      return `${describeRequest(trigger)}${where}${formatOccurrence(trigger.nth)}${describeWindow(trigger)}`;
    }
    case 'event':
      return `event ${trigger.event} is reached`;
    case 'fault':
      return `${trigger.id} ${trigger.edge === 'start' ? 'starts' : 'ends'}`;
    case 'operation':
      return `${trigger.id} is ${trigger.edge === 'invoke' ? 'invoked' : 'completed'}`;
  }
}

/** Quotes the pattern, because SQL such as `with * update products *` reads as part of a sentence. */
function describeRequest({ request, from, to, on }: Extract<Trigger, { kind: 'request' }>): string {
  if (on === 'sent')
    return `${from ?? 'a node'} sends \`${request}\`${to === null ? '' : ` to ${to}`}`;
  const verb = on === 'delivered' ? 'receives' : 'answers';
  return `${to ?? 'a node'} ${verb} \`${request}\`${from === null ? '' : ` from ${from}`}`;
}

function describeWindow({ sinceUs, sinceFault, beforeUs, withinUs }: RequestWindow): string {
  const limits = [
    ...(sinceUs === undefined || sinceUs === 0 ? [] : [`from ${writeDuration(sinceUs)} on`]),
    ...(sinceFault === undefined ? [] : [`after ${sinceFault} starts`]),
    ...(withinUs === undefined ? [] : [`within ${writeDuration(withinUs)}`]),
    ...(beforeUs === undefined ? [] : [`before ${writeDuration(beforeUs)}`]),
  ];
  return limits.length === 0 ? '' : ` (${limits.join(', ')})`;
}

function formatOccurrence(nth: number): string {
  return nth === 1 ? '' : ` for the ${formatOrdinal(nth)} time`;
}

/** Formats `1st`, `2nd`, `3rd`, `4th`, `11th`. */
function formatOrdinal(count: number): string {
  const isTeen = Math.floor(count / 10) % 10 === 1;
  return `${count}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][count % 10]) ?? 'th'}`;
}

export function describeMoment(moment: Moment, exact = false): string {
  const time = describeTime(moment, exact);
  if ('atUs' in moment) return `at ${time}`;
  return moment.delayUs === 0 ? `when ${time}` : time;
}

function describeTime(moment: Moment, exact: boolean): string {
  if ('atUs' in moment) return formatTime(moment.atUs, exact);
  const delay = moment.delayUs === 0 ? '' : `${formatTime(moment.delayUs, exact)} after `;
  return delay + describeTrigger(moment.when);
}

/** Describes a planned fault in one line: `f1  at 2s  isolate the leader  for 800ms`. */
export function describeFault(fault: Fault, separator?: string): string {
  return formatFault(fault, {}, separator);
}

/** Like {@link describeFault}, but without rounding, so that schedules can be compared as text. */
export function describeFaultExactly(fault: Fault): string {
  return formatFault(fault, { exact: true });
}

/** Like {@link describeFault}, but names the nodes that the target resolved to. */
export function describeStartedFault(
  { fault, targets }: Pick<FaultBegun, 'fault' | 'targets'>,
  separator = '  ',
): string {
  const text = formatFault(fault, { resolved: { targets } }, separator);
  if (targets.length === 0) return `${text}${separator}[no matching node]`;
  return fault.action.kind === 'halves' ||
    fault.action.kind === 'bridge' ||
    fault.action.kind === 'ring'
    ? `${text}${separator}[${targets.join(', ')}]`
    : text;
}

function formatFault(fault: Fault, options: DescribeOptions, separator = '  '): string {
  const { id, start, action } = fault;
  const parts = [id, describeMoment(start, options.exact), describeAction(action, options)];
  return [...parts, describeEnd(fault, options.exact)]
    .filter((part) => part !== '')
    .join(separator);
}

function describeEnd({ end, action }: Fault, exact = false): string {
  const { atOnce = false, takesDown = false, endsItself = false } = getFaultDefinition(action.kind);
  if (end === null) return endsItself || (atOnce && !takesDown) ? '' : 'until all faults end';
  if ('until' in end) return `until ${describeTime(end.until, exact)}`;
  if (end.forUs > 0 || !atOnce) return `for ${formatTime(end.forUs, exact)}`;
  return takesDown ? 'with an immediate restart' : '';
}
