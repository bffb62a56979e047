const SECOND_US = 1_000_000;

/** When a `Balancer` stops using a failing server, and for how long. */
export interface EjectionOptions {
  /** So many failures in a row take a server out. */
  readonly failures: number;
  /** For how long the first time; the n-th time n times as long. */
  readonly baseUs: number;
  /** But no longer than this. */
  readonly maxUs: number;
  /** No more than this share of the servers is out at a time: when all are a little ill, somebody must work. */
  readonly maxPercent: number;
}

/** The default outlier ejection settings of well-known proxies. */
export const EJECTION_PRESETS = {
  /** Envoy's outlier_detection.proto: `consecutive_5xx`, `base_ejection_time`, `max_ejection_time`, `max_ejection_percent`. */
  envoy: { failures: 5, baseUs: 30 * SECOND_US, maxUs: 300 * SECOND_US, maxPercent: 10 },
  /** nginx, ngx_http_upstream.c: `max_fails=1 fail_timeout=10s`. */
  nginx: { failures: 1, baseUs: 10 * SECOND_US, maxUs: 10 * SECOND_US, maxPercent: 100 },
  /** twemproxy, nc_conf.h: `server_failure_limit` and `server_retry_timeout`, with `auto_eject_hosts`, which it has not by itself. */
  twemproxy: { failures: 2, baseUs: 30 * SECOND_US, maxUs: 30 * SECOND_US, maxPercent: 100 },
} as const satisfies Record<string, EjectionOptions>;

/** Takes servers that fail out of the pool for a while, by what their callers see of them. */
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

  /** Whether so many of so many servers may be out together. */
  protected mayBeOut(out: number, servers: number): boolean {
    return 100 * out <= this.options.maxPercent * servers;
  }

  called(server: number, wentWell: boolean): void {
    this.#failures[server] = wentWell ? 0 : this.#failures[server]! + 1;
    const { failures, baseUs, maxUs } = this.options;
    if (this.#failures[server] < failures || this.isOut(server)) return;
    const out = this.#outUntilUs.filter((_, index) => this.isOut(index)).length + 1;
    if (!this.mayBeOut(out, this.#outUntilUs.length)) return;
    this.#failures[server] = 0;
    this.#times[server]! += 1;
    this.#outUntilUs[server] = this.#nowUs() + Math.min(maxUs, baseUs * this.#times[server]!);
  }
}
