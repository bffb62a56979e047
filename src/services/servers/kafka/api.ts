import type { Answer, Request } from './client-connection.ts';

/** One kind of request, in the one version that this broker speaks. */
export interface Api {
  readonly key: number;
  readonly version: number;
  readonly serve: (request: Request, answer: Answer) => void;
}
