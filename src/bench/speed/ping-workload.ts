/**
 * The workload that all drivers of `bench engine` run. Each of 5 nodes keeps `channels` pings in
 * flight to random peers. A message takes 1-10 ms, 5% are lost, and a ping is resent after 25 ms
 * without a reply.
 */
export const PING_NODES = 5;
export const MIN_DELAY_US = 1_000;
export const MAX_DELAY_US = 10_000;
export const LOSS_PPM = 50_000;
export const RESEND_US = 25_000;

export interface Ping {
  readonly type: 'ping' | 'pong';
  readonly channel: number;
  readonly sequence: number;
}

export interface PingRun {
  readonly seed: string;
  readonly channels: number;
  /** Stop after this many delivered messages. */
  readonly messages: number;
}

/**
 * A driver's result. `checksum` sums the delivered sequence numbers, so that the JIT cannot
 * eliminate the work.
 */
export interface PingResult {
  readonly delivered: number;
  readonly checksum: number;
}
