import { HistoryError, type SourcePlace } from './history-error.ts';

/**
 * The maximum nesting depth of a value. Real histories stay far below it, and recursive code can
 * handle it.
 */
const MAX_VALUE_DEPTH = 500;
/** The maximum bracket depth in a file. It allows for the event and its wrappers around a value. */
export const MAX_DEPTH = MAX_VALUE_DEPTH + 4;

/** Throws the HistoryError for input that is nested too deeply. */
export function throwTooDeep(position: SourcePlace): never {
  throw new HistoryError(
    position,
    `brackets are nested more than ${MAX_DEPTH} levels deep`,
    `values nested at most ${MAX_VALUE_DEPTH} levels deep`,
    'Check for a bracket that is left open on every line, or write the value as a string.',
  );
}

/** The maximum size of one event, in bytes or characters. Files are streamed and have no limit. */
export const MAX_EVENT_LENGTH = 64 << 20;

/** @throws HistoryError if an event exceeds the maximum size. */
export function checkLength(length: number, position: SourcePlace): void {
  if (length > MAX_EVENT_LENGTH)
    throw new HistoryError(
      position,
      'an event is larger than 64 MB',
      'events of up to 64 MB, as JSON Lines, a JSON array or EDN maps',
      'Make sure that this file is a history, and write one event per line.',
    );
}
