// Each seed has one theme. Faults of different kinds hide each other's bugs: a restart of the service
// erases a hang that a reset caused, and any outage excuses a request that a deploy dropped.

import { NEMESIS_GENERATORS, type FaultAction } from '../../sim/index.ts';
import type { BaselineNode } from './baseline.ts';
import {
  lostPrimary,
  plannedFailovers,
  replicationLag,
  slotMoves,
  splitBrain,
} from './failover-themes.ts';
import { select, type RangeUs, type ScheduleBuilder, type Start } from './schedule-builder.ts';
import type { CallGroup, Occurrence, SystemModel } from './system-model.ts';
import { listBoundaries } from './calendar.ts';

export interface Theme {
  /** Whether the faults of this theme can affect the system. */
  readonly applies: (system: SystemModel) => boolean;
  /**
   * @param cycle How often the seeds have gone through all themes. Variants take turns by it.
   * @param turn The number of earlier seeds with this theme, which a cycle may have several times.
   */
  readonly draw: (schedule: ScheduleBuilder, cycle: number, turn: number) => void;
}

const MS = 1000;
const SECOND = 1000 * MS;
const BRIEF: RangeUs = [20 * MS, 300 * MS];
const SHORT: RangeUs = [100 * MS, 1500 * MS];
const MEDIUM: RangeUs = [1500 * MS, 6 * SECOND];
/** Longer than most connect timeouts, retry budgets and leases. */
const LONG: RangeUs = [6 * SECOND, 16 * SECOND];
const VERY_LONG: RangeUs = [16 * SECOND, 90 * SECOND];
/** Three missed heartbeats at 60 s, the longest interval that is common, and a margin. */
const KEEP_ALIVE_US = 200 * SECOND;
/** The default of `docker stop`. */
export const GRACE_US = 10 * SECOND;

const hasLinks = ({ links }: SystemModel): boolean => links.length > 0;
const hasDependencies = ({ dependencies }: SystemModel): boolean => dependencies.length > 0;
const hasWriters = ({ writers }: SystemModel): boolean => writers.length > 0;
const hasSchedules = ({ services }: SystemModel): boolean =>
  services.some(({ clockUse }) => clockUse.schedulesWork);
const always = (): boolean => true;

/** Connections are reset or closed, often again while they are reopened. No process restarts. */
const connections: Theme = {
  applies: ({ outgoing, incoming }) => outgoing.length + incoming.length > 0,
  draw(schedule) {
    const { random, system } = schedule;
    const kinds = schedule.pickSome(['reset-connection', 'close-connection'] as const);
    const abortsClients = system.outgoing.length === 0 || schedule.chance(20);
    const groups = [...system.outgoing, ...(abortsClients ? system.incoming : [])];
    schedule.repeat(2, 12, () => {
      const call = pickCall(schedule, groups);
      const kind = random.pick(kinds);
      const route = { from: select(call.from), to: select(call.to) };
      const id = schedule.chance(70)
        ? schedule.add(schedule.duringCall(call), { kind }, null)
        : schedule.add(schedule.atRandomTime(), { kind, ...route, which: 'all' }, null);
      if (call.from.role === 'service') interruptRecovery(schedule, id, call, kinds);
    });
  },
};

/** A dependency restarts several times. The services keep running. */
const restarts: Theme = {
  applies: hasDependencies,
  draw(schedule) {
    const targets = schedule.pickSome(schedule.system.dependencies);
    const kinds = schedule.pickSome(['kill', 'stop'] as const);
    schedule.repeat(1, 5, () => {
      const target = schedule.random.pick(targets);
      const action = { kind: schedule.random.pick(kinds), target: select(target) };
      const forUs = schedule.drawUs(schedule.random.pick([BRIEF, SHORT, SHORT, MEDIUM]));
      const id = schedule.add(atCallTo(schedule, target), action, forUs);
      const links = schedule.system.links.filter(({ to }) => to === target);
      if (links.length > 0)
        interruptRecovery(schedule, id, schedule.random.pick(links), [
          'reset-connection',
          'close-connection',
          'kill',
        ]);
    });
  },
};

/** A dependency is away for longer than its clients retry. The services keep running. */
const outage: Theme = {
  applies: hasDependencies,
  draw(schedule) {
    const target = pickDependency(schedule);
    const kind = schedule.random.pick(['kill', 'kill', 'stop', 'isolate', 'power-loss'] as const);
    const forUs = schedule.drawUs(schedule.random.pick([MEDIUM, LONG, LONG, VERY_LONG]));
    schedule.add(atCallTo(schedule, target), { kind, target: select(target) }, forUs);
  },
};

