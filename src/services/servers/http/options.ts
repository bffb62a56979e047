export interface HttpOptions {
  /** Time until the work is done and answered: always so many ms, or drawn between two. Default: 5 to 50. */
  readonly latencyMs?: number | readonly [least: number, greatest: number];
  /** Share of requests that are refused with 503 before anything is done, 0 to 1. Default: 0. */
  readonly errorRate?: number;
  /** Share of requests whose work is done and whose answer is lost: the connection breaks. 0 to 1. Default: 0. */
  readonly lostAnswerRate?: number;
  /** Default: 80. */
  readonly port?: number;
}

export interface HttpSettings {
  readonly latencyMs: readonly [least: number, greatest: number];
  readonly errorRate: number;
  readonly lostAnswerRate: number;
  readonly port: number;
}
