import type { Fault, FaultAction, FaultBegun, Moment, Trigger } from '../../sim/faults/fault.ts';
import { definitionOf } from '../../sim/faults/fault-kinds.ts';
import { writeDuration } from '../../scenario/spec/units.ts';
import { tellValue } from '../../scenario/spec/write-values.ts';

/** What a fault does, in one phrase. */
export function describeAction(action: FaultAction): string {
  const { keys, words } = definitionOf(action.kind);
  const fields = action as unknown as Readonly<Record<string, unknown>>;
  const told = Object.entries(keys).map(([name, key]) => [name, tellValue(key, fields[key.field])]);
  return words(Object.fromEntries(told) as Record<string, string>, action);
}

function describeTrigger(trigger: Trigger): string {
  switch (trigger.kind) {
    case 'mark': {
      const where = Object.entries(trigger.where).map(([key, value]) => ` ${key}=${String(value)}`);
      return `${trigger.node ?? 'a node'} marks ${trigger.mark}${where.join('')}${times(trigger.nth)}`;
    }
    case 'message': {
      const from = trigger.from === null ? '' : ` from ${trigger.from}`;
      const to = trigger.to === null ? '' : ` to ${trigger.to}`;
      return `${trigger.type}${from}${to} is ${trigger.on}${times(trigger.nth)}`;
    }
    case 'request': {
      const asked = trigger.to === null ? '' : ` to ${trigger.to}`;
      const by = trigger.from === null ? '' : ` of ${trigger.from}`;
      return `${trigger.request}${asked}${by} is ${trigger.on}${times(trigger.nth)}`;
    }
    case 'event':
      return `event ${trigger.event}`;
    case 'fault':
      return `${trigger.id} ${trigger.edge === 'start' ? 'starts' : 'ends'}`;
    case 'operation':
      return `${trigger.id} is ${trigger.edge === 'invoke' ? 'invoked' : 'completed'}`;
  }
}

function times(nth: number): string {
  return nth === 1 ? '' : ` for the ${ordinal(nth)} time`;
}

/** `1st`, `2nd`, `3rd`, `4th`, `11th`. */
function ordinal(count: number): string {
  const isTeen = Math.floor(count / 10) % 10 === 1;
  return `${count}${(isTeen ? undefined : ['th', 'st', 'nd', 'rd'][count % 10]) ?? 'th'}`;
}

export function describeMoment(moment: Moment): string {
  if ('atUs' in moment) return `at ${writeDuration(moment.atUs)}`;
  const delay = moment.delayUs === 0 ? '' : `${writeDuration(moment.delayUs)} after `;
  return `${delay === '' ? 'when ' : delay}${describeTrigger(moment.when)}`;
}

/** A fault as one line: `f1  at 2s  isolate leader  for 800ms`. */
export function describeFault(fault: Fault): string {
  const end =
    fault.end === null
      ? 'to the heal'
      : 'forUs' in fault.end
        ? `for ${writeDuration(fault.end.forUs)}`
        : `until ${describeMoment(fault.end.until)}`;
  return `${fault.id}  ${describeMoment(fault.start)}  ${describeAction(fault.action)}  ${end}`;
}

/** A fault as it began, with the nodes that its target turned out to mean. */
export function describeFaultBegun({
  fault,
  targets,
}: Pick<FaultBegun, 'fault' | 'targets'>): string {
  const text = describeFault(fault);
  const named = targets.length === 0 ? 'nobody' : targets.join(', ');
  return targets.length > 0 && targets.every((name) => text.split(/[\s,{}|]+/).includes(name))
    ? text
    : `${text}  [${named}]`;
}