/** Services get SIGTERM, mostly while they work, and nothing else fails. */
const deploys: Theme = {
  applies: always,
  draw(schedule) {
    const { random, system } = schedule;
    for (const target of system.dependencies)
      if (schedule.chance(40)) slowDownThroughout(schedule, target);
    const { service } = random.pick(system.services);
    const replicas = system.services.filter((node) => node.service === service);
    if (schedule.chance(35)) {
      const action = { kind: 'rolling-deploy', target: select(...replicas) } as const;
      schedule.add(atWorkOf(schedule, replicas[0]!), { ...action, graceUs: GRACE_US }, null);
      return;
    }
    for (const target of schedule.pickSome(system.services))
      schedule.repeat(1, 3, () => {
        const action = { kind: 'stop', target: select(target), graceUs: GRACE_US } as const;
        schedule.add(atWorkOf(schedule, target), action, schedule.drawUs(BRIEF));
      });
  },
};

/** Services are killed between two steps of their work. */
const crashes: Theme = {
  applies: always,
  draw(schedule) {
    const targets = schedule.pickSome(schedule.system.services);
    schedule.repeat(1, 5, () => {
      const target = schedule.random.pick(targets);
      const kind = schedule.chance(80) ? 'kill' : 'power-loss';
      const forUs = schedule.drawUs(schedule.random.pick([BRIEF, BRIEF, SHORT, MEDIUM]));
      schedule.add(atWorkOf(schedule, target), { kind, target: select(target) }, forUs);
    });
  },
};

/** Connections die without a reset, so only a timeout or the next write reveals it. */
const silence: Theme = {
  applies: hasLinks,
  draw(schedule, cycle) {
    const { random, system } = schedule;
    const kind = takeTurn(['half-open-connection', 'idle', 'drop-connection'] as const, cycle);
    schedule.repeat(1, 3, () => {
      const link = random.pick(system.links);
      const route = { from: select(link.from), to: select(link.to) };
      const forUs = schedule.drawUs(random.pick([SHORT, MEDIUM, LONG, VERY_LONG]));
      if (kind === 'idle') {
        const idleUs = schedule.drawUs(random.pick([BRIEF, SHORT, MEDIUM]));
        const action = { kind: 'drop-idle-connections', ...route, idleUs } as const;
        schedule.add(schedule.atRandomTime(), action, idleUs + forUs);
      } else {
        const which = random.pick(['all', 'any', 'busy', 'idle'] as const);
        schedule.add(schedule.atRandomTime(), { kind, ...route, which }, forUs);
      }
    });
  },
};

/** Open connections lose every packet until a keep-alive notices it. New connections work. */
const deadConnections: Theme = {
  applies: hasLinks,
  draw(schedule, _cycle, turn) {
    const { random, system, window } = schedule;
    const extendByUs = Math.min(KEEP_ALIVE_US, system.maxExtensionUs);
    const action = { kind: 'drop-connection', ...(extendByUs > 0 && { extendByUs }) } as const;
    const variant = takeTurn(['all links', 'one call', 'one link'] as const, turn);
    if (variant === 'one call' && system.outgoing.length > 0) {
      const start = schedule.duringCall(pickCall(schedule, system.outgoing));
      const leftUs = window.endUs - start.sinceUs;
      // The other half is the time in which the trigger can fire.
      schedule.add(start, action, Math.ceil(leftUs / 2));
      return;
    }
    const start = schedule.atRandomTime();
    const links = variant === 'all links' ? system.links : [random.pick(system.links)];
    for (const [from, own] of Map.groupBy(links, (link) => link.from)) {
      const route = { from: select(from), to: select(...own.map(({ to }) => to)) };
      schedule.add(start, { ...action, ...route, which: 'all' }, Infinity);
    }
  },
};

/** A third-party API limits the rate or is overloaded, and says when to try again. */
const refusals: Theme = {
  applies: ({ outgoing }) => outgoing.some(([call]) => call!.to.isHttpMock),
  draw(schedule, cycle) {
    const { random, system } = schedule;
    const groups = selectCalls(system.outgoing, ({ to }) => to.isHttpMock);
    const retryAfterFormat = takeTurn(['seconds', 'date', 'seconds'] as const, cycle);
    const count = random.between(2, 4);
    for (let index = 0; index < count; index += 1) {
      const call = pickCall(schedule, groups);
      const action = {
        kind: 'error-responses',
        target: select(call.to),
        from: select(...system.services),
        status: takeTurn([429, 503], index),
        retryAfterUs: random.pick([1, 1, 2, 5]) * SECOND,
        retryAfterFormat,
      } as const;
      const forUs = schedule.drawUs(random.pick([SHORT, SHORT, MEDIUM, LONG]));
      schedule.add(schedule.atCall(call, 'sent'), action, forUs);
    }
  },
};

