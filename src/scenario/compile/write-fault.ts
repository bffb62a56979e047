import {
  getFaultDefinition,
  type Fault,
  type FaultAction,
  type Moment,
  type Trigger,
} from '../../sim/index.ts';
import type { FaultEntry, MomentEntry } from '../spec/schema.ts';
import { writeRequestWindow } from '../spec/request-window.ts';
import { writeDuration } from '../spec/units.ts';
import { writeValue } from './write-values.ts';

/** Converts a fault to the scenario notation. Compiling the result gives the same fault. */
export function toFaultEntry(fault: Fault): FaultEntry {
  const end =
    fault.end === null
      ? {}
      : 'forUs' in fault.end
        ? { for: writeDuration(fault.end.forUs) }
        : { until: toUntilEntry(fault.end.until) };
  return { id: fault.id, ...toMomentEntry(fault.start), ...toActionEntry(fault.action), ...end };
}

function toUntilEntry(moment: Moment): string | MomentEntry {
  return 'atUs' in moment ? writeDuration(moment.atUs) : toMomentEntry(moment);
}

function toMomentEntry(moment: Moment): MomentEntry {
  if ('atUs' in moment) return { at: writeDuration(moment.atUs) };
  const after = moment.delayUs === 0 ? {} : { after: writeDuration(moment.delayUs) };
  return { when: toTriggerEntry(moment.when), ...after };
}

function toTriggerEntry(trigger: Trigger): NonNullable<MomentEntry['when']> {
  const nth = (count: number): { nth?: number } => (count === 1 ? {} : { nth: count });
  const named = <K extends string>(key: K, name: string | null): Partial<Record<K, string>> =>
    name === null ? {} : ({ [key]: name } as Record<K, string>);
  switch (trigger.kind) {
    case 'mark': {
      const where = trigger.where as Record<string, string | number | boolean>;
      return {
        mark: trigger.mark,
        ...named('node', trigger.node),
        ...(Object.keys(where).length === 0 ? {} : { where }),
        ...nth(trigger.nth),
      };
    }
    case 'message':
      return {
        message: trigger.type,
        ...named('from', trigger.from),
        ...named('to', trigger.to),
        ...(trigger.on === 'sent' ? {} : { on: trigger.on }),
        ...nth(trigger.nth),
      };
    case 'disk':
      return {
        disk: trigger.change,
        ...named('file', trigger.file),
        ...named('node', trigger.node),
        ...nth(trigger.nth),
      };
    case 'request':
      return {
        request: trigger.request,
        ...named('from', trigger.from),
        ...named('to', trigger.to),
        ...(trigger.on === 'delivered' ? {} : { on: trigger.on }),
        ...nth(trigger.nth),
        ...writeRequestWindow(trigger),
      };
    case 'event':
      return { event: trigger.event };
    case 'fault':
      return { fault: trigger.id, is: trigger.edge === 'start' ? 'started' : 'ended' };
    case 'operation':
      return {
        operation: trigger.id,
        is: trigger.edge === 'invoke' ? 'invoked' : 'completed',
        ...nth(trigger.nth ?? 1),
      };
  }
}

function toActionEntry(action: FaultAction): Omit<FaultEntry, 'id'> {
  const fields = action as unknown as Readonly<Record<string, unknown>>;
  const written = Object.entries(getFaultDefinition(action.kind).keys).flatMap(([name, key]) => {
    const value = writeValue(key, fields[key.field]);
    return value === undefined ? [] : [[name, value] as const];
  });
  return { kind: action.kind, ...Object.fromEntries(written) };
}
