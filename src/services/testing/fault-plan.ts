import { parseDurationUs, SIGNED_DURATION_PATTERN } from '../../scenario/index.ts';
import type { FaultAction } from '../../sim/index.ts';
import { checkKeys, describeValue } from '../../util/index.ts';

/** Selects connections by their two sides. The name of a service stands for all its replicas. */
export interface ConnectionRoute {
  /** The node that opened the connection. Defaults to any. */
  readonly from?: string;
  /** The node that accepted the connection. Defaults to any. */
  readonly to?: string;
}

/** Selects the connections that a fault breaks. The default is that of the request in `sim.when()`. */
export interface ConnectionChoice extends ConnectionRoute {
  /** One at random, one that waits for a response, one that does not, or all. */
  readonly which?: 'any' | 'busy' | 'idle' | 'all';
}

const ROUTE_KEYS = { from: true, to: true } as const;
const CHOICE_KEYS = { ...ROUTE_KEYS, which: true } as const;

/** Schedules faults that start at the same moment. Write durations with a unit, such as `'15s'`. */
export class FaultPlan {
  readonly #schedule: (action: FaultAction, forTime: string | null, mayMiss: boolean) => void;
  #mayMiss = false;

  constructor(schedule: (action: FaultAction, forTime: string | null, mayMiss: boolean) => void) {
    this.#schedule = schedule;
  }