/** NTP corrects wall clocks by small steps, and clocks run at slightly different rates. */
const clocks: Theme = {
  applies: ({ services }) => services.some(({ clockUse }) => clockUse.readsClock),
  draw(schedule, cycle) {
    const { random, system } = schedule;
    const readers = system.services.filter(({ clockUse }) => clockUse.readsClock);
    const servers = system.dependencies.filter(({ role }) => role === 'server');
    // Steps in both directions would cancel each other out.
    const sign = takeTurn([-1, 1, -1], cycle);
    for (const node of [...readers, ...servers.filter(() => schedule.chance(25))]) {
      const target = select(node);
      schedule.repeat(1, 3, () => {
        const byUs = sign * schedule.drawUs(random.pick([[MS, 20 * MS], BRIEF, SHORT, MEDIUM]));
        const start = schedule.chance(50) ? atWorkOf(schedule, node) : schedule.atRandomTime();
        schedule.add(start, { kind: 'clock-step', target, byUs }, null);
      });
      const ppm = random.pick([-10_000, -500, 500, 10_000]);
      if (schedule.chance(40)) addThroughout(schedule, { kind: 'clock-drift', target, ppm });
    }
  },
};

/** Midnight, the end of a month or a daylight saving change comes while the system is busy. */
const calendar: Theme = {
  applies: (system) => hasSchedules(system) && !system.hasStartDate,
  draw(schedule, _cycle, turn) {
    const { services, busy, setupUs } = schedule.system;
    const zones = services.flatMap(({ clockUse }) =>
      clockUse.schedulesWork ? [...clockUse.zones] : [],
    );
    const { atMs, text } = takeTurn(listBoundaries(zones), turn);
    // The lead is not random, because jobs run again for each date.
    const leadS = Math.ceil((setupUs + (2 * busy.fromUs + busy.untilUs) / 3) / SECOND);
    const reason = `${leadS}s before ${text}`;
    schedule.add(
      { sinceUs: 0 },
      { kind: 'start-date', dateMs: atMs - leadS * 1_000, reason },
      null,
    );
  },
};

/** Responses or requests arrive after the timeouts of their callers, or a process stalls. */
const slowness: Theme = {
  applies: always,
  draw(schedule, cycle) {
    const { random, system } = schedule;
    const drawDelayUs = (): number => schedule.drawUs(random.pick([SHORT, MEDIUM, MEDIUM, LONG]));
    // A request that its sender gave up on can arrive after a newer one.
    if (cycle % 3 === 2 && system.outgoing.length > 0) {
      schedule.repeat(1, 3, () => {
        const call = pickCall(schedule, system.outgoing);
        const route = { from: select(call.from), to: select(call.to) };
        const action = { kind: 'jitter', ...route, delayUs: schedule.drawUs(LONG) } as const;
        schedule.add(schedule.atCall(call, 'sent'), action, schedule.drawUs(MEDIUM));
      });
      return;
    }
    // If only single calls time out, healthy requests inherit the connections that they leave.
    if (cycle % 2 === 1 && system.outgoing.length > 0) {
      schedule.repeat(4, 12, () => {
        delayOneResponse(schedule, drawDelayUs);
      });
      return;
    }
    schedule.repeat(1, 3, () => {
      const delayUs = drawDelayUs();
      if (system.links.length === 0 || schedule.chance(25)) {
        const target = random.pick(system.services);
        schedule.add(
          atWorkOf(schedule, target),
          { kind: 'pause', target: select(target) },
          delayUs,
        );
        return;
      }
      const { to } = random.pick(system.links);
      const action = { kind: 'slow-responses', target: select(to), delayUs } as const;
      schedule.add(atCallTo(schedule, to), action, delayUs + schedule.drawUs(MEDIUM));
    });
  },
};

/** Nothing fails, but requests overtake each other. */
const interleaving: Theme = {
  applies: always,
  draw(schedule) {
    const { system } = schedule;
    varyLatency(schedule, [5 * MS, 20 * MS, 50 * MS, 200 * MS]);
    if (system.outgoing.length === 0) return;
    // One request stalls between two of its calls, while others run to completion.
    schedule.repeat(0, 8, () => {
      delayOneResponse(schedule, () => schedule.drawUs(BRIEF));
    });
  },
};

