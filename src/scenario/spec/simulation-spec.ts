import type { WrittenScenario } from './schema.ts';

/**
 * Describes a run: how long it lasts, how the environment behaves and what breaks. Scenario files,
 * services files, `simulation()`, `simulate()` and `simTest()` all accept these keys.
 *
 * Durations have a unit (`'500us'`, `'150ms'`, `'5s'`, `'1m'`, `'2h'`, `'1d'`), and rates are
 * percentages (`'1%'`).
 *
 * @example
 * ```ts
 * const spec: SimulationSpec = { duration: '5s', network: { loss: '1%' }, faults: 'default' };
 * const run = simulate({ ...spec, nodes });
 * export default simulation({ ...spec, name: 'lease', nodes });
 * ```
 */
export interface SimulationSpec {
  /** Determines every random choice of the run. @defaultValue `'1'` */
  readonly seed?: string | undefined;
  /**
   * The virtual time during which faults happen. At its end they are healed.
   * @defaultValue `'5s'`. In `simulation()`, it is longer if a server needs that for a failover.
   */
  readonly duration?: string | undefined;
  /**
   * The time that the system may take to recover after `duration`, or `'none'` to end the run
   * there. If it is set, each client that keeps trying must also be served within that time.
   * @defaultValue `'10s'`
   */
  readonly liveness?: WrittenScenario['liveness'];
  /** The time for which the run continues after the system has recovered. @defaultValue `'0s'` */
  readonly idle?: string | undefined;
  /**
   * Stops the run after this many events.
   * @defaultValue 1,000,000. `simulate()` and `simTest()` have no limit.
   */
  readonly maxEvents?: number | undefined;
  /**
   * `true` continues after every violation, and `false` stops at the first unexpected one. By
   * default, a `simulation()` continues until its own rules, invariants and history are decided too.
   */
  readonly runToEnd?: boolean | undefined;
  /**
   * Network latency and loss. By default messages take 1 to 10 ms, and none is lost.
   * @example `{ latency: ['1ms', '10ms'], loss: '1%', links: [{ from: 'a', to: 'b', loss: '50%' }]
   * }`
   */
  readonly network?: WrittenScenario['network'];
  /**
   * Disk latency and crash behaviour. By default an fsync takes 0.5 to 3 ms.
   * @example `{ sync: '2ms', torn: '1%' }`
   */
  readonly disk?: WrittenScenario['disk'];
  /**
   * The concurrency and service time of nodes. By default there is no limit.
   * @example `{ nodes: { db: { slots: 4, service: '2ms' } } }`
   */
  readonly capacity?: WrittenScenario['capacity'];
  /**
   * The date at which the clocks of services and servers start. A time needs its offset. If it is
   * set, the fault profile `auto` tries no other dates.
   * @defaultValue `'2026-01-01'`
   * @example `'2026-03-29T01:59:50+01:00'`
   */
  readonly startDate?: string | undefined;
  /**
   * The initial clock offset and drift, by node.
   * @example `{ n1: { offset: '-2s', driftPpm: 500 } }`
   */
  readonly clocks?: WrittenScenario['clocks'];
  /** The order of events in the same microsecond. @defaultValue `'fifo'` */
  readonly ties?: 'fifo' | 'shuffled' | undefined;
  /**
   * The faults to inject: a profile of random faults, a list of scheduled faults, or
   * both. Without it, a single run has none, and a campaign has the default ones. `'none'` turns those off.
   *
   * @example
   * ```ts
   * faults: 'default'
   * faults: { weights: { kill: 2, isolate: 1 }, gap: ['100ms', '1s'] }
   * faults: [{ at: '1s', kind: 'kill', target: 'db', for: '2s' }]
   * faults: { profile: 'default', scheduled: [{ at: '1s', kind: 'kill', target: 'db' }] }
   * ```
   */
  readonly faults?: WrittenScenario['faults'];
  /**
   * Turns the optional checks of services on or off, all or by name: `works-without-faults`,
   * `requests-recover`, `workers-recover`, `no-resource-leaks`, `graceful-shutdown`,
   * `requests-linearizable` and `requests-atomic`. A campaign is inconclusive if a check that is
   * named with `true` examined nothing, unless all checks are listed.
   * @defaultValue on with the fault profiles `auto` and `default`, and otherwise off
   * @example `{ 'graceful-shutdown': false }`
   */
  readonly checks?: WrittenScenario['checks'];
  /**
   * The failures of `requests-linearizable` and `requests-atomic` to accept. Each failure prints
   * its entry.
   * @example `['POST /likes with POST /likes', 'POST /orders after a fault']`
   */
  readonly acceptedDifferences?: WrittenScenario['acceptedDifferences'];
  /**
   * The routes of the API that the clients leave out. Each summary counts those that were never
   * called. `splitbrain init` writes the list.
   * @example `['DELETE /users/:id']`
   */
  readonly skippedRoutes?: WrittenScenario['skippedRoutes'];
  /**
   * The marks that some run of a campaign must reach. The summary names those that none reached,
   * and with `--require-coverage` they make the campaign inconclusive.
   * @example `['log overwritten']`
   */
  readonly requiredMarks?: WrittenScenario['requiredMarks'];
  /**
   * One experiment of `requests-linearizable` or `requests-atomic`, which every run carries out.
   * `splitbrain shrink` writes it for a failure.
   */
  readonly experiment?: WrittenScenario['experiment'];
  /** A synonym of a profile under `faults`, as in a scenario file. */
  readonly nemesis?: WrittenScenario['nemesis'];
}
