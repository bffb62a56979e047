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
  /** If true, only connection errors and timeouts are failures. An error response is not. */
  readonly ignoresErrorResponses?: boolean;
  /**
   * The interval of a periodic check. With it, a server returns only at a check, and each later
   * check that finds it in the pool lowers its n by one.
   */
  readonly intervalUs?: number;
  /** If true, a server gets one request after an ejection, and returns only if that succeeds. */
  readonly probes?: boolean;
  /** If true, requests fail while all of two or more servers are ejected. By default, all are used. */
  readonly rejectsWithoutServers?: boolean;
}

/** The default outlier ejection settings of well-known proxies. */
export const EJECTION_PRESETS = {
  /**
   * Envoy's outlier_detection.proto: `consecutive_5xx`, `base_ejection_time`, `max_ejection_time`,
   * `max_ejection_percent` and `interval`. The rules are in outlier_detection_impl.cc.
   */
  envoy: {
    failures: 5,
    baseUs: 30 * SECOND_US,
    maxUs: 300 * SECOND_US,
    maxPercent: 10,
    intervalUs: 10 * SECOND_US,
  },
  /**
   * nginx's `max_fails=1`, `fail_timeout=10s` and `proxy_next_upstream error timeout`. The rules
   * are in ngx_http_upstream_round_robin.c.
   */
  nginx: {
    failures: 1,
    baseUs: 10 * SECOND_US,
    maxUs: 10 * SECOND_US,
    maxPercent: 100,
    ignoresErrorResponses: true,
    probes: true,
    rejectsWithoutServers: true,
  },
  /**
   * twemproxy, nc_conf.h: `server_failure_limit` and `server_retry_timeout` with
   * `auto_eject_hosts`, which is off by default.
   */
  twemproxy: { failures: 2, baseUs: 30 * SECOND_US, maxUs: 30 * SECOND_US, maxPercent: 100 },
} as const satisfies Record<string, EjectionOptions>;

interface ServerState {
  /** The number of consecutive failures. */
  failures: number;
  /** The last ejection lasted this many times `baseUs`. */
  multiplier: number;
  outUntilUs: number;
  isProbed: boolean;
}

/**
 * Temporarily removes failing servers from the pool, based on the results that the caller observes.
 */
export class OutlierEjection {
  protected readonly options: EjectionOptions;
  readonly #nowUs: () => number;
  readonly #servers: readonly ServerState[];

  constructor(servers: number, options: EjectionOptions, nowUs: () => number) {
    this.options = options;
    this.#nowUs = nowUs;
    this.#servers = Array.from({ length: servers }, () => ({
      failures: 0,
      multiplier: 0,
      outUntilUs: 0,
      isProbed: false,
    }));
  }

  isOut(server: number): boolean {
    return this.#servers[server]!.outUntilUs > this.#nowUs();
  }

  /** Whether requests must fail because every server is ejected. */
  rejectsRequests(): boolean {
    const { length } = this.#servers;
    return this.options.rejectsWithoutServers === true && length > 1 && this.#countOut() === length;
  }

  /** Returns whether `out` of `servers` servers may be ejected at once. */
  protected mayBeOut(out: number, servers: number): boolean {
    return 100 * out <= this.options.maxPercent * servers;
  }

  /** Records that a request is sent to the server. */
  chosen(server: number): void {
    const state = this.#servers[server]!;
    if (this.options.probes !== true || state.multiplier === 0 || this.isOut(server)) return;
    state.isProbed = true;
    state.outUntilUs = this.#nowUs() + this.options.baseUs;
  }

  /** @param hasResponded Whether a failure was an error response. */
  called(server: number, succeeded: boolean, hasResponded = false): void {
    const { failures, baseUs, probes, ignoresErrorResponses } = this.options;
    const state = this.#servers[server]!;
    const { isProbed } = state;
    state.isProbed = false;
    if (succeeded || (hasResponded && ignoresErrorResponses === true)) {
      state.failures = 0;
      if (isProbed) state.multiplier = state.outUntilUs = 0;
    } else if (this.isOut(server)) {
      if (probes === true) state.outUntilUs = this.#nowUs() + baseUs;
    } else {
      state.failures += 1;
      if (state.failures < failures) return;
      state.failures = 0;
      if (this.mayBeOut(this.#countOut() + 1, this.#servers.length)) this.#eject(state);
    }
  }

  #countOut(): number {
    return this.#servers.filter((_, server) => this.isOut(server)).length;
  }

  #eject(state: ServerState): void {
    const { baseUs, maxUs, intervalUs } = this.options;
    const nowUs = this.#nowUs();
    const healthyChecks =
      intervalUs === undefined ? 0 : Math.floor((nowUs - state.outUntilUs) / intervalUs);
    state.multiplier = Math.max(0, state.multiplier - healthyChecks);
    if (state.multiplier * baseUs < maxUs + baseUs) state.multiplier += 1;
    const endUs = nowUs + Math.min(maxUs, baseUs * state.multiplier);
    state.outUntilUs =
      intervalUs === undefined ? endUs : Math.ceil(endUs / intervalUs) * intervalUs;
  }
}
