import { fact } from '../../checker/index.ts';
import {
  createViolation,
  type IdleState,
  type InvariantViolation,
  type TableSize,
} from '../../protocols/index.ts';
import type { NodeHost } from '../../sim/index.ts';
import { STATE_BOUNDED } from '../model/property-names.ts';
import type { World } from '../run/world.ts';
import { formatDuration } from '../spec/units.ts';
import type { CheckResult } from './check-result.ts';
import type { Steps } from './final-operations.ts';

const FIRST_PAUSE_US = 10_000;
/** An idle node may have this many periodic timers, and one for each node. */
const MAX_OWN_TIMERS = 4;

interface NodeTable extends TableSize {
  readonly host: NodeHost;
}

/** Waits for the tables, logs and timers of an idle system to drain. */
export class IdleStateCheck {
  /** Null until all have drained. */
  result: CheckResult | null = null;
  readonly #world: World;
  readonly #state: IdleState;

  constructor(world: World, state: IdleState) {
    this.#world = world;
    this.#state = state;
  }

  /** @param mayBeBadLuck Returns true if the state gets the same time again to drain. */
  *run(boundUs: number, mayBeBadLuck: (overdue: InvariantViolation) => boolean): Steps {
    const { simulation, scenario } = this.#world;
    const idleUs = this.#state.retentionUs(scenario.config) + boundUs;
    const endUs = simulation.nowUs + idleUs;
    // Periodic work refills some tables briefly, so each one has to drain only once.
    let full = this.#listFull().filter(({ keptBecause }) => keptBecause === undefined);
    for (let pauseUs = FIRST_PAUSE_US; full.length > 0 && simulation.nowUs < endUs;) {
      const atUs = Math.min(simulation.nowUs + pauseUs, endUs);
      yield (resume) => {
        simulation.control(atUs, 'state drains', resume);
      };
      const before = full;
      full = this.#listFull().filter(
        ({ host, name, keptBecause }) =>
          keptBecause === undefined && before.some((one) => one.host === host && one.name === name),
      );
      pauseUs = Math.ceil(1.5 * pauseUs);
    }
    if (full.length === 0) {
      const kept = this.#listFull().flatMap(({ name, keptBecause }) =>
        keptBecause === undefined ? [] : `${name} stay: ${keptBecause}`,
      );
      this.result = { verdict: 'holds', sentence: [...new Set(kept)].join('; ') };
      return;
    }
    const { host, name, size, maxSize } = full[0]!;
    const message = fact`${host.name} still had ${size} ${name} after ${formatDuration(idleUs)} without requests. At most ${maxSize} may remain.`;
    const overdue = createViolation(STATE_BOUNDED, [host.id], message);
    if (mayBeBadLuck(overdue)) yield* this.run(boundUs, mayBeBadLuck);
    else this.#world.reportViolation(overdue, true);
  }

  #listFull(): NodeTable[] {
    const { config, recoveryContext, subject } = this.#world.scenario;
    const { hosts } = this.#world.simulation;
    const full: NodeTable[] = [];
    for (const host of hosts) {
      if (host.program === null) continue;
      for (const table of this.#state.listTables(host.program, config, recoveryContext))
        if (table.size > table.maxSize) full.push({ host, ...table });
      // The named timers of an opaque node are the simulator's own.
      const size = subject.isOpaque === true ? 0 : host.timers.armed().length;
      const maxSize = MAX_OWN_TIMERS + hosts.length;
      if (size > maxSize) full.push({ host, name: 'timers', size, maxSize });
    }
    return full;
  }
}
