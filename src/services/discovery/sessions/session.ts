import type { Method } from '../../project/index.ts';
import { formatOperation } from '../learn/template.ts';
import type { Observations } from '../probe/observations.ts';

export interface SentRequest {
  /** The operation, such as `GET /orders/{id}`. */
  readonly operation: string;
  /** Absent for the session's main service. */
  readonly service?: string | undefined;
  readonly method: Method;
  /** The path and the query. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly cookies: Readonly<Record<string, string>>;
  readonly body: unknown;
}

/** The response to a request, and what the service did to produce it. */
export interface Outcome extends Observations {
  /** Null if no response arrived. */
  readonly status: number | null;
  readonly headers: Readonly<Record<string, string>>;
  readonly cookies: Readonly<Record<string, string>>;
  readonly body: unknown;
  /** The result of `succeeded`. Without it, true for a status below 400 that does not seem to be a refusal. */
  readonly isAccepted: boolean;
  /** True if the response did not end, as with an event stream or a long poll. */
  readonly isEndless: boolean;
  /** The uncaught error that would have ended the process. */
  readonly crash: string | null;
  readonly logLines: readonly string[];
  /** The mocks that the service called, and the hosts outside the simulation that it looked up. */
  readonly mocks: readonly string[];
  readonly unknownHosts: readonly string[];
}

/** The learner's only access to a service. */
export interface Session {
  /** Requests are sent one at a time. */
  send(request: SentRequest): Promise<Outcome>;
  wait(ms: number): Promise<void>;
}

/** Returns a request without credentials, for a path that has no parameters. */
export function createRequest(method: Method, url: string, body?: unknown): SentRequest {
  return { operation: formatOperation(method, url), method, url, headers: {}, cookies: {}, body };
}

export const NO_OUTCOME: Outcome = {
  status: null,
  headers: {},
  cookies: {},
  body: undefined,
  isAccepted: false,
  isEndless: false,
  crash: null,
  logLines: [],
  mocks: [],
  unknownHosts: [],
  reads: [],
  schemas: [],
  models: [],
  errors: [],
};