/** Names stop resolving, and connections are closed so that the service has to look them up. */
const dns: Theme = {
  applies: hasLinks,
  draw(schedule) {
    schedule.repeat(1, 2, () => {
      const { from, to } = schedule.random.pick(schedule.system.links);
      const start = schedule.atRandomTime();
      const forUs = schedule.drawUs(schedule.random.pick([SHORT, MEDIUM, LONG]));
      schedule.add(start, { kind: 'dns-failure', target: select(from) }, forUs);
      const route = { from: select(from), to: select(to) };
      schedule.add(start, { kind: 'reset-connection', ...route, which: 'all' }, null);
    });
  },
};

const fullDisk: Theme = {
  applies: hasWriters,
  draw(schedule) {
    schedule.repeat(1, 3, () => {
      const writer = schedule.random.pick(schedule.system.writers);
      const forUs = schedule.drawUs(schedule.random.pick([SHORT, MEDIUM]));
      schedule.add(
        beforeFileChange(schedule, writer),
        { kind: 'full-disk', target: select(writer) },
        forUs,
      );
    });
  },
};

/** A service dies between two changes of its files. */
const interruptedWrites: Theme = {
  applies: hasWriters,
  draw(schedule) {
    const { random, system } = schedule;
    schedule.repeat(2, 6, () => {
      const writer = random.pick(system.writers);
      const kind = random.pick(['kill-at-write', 'power-loss-at-write'] as const);
      const action = { kind, target: select(writer), nth: random.between(1, random.pick([3, 12])) };
      schedule.add(beforeFileChange(schedule, writer), action, schedule.drawUs(SHORT));
    });
  },
};

/** A service starts while it cannot reach a dependency. */
const coldStart: Theme = {
  applies: hasLinks,
  draw(schedule, cycle) {
    const { from, to } = schedule.random.pick(schedule.system.links);
    const start = schedule.atRandomTime();
    const obstacle = takeTurn(
      [
        { kind: 'kill', target: select(to) },
        { kind: 'isolate', target: select(to) },
        { kind: 'dns-failure', target: select(from) },
      ] as const,
      cycle,
    );
    schedule.add(start, obstacle, schedule.drawUs(schedule.random.pick([MEDIUM, LONG])));
    schedule.add(start, { kind: 'kill', target: select(from) }, schedule.drawUs(BRIEF));
  },
};

/** Many short partitions, pauses and packet losses overlap. No process restarts. */
const turbulence: Theme = {
  applies: always,
  draw(schedule) {
    const { random, system } = schedule;
    const nodes = [...system.services, ...system.dependencies];
    const kinds = schedule.pickSome(['isolate', 'pause', 'drop', 'delay'] as const);
    schedule.repeat(10, 30, () => {
      const kind = random.pick(kinds);
      const action =
        kind === 'isolate' || kind === 'pause'
          ? { kind, target: select(random.pick(nodes)) }
          : NEMESIS_GENERATORS.get(kind)!.draw(random);
      schedule.add(schedule.atRandomTime(), action, schedule.drawUs(SHORT));
    });
  },
};

/** Two themes overlap. */
const mixed: Theme = {
  applies: always,
  draw(schedule, cycle) {
    const themes = [
      connections,
      restarts,
      deploys,
      crashes,
      silence,
      slowness,
      dns,
      fullDisk,
      interruptedWrites,
    ];
    const possible = themes.filter(({ applies }) => applies(schedule.system));
    for (const theme of schedule.random.shuffle(possible).slice(0, 2))
      theme.draw(schedule, cycle, cycle);
  },
};

/** Consecutive seeds take these in turn, so that a few seeds already cover every kind of fault. */
export const THEME_CYCLE: readonly Theme[] = [
  ...[lostPrimary, splitBrain, plannedFailovers, connections, outage, deploys, interleaving],
  ...[slotMoves, replicationLag, restarts, interruptedWrites, crashes, lostPrimary],
  ...[deadConnections, { ...clocks, applies: hasSchedules }, calendar, connections, splitBrain],
  ...[slowness, refusals, outage, restarts, plannedFailovers, fullDisk, dns, mixed, coldStart],
  ...[turbulence, turbulence, silence, slotMoves, calendar, clocks, deadConnections],
];