  #add(action: FaultAction, forTime: string | null): void {
    this.#schedule(action, forTime, this.#mayMiss);
  }

  /**
   * Allows the faults that follow to have no effect in any seed. Otherwise the test then fails as
   * not exercised.
   * @example sim.when({ mark: 'snapshot' }).mayMiss().kill('n1', '1s');
   */
  mayMiss(): this {
    this.#mayMiss = true;
    return this;
  }

  pause(node: string, forTime: string): void {
    this.#add({ kind: 'pause', target: selectNode(node) }, forTime);
  }

  /**
   * Kills the process and restarts it after `forTime`. Unsynced writes survive in the page cache.
   */
  kill(node: string, forTime: string): void {
    this.#add({ kind: 'kill', target: selectNode(node) }, forTime);
  }

  /**
   * Shuts the node down gracefully (SIGTERM), which calls its `onStop`, and restarts it after
   * `forTime`.
   */
  stop(node: string, forTime: string): void {
    this.#add({ kind: 'stop', target: selectNode(node) }, forTime);
  }

  /** Like {@link kill}, but writes that were not fsynced may be lost. */
  powerLoss(node: string, forTime: string): void {
    this.#add({ kind: 'power-loss', target: selectNode(node) }, forTime);
  }

  /** Cuts the node off from the other nodes in both directions. */
  isolate(node: string, forTime: string): void {
    this.#add({ kind: 'isolate', target: selectNode(node) }, forTime);
  }

  partition(groups: readonly (readonly string[])[], forTime: string): void {
    this.#add({ kind: 'partition', groups }, forTime);
  }

  /** Moves the node's wall clock forward or back, permanently. */
  clockStep(node: string, by: string): void {
    this.#add({ kind: 'clock-step', target: selectNode(node), byUs: durationUs(by) }, null);
  }

  clockDrift(node: string, ppm: number, forTime: string): void {
    this.#add({ kind: 'clock-drift', target: selectNode(node), ppm }, forTime);
  }

  /**
   * Resets a TCP connection (`ECONNRESET`). Data in flight is lost.
   * @example sim.when({ request: 'commit', on: 'answered' }).resetConnection();
   */
  resetConnection(choice: ConnectionChoice = {}): void {
    checkKeys('resetConnection()', choice, CHOICE_KEYS);
    this.#add({ kind: 'reset-connection', ...selectConnections(choice) }, null);
  }

  /** Closes a TCP connection without an error, as a proxy does. Data in flight is lost. */
  closeConnection(choice: ConnectionChoice = {}): void {
    checkKeys('closeConnection()', choice, CHOICE_KEYS);
    this.#add({ kind: 'close-connection', ...selectConnections(choice) }, null);
  }

  /** Ends a TCP connection on the accepting side only. The other side finds out when it sends. */
  halfOpenConnection(choice: ConnectionChoice = {}): void {
    checkKeys('halfOpenConnection()', choice, CHOICE_KEYS);
    this.#add({ kind: 'half-open-connection', ...selectConnections(choice) }, null);
  }

  /**
   * Drops all packets of a TCP connection. While its client keeps it open, the fault and the run
   * last up to `extendBy` longer.
   */
  dropConnection(
    forTime: string,
    options: ConnectionChoice & { readonly extendBy?: string } = {},
  ): void {
    checkKeys('dropConnection()', options, { ...CHOICE_KEYS, extendBy: true });
    const extension =
      options.extendBy === undefined ? {} : { extendByUs: durationUs(options.extendBy) };
    this.#add({ kind: 'drop-connection', ...selectConnections(options), ...extension }, forTime);
  }

  /** Leaves every connection half-open that has had no traffic for `idle`, as a NAT gateway does. */
  dropIdleConnections(idle: string, forTime: string, route: ConnectionRoute = {}): void {
    checkKeys('dropIdleConnections()', route, ROUTE_KEYS);
    this.#add(
      { kind: 'drop-idle-connections', ...selectConnections(route), idleUs: durationUs(idle) },
      forTime,
    );
  }

  /** Resets all TCP connections of the node, in both directions. */
  resetConnections(node: string): void {
    this.#add({ kind: 'reset-connections', target: selectNode(node) }, null);
  }

  /** Delays the responses of `target`, or else those on the connection of the request in `sim.when()`. */
  slowResponses(
    delay: string,
    forTime: string,
    options: { readonly target?: string; readonly from?: string } = {},
  ): void {
    checkKeys('slowResponses()', options, { target: true, from: true });
    const target = options.target === undefined ? {} : { target: selectNode(options.target) };
    this.#add(
      {
        kind: 'slow-responses',
        ...target,
        ...selectConnections(options),
        delayUs: durationUs(delay),
      },
      forTime,
    );
  }

  /** Delays each write to a TCP connection by a random time up to `delay`. */
  jitter(delay: string, forTime: string, route: ConnectionRoute = {}): void {
    checkKeys('jitter()', route, ROUTE_KEYS);
    this.#add({ kind: 'jitter', ...selectConnections(route), delayUs: durationUs(delay) }, forTime);
  }

  /** Makes the node's DNS lookups fail with `EAI_AGAIN`. */
  dnsFailure(node: string, forTime: string): void {
    this.#add({ kind: 'dns-failure', target: selectNode(node) }, forTime);
  }

  /** Makes an HTTP mock refuse requests, by default with 503 and `Retry-After: 1`. */
  errorResponses(
    mock: string,
    forTime: string,
    options: {
      readonly from?: string;
      readonly status?: number;
      readonly retryAfter?: string;
      readonly retryAfterFormat?: 'seconds' | 'date';
    } = {},
  ): void {
    checkKeys('errorResponses()', options, {
      from: true,
      status: true,
      retryAfter: true,
      retryAfterFormat: true,
    });
    const { status = 503, retryAfter = '1s', retryAfterFormat = 'seconds' } = options;
    const response = { status, retryAfterUs: durationUs(retryAfter), retryAfterFormat };
    this.#add(
      {
        kind: 'error-responses',
        target: selectNode(mock),
        ...selectConnections(options),
        ...response,
      },
      forTime,
    );
  }

  /**
   * Moves a slot of a Redis Cluster to another master: that of `key`, that of the request in
   * `sim.when()`, or any that is in use. It stays half migrated for the time in `for`.
   */
  moveSlot(cluster: string, options: { readonly key?: string; readonly for?: string } = {}): void {
    checkKeys('moveSlot()', options, { key: true, for: true });
    const { for: forTime = null, ...key } = options;
    this.#add({ kind: 'move-slot', target: selectNode(cluster), ...key }, forTime);
  }
}

function selectNode(node: string): { readonly kind: 'nodes'; readonly names: readonly string[] } {
  if (typeof node !== 'string')
    throw new TypeError(`expected the name of a node, such as 'n1', got ${describeValue(node)}`);
  return { kind: 'nodes', names: [node] };
}

function selectConnections({
  from,
  to,
  which,
}: ConnectionChoice): Omit<Extract<FaultAction, { kind: 'reset-connection' }>, 'kind'> {
  return {
    ...(from !== undefined && { from: selectNode(from) }),
    ...(to !== undefined && { to: selectNode(to) }),
    ...(which !== undefined && { which }),
  };
}

export function durationUs(text: string): number {
  if (!SIGNED_DURATION_PATTERN.test(text))
    throw new RangeError(`"${text}": expected a duration with its unit, such as 150ms or 2s`);
  return parseDurationUs(text);
}
