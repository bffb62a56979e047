import { removeItem } from '../../util/index.ts';
import type { NodeId } from '../engine/env.ts';
import type { NodeHost } from '../engine/node-host.ts';
import type { Shutdown, ActiveFault, FaultContext } from './fault-definition.ts';
import { findTcp } from './connection-faults.ts';
import { applyToNodes, keepDown, NO_OP, type TargetNode } from './node-faults.ts';

const READY_POLL_US = 50_000;
/** A process that has never listened on a port counts as ready after this time. */
const WORKER_START_US = 1_000_000;

/** Stops one process with SIGTERM, and keeps its node down until {@link restart}. */
class GracefulStop {
  readonly #hit: TargetNode;
  /** Null if the node was already down. */
  readonly #record: { -readonly [Key in keyof Shutdown]: Shutdown[Key] } | null = null;
  readonly #isOrchestrated: boolean;
  readonly #start: () => void;
  #killOutcome: Shutdown['outcome'] = 'interrupted';
  #onGone: (() => void) | null = null;
  #hasRestarted = false;

  /**
   * With `graceUs`, it acts as an orchestrator does: the node gets no new connections through the
   * name of its service, and SIGKILL follows after that time.
   */
  constructor(hit: TargetNode, graceUs: number | undefined) {
    const { host, world, effect, details } = hit;
    const { simulation } = world;
    this.#hit = hit;
    this.#isOrchestrated = graceUs !== undefined;
    if (this.#isOrchestrated) findTcp(world)?.hostTable.outOfService.push(hit.node);
    if (host.status !== 'down') {
      effect.count += 1;
      this.#record = {
        node: host.name,
        signalUs: simulation.elapsedUs,
        endUs: null,
        outcome: null,
      };
      (details.shutdowns ??= []).push(this.#record);
      host.onNextCrash((cause) => {
        this.#onCrash(cause === 'exit' || cause === 'exception');
      });
      if (graceUs !== undefined)
        simulation.control(
          simulation.nowUs + graceUs,
          `end of grace period of ${host.name}`,
          () => {
            if (this.#isRunning) this.#kill('killed');
          },
        );
    }
    host.askToStop();
    // Like systemd, kill a process that has not exited by the deadline.
    this.#start = keepDown(hit, () => {
      this.#kill(this.#isOrchestrated ? 'interrupted' : 'killed');
    });
  }

  get #isRunning(): boolean {
    return this.#record?.endUs === null;
  }

  /** Calls `then` now if the process has ended, or else in an event after it has. */
  whenGone(then: () => void): void {
    if (this.#isRunning) this.#onGone = then;
    else then();
  }

  /** Kills the process if it is still running, and starts a new one. */
  restart(onReady: () => void = NO_OP): void {
    if (this.#hasRestarted) return;
    this.#hasRestarted = true;
    this.#start();
    if (!this.#isOrchestrated) return;
    awaitReady(this.#hit, () => {
      removeItem(findTcp(this.#hit.world)?.hostTable.outOfService ?? [], this.#hit.node);
      onReady();
    });
  }

  #kill(outcome: Shutdown['outcome']): void {
    this.#killOutcome = outcome;
    this.#hit.host.crash('process-kill');
  }

  #onCrash(hasExited: boolean): void {
    const { world, host } = this.#hit;
    const { simulation } = world;
    this.#record!.endUs = simulation.elapsedUs;
    this.#record!.outcome = hasExited ? 'exited' : this.#killOutcome;
    if (this.#onGone !== null) simulation.control(host.nowUs, `${host.name} ended`, this.#onGone);
  }
}

/** Calls `then` once the node's next process is ready for requests. */
function awaitReady({ world, host }: TargetNode, then: () => void): void {
  const { simulation } = world;
  let process = { incarnation: host.incarnation, isReady: () => false };
  const poll = (): void => {
    if (!host.isDown && host.incarnation !== process.incarnation)
      process = {
        incarnation: host.incarnation,
        isReady: world.createReadyCheck?.(host.id) ?? createDefaultReadyCheck(host, world),
      };
    if (host.status === 'up' && process.isReady()) then();
    else simulation.control(simulation.nowUs + READY_POLL_US, `wait for ${host.name}`, poll);
  };
  poll();
}

function createDefaultReadyCheck(host: NodeHost, world: FaultContext['world']): () => boolean {
  const machine = findTcp(world)?.machineOf(host.id);
  const startUs = host.nowUs;
  return () =>
    machine === undefined || machine.lastPort === null
      ? host.nowUs - startUs >= WORKER_START_US
      : machine.ports.length > 0 && !host.isComputing;
}

/** Sends SIGTERM to all targets at once. They restart when the fault ends. */
export function stopTogether(
  targets: readonly NodeId[],
  graceUs: number | undefined,
  context: FaultContext,
): ActiveFault {
  const stops = targets.map((node) => stopNode(node, graceUs, context));
  const endAmong = (nodes: ReadonlySet<NodeId>): void => {
    for (const [index, stop] of stops.entries()) if (nodes.has(targets[index]!)) stop.restart();
  };
  const delayEnd = (end: () => void): void => {
    let left = stops.length;
    for (const stop of stops)
      stop.whenGone(() => {
        stop.restart();
        left -= 1;
        if (left === 0) end();
      });
  };
  return {
    targets,
    end: () => {
      endAmong(new Set(targets));
    },
    endAmong,
    ...(graceUs === undefined || stops.length === 0 ? {} : { delayEnd }),
  };
}

/** Like {@link stopTogether}, but a process that outlasts the fault is left to finish. */
export function stopWithoutKill(targets: readonly NodeId[], context: FaultContext): ActiveFault {
  return applyToNodes(targets, context, (hit) => {
    const stop = new GracefulStop(hit, undefined);
    return () => {
      stop.whenGone(() => {
        stop.restart();
      });
    };
  });
}

/** Restarts the targets one at a time, each when the one before it is ready again. */
export function stopInTurn(
  targets: readonly NodeId[],
  graceUs: number,
  context: FaultContext,
): ActiveFault {
  const waiting = [...targets];
  let current: GracefulStop | null = null;
  let onDone = context.complete;
  const replaceNext = (): void => {
    const node = waiting.shift();
    const stop = node === undefined ? null : stopNode(node, graceUs, context);
    current = stop;
    if (stop === null) onDone();
    else
      stop.whenGone(() => {
        stop.restart(replaceNext);
      });
  };
  replaceNext();
  const end = (): void => {
    waiting.length = 0;
    current?.restart();
  };
  return {
    targets,
    end,
    endAmong: end,
    delayEnd: (then) => {
      waiting.length = 0;
      onDone = then;
      if (current === null) then();
    },
  };
}

function stopNode(node: NodeId, graceUs: number | undefined, context: FaultContext): GracefulStop {
  const host = context.world.simulation.hosts[node]!;
  return new GracefulStop({ ...context, node, host }, graceUs);
}

/** `: api1 exited after 0.012 s, api2 was killed after 5.000 s`, or '' if no process has ended. */
export function describeShutdowns(shutdowns: readonly Shutdown[] = []): string {
  const parts = shutdowns.flatMap(({ node, signalUs, endUs, outcome }) => {
    if (endUs === null) return [];
    const after = `after ${((endUs - signalUs) / 1_000_000).toFixed(3)} s`;
    return [`${node} ${outcome === 'exited' ? 'exited' : 'was killed'} ${after}`];
  });
  return parts.length === 0 ? '' : `: ${parts.join(', ')}`;
}
