import type { HttpRequest } from './routes.ts';

/** A request and what became of it. */
export interface HttpRecord extends HttpRequest {
  /** Null: there is none for it. */
  readonly route: string | null;
  /** By the service's clock. */
  readonly atMs: number;
  /** The number of the event in which it was worked on. */
  readonly event: number;
  readonly status: number;
  /** `refused`: nothing was done. `answer lost`: it was done, and the client does not know. */
  readonly outcome: 'answered' | 'refused' | 'answer lost';
  /** Whether the client has read the answer by now. */
  readonly isHeard?: () => boolean;
}
