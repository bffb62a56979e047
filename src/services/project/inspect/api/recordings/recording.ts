// Overview: `har.ts`, `postman.ts` and `http-file.ts` each turn a file into a `Recording`.
// `recorded-session.ts` finds how its requests depend on each other, `replay.ts` sends those that
// create the session, and `to-api.ts` describes the operations without their secrets.

import type { Path } from '../../../../../util/index.ts';
import { ProjectError } from '../../../files/index.ts';
import type { Variables } from './variables.ts';

export type Pair = readonly [name: string, value: string];

/** Any text of a request may contain markers of {@link Variables}. */
export interface RecordedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: readonly Pair[];
  /** `unknown` for a body that is neither JSON nor a form. */
  readonly body: RecordedBody | 'unknown' | null;
  /** The text of an `unknown` body, if the file has it. */
  readonly rawBody?: string;
  /** The status that was recorded, or that a test script expects. */
  readonly status: number | null;
  /** The media type of the response, if it was recorded. */
  readonly responseType?: string;
  /** The JSON body of the response. */
  readonly response?: unknown;
  /** Any other body of the response. */
  readonly responseText?: string;
  readonly responseHeaders?: readonly Pair[];
}

export interface RecordedBody {
  readonly type: string;
  readonly value: unknown;
}

export type ResponsePart = 'body' | 'header' | 'cookie' | 'html' | 'location';

/** A position in the response to the request with this index. */
export interface Source {
  readonly index: number;
  /** The JSON body by default. */
  readonly part?: ResponsePart;
  readonly path: Path;
}

export interface Recording {
  readonly requests: readonly RecordedRequest[];
  readonly variables: Variables;
  /** Whether the responses belong to these very requests, so that equal values are related. */
  readonly isTraffic: boolean;
  /** The mistakes of the requests that were left out. */
  readonly mistakes: readonly ProjectError[];
}

/** Stands in for a request that cannot be read, so that the others keep their indexes. */
const NO_REQUEST: RecordedRequest = { method: '', url: '', headers: [], body: null, status: 0 };

/** Reads a request, or adds its mistake to `mistakes`. */
export function tryRequest(read: () => RecordedRequest, mistakes: ProjectError[]): RecordedRequest {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ProjectError)) throw error;
    mistakes.push(error);
    return NO_REQUEST;
  }
}

export function findHeader(headers: readonly Pair[], name: string): string | undefined {
  return headers.find(([key]) => key.toLowerCase() === name)?.[1];
}
