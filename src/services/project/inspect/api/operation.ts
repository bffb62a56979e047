// Overview: Describes a project's HTTP API as a list of operations with sample values. `openapi.ts`
// reads them from an OpenAPI file, and `recordings/` from recorded requests.

import type { Reference } from './placeholders.ts';

export const JSON_TYPE = 'application/json';
export const FORM_TYPE = 'application/x-www-form-urlencoded';
export const SUCCESS_STATUSES: readonly number[] = [200, 201, 202, 204];

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
export type Method = (typeof METHODS)[number];

export interface Parameter {
  readonly name: string;
  readonly place: 'path' | 'query' | 'header' | 'cookie';
  readonly value: unknown;
}

export interface RequestBody {
  readonly value: unknown;

  readonly type: string;
  /** False if the value was made from a schema. */
  readonly isExample: boolean;
}

export interface Operation {
  readonly method: Method;
  /** The full path, with parameters such as `{id}`. */
  readonly path: string;
  /** The GraphQL field or the JSON-RPC method, which tells the operations of one path apart. */
  readonly rpc?: { readonly name: string; readonly isQuery: boolean };
  /** The required parameters. */
  readonly parameters: readonly Parameter[];
  /** `unknown` if the operation needs a body that cannot be made up, such as a file. */
  readonly body: RequestBody | 'unknown' | null;
  /** The documented statuses below 500. */
  readonly statuses: readonly number[];
  /** Whether the description also allows client errors that it does not list. */
  readonly allowsOtherErrors: boolean;
  /** A sample of the body of a successful response, if it is documented. */
  readonly response: unknown;
  readonly isSecured: boolean;
  /** Set for a recorded request that is a part of the login, or that could be the logout. */
  readonly sessionRole?: 'login' | 'possible logout';
}

/** How a request proves who sends it. `token` is anything that a login returns. */
export type Authentication =
  | {
      readonly kind: 'token';
      /** The word before the token in `Authorization`. Empty for none, and `Bearer` by default. */
      readonly scheme?: string;
      /** The response that contained the recorded token. */
      readonly source?: Reference;
    }
  | { readonly kind: 'basic' | 'cookie' }
  | {
      readonly kind: 'key';
      readonly place: 'header' | 'query';
      readonly name: string;
      readonly source?: Reference;
    };

export interface Api {
  /** The OpenAPI file, or null if the operations were guessed. */
  readonly file: string | null;
  readonly operations: readonly Operation[];
  readonly authentication: Authentication | null;
}