/** Draws the faults of a theme. Some seeds also get varied latency, which reorders requests. */
export function drawTheme(
  theme: Theme,
  schedule: ScheduleBuilder,
  cycle: number,
  turn: number,
): void {
  theme.draw(schedule, cycle, turn);
  if (theme !== interleaving && schedule.chance(35))
    varyLatency(schedule, [2 * MS, 10 * MS, 40 * MS]);
}

function varyLatency(schedule: ScheduleBuilder, delaysUs: readonly number[]): void {
  addThroughout(schedule, { kind: 'jitter', delayUs: schedule.random.pick(delaysUs) });
}

function delayOneResponse(schedule: ScheduleBuilder, drawDelayUs: () => number): void {
  const start = schedule.atCall(pickCall(schedule, schedule.system.outgoing), 'sent');
  const delayUs = drawDelayUs();
  schedule.add(start, { kind: 'slow-responses', delayUs }, delayUs);
}

/** Keeps work in progress for longer, but stays below any reasonable timeout. */
function slowDownThroughout(schedule: ScheduleBuilder, target: BaselineNode): void {
  const delayUs = schedule.drawUs([5 * MS, 100 * MS]);
  addThroughout(schedule, { kind: 'slow-responses', target: select(target), delayUs });
}

function addThroughout(schedule: ScheduleBuilder, action: FaultAction): void {
  const { fromUs, untilUs } = schedule.window;
  schedule.add({ sinceUs: fromUs }, action, untilUs - fromUs);
}

/** Sometimes strikes again, once or twice, while a connection is being reopened. */
function interruptRecovery(
  schedule: ScheduleBuilder,
  firstFault: string,
  link: Pick<Occurrence, 'from' | 'to'>,
  kinds: readonly ('reset-connection' | 'close-connection' | 'kill')[],
): void {
  let previous = firstFault;
  for (let count = 0; count < 2 && schedule.chance(45); count += 1) {
    const kind = schedule.random.pick(kinds);
    previous =
      kind === 'kill'
        ? schedule.addDuringRecovery(
            previous,
            link,
            { kind, target: select(link.to) },
            schedule.drawUs(SHORT),
          )
        : schedule.addDuringRecovery(previous, link, { kind }, null);
  }
}

function takeTurn<Item>(items: readonly Item[], cycle: number): Item {
  return items[cycle % items.length]!;
}

function pickCall({ random }: ScheduleBuilder, groups: readonly CallGroup[]): Occurrence {
  return random.pick(random.pick(groups));
}

/** Prefers servers to mocks, because their clients keep more state. */
function pickDependency(schedule: ScheduleBuilder): BaselineNode {
  const { dependencies } = schedule.system;
  const servers = dependencies.filter(({ role }) => role === 'server');
  return schedule.random.pick([...dependencies, ...servers, ...servers]);
}

/** Starts while `target` handles a call from a service, or at a random time. */
function atCallTo(schedule: ScheduleBuilder, target: BaselineNode): Start {
  const groups = selectCalls(schedule.system.outgoing, ({ to }) => to === target);
  if (groups.length === 0 || schedule.chance(40)) return schedule.atRandomTime();
  return schedule.duringCall(pickCall(schedule, groups));
}

/** Starts while `service` handles a request or waits for a response, or at a random time. */
function atWorkOf(schedule: ScheduleBuilder, service: BaselineNode): Start {
  const { incoming, outgoing } = schedule.system;
  const groups = selectCalls([...incoming, ...outgoing], ({ from, to }) =>
    [from, to].includes(service),
  );
  if (groups.length === 0 || schedule.chance(20)) return schedule.atRandomTime();
  const call = pickCall(schedule, groups);
  return call.to === service
    ? {
        ...schedule.atCall(call, 'delivered'),
        delayUs: schedule.random.pick([100, 1 * MS, 5 * MS]),
      }
    : schedule.duringCall(call);
}

function beforeFileChange(schedule: ScheduleBuilder, { fileChangesUs }: BaselineNode): Start {
  const { fromUs, untilUs } = schedule.window;
  const atUs = schedule.random.pick(fileChangesUs.filter((us) => us >= fromUs && us < untilUs));
  return { sinceUs: Math.max(fromUs, atUs - (atUs % MS) - schedule.drawUs([0, 100 * MS])) };
}

function selectCalls(
  groups: readonly CallGroup[],
  isWanted: (call: Occurrence) => boolean,
): CallGroup[] {
  return groups.map((group) => group.filter(isWanted)).filter((group) => group.length > 0);
}
