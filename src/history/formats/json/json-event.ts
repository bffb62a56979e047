import { recordEvent, parseEventTime, type EventOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import type { AnonymousProcesses } from '../../interpret/anonymous-processes.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Records one event from a parsed JSON object. Returns false for a nemesis event. */
export function recordJsonEvent(
  builder: HistoryBuilder,
  object: Fields,
  timeText: string | undefined,
  position: { readonly line: number; readonly column: number },
  options: EventOptions,
  anonymous: AnonymousProcesses,
): boolean {
  const event = 'process' in object || 'type' in object ? object : lowerCaseKeys(object);
  const timestamp = parseEventTime(event['time'], timeText, position, options);
  for (const gap of Array.isArray(event['gaps']) ? event['gaps'] : []) {
    const { missing, cause, isByName } = Object(gap) as Fields;
    if (missing === 'clients' || missing === 'real-time' || missing === 'operations')
      builder.addGap(missing, String(cause), isByName === true);
  }
  return recordEvent(
    builder,
    {
      process: anonymous.resolve(event, { file: options.file, ...position }),
      type: event['type'],
      f: event['f'] ?? undefined,
      key: event['key'],
      value: event['value'],
      error: event['error'] ?? undefined,
      final: event['final?'] ?? event['final'],
      lane: event['lane'],
      after: event['after'],
      timeUs: timestamp?.us ?? NaN,
      restUs: timestamp?.restUs,
      ...position,
    },
    options,
  );
}

/** Normalizes field names, so that Go's `Process` and `Type` are accepted. */
export function lowerCaseKeys(object: Fields): Fields {
  const named: Record<string, unknown> = {};
  for (const name of Object.keys(object)) named[normalizeFieldName(name)] = object[name];
  return named;
}

/** Converts a field name to lower case and removes its underscores. */
export function normalizeFieldName(name: string): string {
  return /^[a-z]+$/.test(name) ? name : name.toLowerCase().replaceAll('_', '');
}
