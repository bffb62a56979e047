// The public types of the option `invariants`, which `services/invariants` implements.

import type { Queries } from '../../services/queries/index.ts';
import type { HttpClient } from '../../services/runtime/index.ts';
import type { HttpRecord } from '../../services/servers/index.ts';

/* eslint-disable @typescript-eslint/no-explicit-any -- bodies and `data` have the user's shapes */

/** A request that an HTTP stub received. */
export type StubRequest = Omit<HttpRecord, 'body'> & { readonly body: any };

/** A request of a client, and its response. */
export interface ClientResponse {
  /** The node that sent the request, such as `client2`. */
  readonly client: string;
  /** The node that it was sent to, such as `api1`. */
  readonly service: string;
  readonly method: string;
  /** The path without the query string. */
  readonly path: string;
  /** Values of the route's `:name` parameters. */
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  readonly request: { readonly headers: Readonly<Record<string, string>>; readonly body: any };
  /**
   * With `no response`, the request may have taken effect. With `not sent`, the connection failed
   * first: only `http` reports such requests.
   */
  readonly outcome: 'answered' | 'no response' | 'not sent';
  /** True for a status from 200 to 299, unless the service's `succeeded` returns false. */
  readonly ok: boolean;
  /** Undefined without a response. */
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, string>>;
  /** Parsed JSON, or else text. Undefined without a response. */
  readonly body: any;
}

/** The options of {@link InvariantContext.effects}. */
export interface EffectOptions {
  /**
   * The header that has the idempotency key, or a function that returns the key of a request.
   * @defaultValue The mock's `idempotencyKey`
   */
  readonly key?: string | ((request: StubRequest) => unknown);
}

/** The argument of an invariant. */
export interface InvariantContext extends Queries {
  readonly http: HttpClient;
  /** Waits in simulated time: `'250ms'`, or a number of milliseconds. */
  readonly wait: (time: string | number) => Promise<void>;
  /** The result of `setup`, or undefined without one. */
  readonly data: any;
  /** Returns the requests that a stub received, including retries and those that it refused. */
  readonly requests: (stub: string, route?: string) => StubRequest[];
  /**
   * Returns the requests that took effect at a stub, even if their response was lost. As at a real
   * provider, a request with the idempotency key of an earlier one has no effect.
   */
  readonly effects: (stub: string, route?: string, options?: EffectOptions) => StubRequest[];
  /** Returns the clients' requests to a route, such as `POST /orders`, with their responses. */
  readonly responses: (route?: string) => ClientResponse[];
  /** Reports the invariant as not exercised instead of passed. It can still fail. */
  readonly notExercised: (reason: string) => void;
}

/** Fails by throwing an assertion error, or by returning `false` or a message. */
export type InvariantCheck = (context: InvariantContext) => unknown;

/** A check and the time at which it must pass. A function is short for `{ atEnd: check }`. */
export type Invariant =
  | InvariantCheck
  | {
      /** Must pass once the system has recovered and has finished its background work. */
      readonly atEnd: InvariantCheck;
      /** The time from recovery to the first attempt. @defaultValue `'30s'` */
      readonly after?: string;
      /** How long a failing check is repeated. @defaultValue `'60s'` */
      readonly within?: string;
    }
  | {
      /** Must pass at least once between recovery and the deadline. */
      readonly eventually: InvariantCheck;
      /** The time from recovery to the deadline. @defaultValue `'60s'` */
      readonly within?: string;
    }
  | {
      /** Must return true at the end of at least one run of a campaign. */
      readonly sometimes: InvariantCheck;
    };

/** Async checks by name. Each one is a property of the run. */
export type Invariants = Readonly<Record<string, Invariant>>;
