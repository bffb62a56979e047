import { readEventFields } from '../../fields/event-fields.ts';
import { recordEvent, parseEventTime, type ReaderOptions } from '../event-record.ts';
import type { HistoryBuilder } from '../../history-builder.ts';
import type { AnonymousProcesses } from '../../interpret/anonymous-processes.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Records one event from a parsed JSON object. Returns false for a nemesis event. */
export function recordJsonEvent(
  builder: HistoryBuilder,
  object: Fields,
  timeText: string | undefined,
  position: { readonly line: number; readonly column: number },
  options: ReaderOptions,
  anonymous: AnonymousProcesses,
): boolean {
  const event = readEventFields(object, options.fields, builder, {
    file: options.file,
    ...position,
  });
  const exactTime = options.fields.maps('time') ? undefined : timeText;
  const timestamp = parseEventTime(event['time'], exactTime, position, options);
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
      writtenTime: event['time'],
      ...position,
    },
    options,
  );
}
