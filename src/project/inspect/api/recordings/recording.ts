// Overview: `har.ts`, `postman.ts` and `http-file.ts` each turn a file into a `Recording`.
// `to-api.ts` then selects its API requests, correlates them and removes their secrets.

import type { Path } from '../../../../util/index.ts';
import type { Variables } from './variables.ts';

export type Pair = readonly [name: string, value: string];

/** Any text of a request may contain markers of {@link Variables}. */
export interface RecordedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: readonly Pair[];
  /** `unknown` for a body that is neither JSON nor a form. */
  readonly body: RecordedBody | 'unknown' | null;
  /** The status that was recorded, or that a test script expects. */
  readonly status: number | null;
  /** The media type of the response, if it was recorded. */
  readonly responseType?: string;
  readonly response?: unknown;
}

export interface RecordedBody {
  readonly type: string;
  readonly value: unknown;
}

/** A position in the response body of the request with this index. */
export interface Source {
  readonly index: number;
  readonly path: Path;
}

export interface Recording {
  readonly requests: readonly RecordedRequest[];
  readonly variables: Variables;
  /** Whether the responses belong to these very requests, so that equal values are related. */
  readonly isTraffic: boolean;
}

export function findHeader(headers: readonly Pair[], name: string): string | undefined {
  return headers.find(([key]) => key.toLowerCase() === name)?.[1];
}
