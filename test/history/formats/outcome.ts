import { HistoryError } from '../../../src/history/history-error.ts';

/** Returns the result of `read`, or the `line:column` of the HistoryError that it throws. */
export function readOrLocate<T>(read: () => T): T | string {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    return `error at ${error.line ?? '?'}:${error.column ?? '?'}`;
  }
}

/** Lists the ways to cut a text: in two at every offset, and into single characters. */
export function listCuts(text: string): string[][] {
  const halves = Array.from(text, (_, at) => [text.slice(0, at), text.slice(at)]);
  return [...halves, Array.from(text)];
}
