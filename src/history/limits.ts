import { HistoryError, type SourcePlace } from './history-error.ts';

/**
 * The maximum nesting depth of a value. Real histories stay far below it, and recursive code can
 * handle it.
 */
const DEEPEST_VALUE = 500;
/** The maximum bracket depth in a file. It allows for the event and its wrappers around a value. */
export const DEEPEST = DEEPEST_VALUE + 4;

/** Throws the HistoryError for input that is nested too deeply. */
export function refuseDepth(place: SourcePlace): never {
  throw new HistoryError(
    place,
    `brackets are nested more than ${DEEPEST} levels deep`,
    `values nested at most ${DEEPEST_VALUE} levels deep`,
    'Check for a bracket that is left open on every line, or write the value as a string.',
  );
}

/** The maximum size of one event, in bytes or characters. Files are streamed and have no limit. */
const LONGEST_EVENT = 64 << 20;

/** @throws HistoryError if an event exceeds the maximum size. */
export function checkLength(length: number, place: SourcePlace): void {
  if (length > LONGEST_EVENT)
    throw new HistoryError(
      place,
      'an event is larger than 64 MB',
      'events of up to 64 MB, as JSON Lines, a JSON array or EDN maps',
      'Make sure that this file is a history, and write one event per line.',
    );
}
