import { recordEvent, timeOf, type EventOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import type { NamelessProcesses } from '../nameless-processes.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Records one event from a parsed JSON object. Returns false for a nemesis event. */
export function recordJsonEvent(
  builder: HistoryBuilder,
  object: Fields,
  timeText: string | undefined,
  place: { readonly line: number; readonly column: number },
  options: EventOptions,
  nameless: NamelessProcesses,
): boolean {
  const event = 'process' in object || 'type' in object ? object : withLowerNames(object);
  const moment = timeOf(event['time'], timeText, place, options);
  return recordEvent(
    builder,
    {
      process: nameless.of(event, { file: options.file, ...place }),
      type: event['type'],
      f: event['f'] ?? undefined,
      key: event['key'],
      value: event['value'],
      error: event['error'] ?? undefined,
      final: event['final?'] ?? event['final'],
      timeUs: moment?.us ?? NaN,
      restUs: moment?.restUs,
      ...place,
    },
    options,
  );
}

/** Normalizes field names, so that Go's `Process` and `Type` are accepted. */
export function withLowerNames(object: Fields): Fields {
  const named: Record<string, unknown> = {};
  for (const name of Object.keys(object)) named[lowerName(name)] = object[name];
  return named;
}

/** Converts a field name to lower case and removes its underscores. */
export function lowerName(name: string): string {
  return /^[a-z]+$/.test(name) ? name : name.toLowerCase().replaceAll('_', '');
}
