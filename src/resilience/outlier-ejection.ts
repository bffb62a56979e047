const SECOND_US = 1_000_000;

/**
 * The conditions under which a `Balancer` ejects a failing server, and the duration of the
 * ejection.
 */
export interface EjectionOptions {
  /** The number of consecutive failures that eject a server. */
  readonly failures: number;
  /** The duration of the first ejection. The nth ejection lasts n times as long. */
  readonly baseUs: number;
  /** The maximum duration of an ejection. */
  readonly maxUs: number;
  /**
   * The maximum percentage of servers that are ejected at once, so that some remain if all are
   * degraded.
   */
  readonly maxPercent: number;
}

/** The default outlier ejection settings of well-known proxies. */
export const EJECTION_PRESETS = {
  /**
   * Envoy's outlier_detection.proto: `consecutive_5xx`, `base_ejection_time`, `max_ejection_time`,
   * `max_ejection_percent`.
   */
  envoy: { failures: 5, baseUs: 30 * SECOND_US, maxUs: 300 * SECOND_US, maxPercent: 10 },
  /** nginx, ngx_http_upstream.c: `max_fails=1 fail_timeout=10s`. */
  nginx: { failures: 1, baseUs: 10 * SECOND_US, maxUs: 10 * SECOND_US, maxPercent: 100 },
  /**
   * twemproxy, nc_conf.h: `server_failure_limit` and `server_retry_timeout` with
   * `auto_eject_hosts`, which is off by default.
   */
  twemproxy: { failures: 2, baseUs: 30 * SECOND_US, maxUs: 30 * SECOND_US, maxPercent: 100 },
} as const satisfies Record<string, EjectionOptions>;

/**
 * Temporarily removes failing servers from the pool, based on the results that the caller observes.
 */
export class OutlierEjection {
  protected readonly options: EjectionOptions;
  readonly #nowUs: () => number;
  readonly #failures: number[];
  readonly #times: number[];
  readonly #outUntilUs: number[];

  constructor(servers: number, options: EjectionOptions, nowUs: () => number) {
    this.options = options;
    this.#nowUs = nowUs;
    this.#failures = new Array<number>(servers).fill(0);
    this.#times = new Array<number>(servers).fill(0);
    this.#outUntilUs = new Array<number>(servers).fill(0);
  }

  isOut(server: number): boolean {
    return this.#outUntilUs[server]! > this.#nowUs();
  }

  /** Returns whether `out` of `servers` servers may be ejected at once. */
  protected mayBeOut(out: number, servers: number): boolean {
    return 100 * out <= this.options.maxPercent * servers;
  }

  called(server: number, succeeded: boolean): void {
    this.#failures[server] = succeeded ? 0 : this.#failures[server]! + 1;
    const { failures, baseUs, maxUs } = this.options;
    if (this.#failures[server] < failures || this.isOut(server)) return;
    const out = this.#outUntilUs.filter((_, index) => this.isOut(index)).length + 1;
    if (!this.mayBeOut(out, this.#outUntilUs.length)) return;
    this.#failures[server] = 0;
    this.#times[server]! += 1;
    this.#outUntilUs[server] = this.#nowUs() + Math.min(maxUs, baseUs * this.#times[server]!);
  }
}
