// Experiments that decide a suspicion by repeating a part of the run on the same processes.

import type { Fault, FaultReport, Moment } from '../../sim/index.ts';
import { RESPONSE_WAIT_US, type CheckPhase } from './check-phase.ts';
import { sendProbes, type Probe } from './probe.ts';
import { getStage, listRequestKinds } from './request-kinds.ts';

const REPLAY_PAUSE_US = 500_000;

/** Replays one request of each kind to each replica. Returns false if there is none to replay. */
export function replayRequests(phase: CheckPhase): boolean {
  const probes = listProbes(phase);
  if (probes.length > 0) sendProbes(phase, probes);
  return probes.length > 0;
}

/** Injects the faults again with their original timing, and replays requests until they have ended. */
export function repeatFaults(
  phase: CheckPhase,
  faults: readonly FaultReport[],
  round: number,
): void {
  const { simulation, world } = phase;
  const probes = listProbes(phase);
  const shiftUs = simulation.elapsedUs - Math.min(...faults.map(({ startUs }) => startUs!));
  const rename = (id: string): string => `${id}-repeat${round}`;
  const engine = world.createFaultEngine(
    faults.map(({ id, startUs, endUs }): Fault => {
      const { start, action } = world.schedule.find((fault) => fault.id === id)!;
      return {
        id: rename(id),
        action,
        start: moveStart(start, startUs! + shiftUs, rename),
        end: { forUs: endUs! - startUs! },
      };
    }),
  );
  engine.arm();
  // A fault that waits for a request may start later than it did, or never.
  const deadlineUs = shiftUs + Math.max(...faults.map(({ endUs }) => endUs!)) + RESPONSE_WAIT_US;
  const isOver = (): boolean => engine.reports().every(({ state }) => state === 'ended');
  while (!isOver() && simulation.elapsedUs < deadlineUs) {
    if (probes.length > 0) sendProbes(phase, probes);
    phase.wait(REPLAY_PAUSE_US);
  }
  phase.act('end the repeated faults', () => {
    engine.heal();
  });
}

/** A fault that a request triggered waits for such a request again. */
function moveStart(start: Moment, atUs: number, rename: (id: string) => string): Moment {
  if (!('when' in start) || start.when.kind !== 'request') return { atUs };
  const { sinceFault, nth } = start.when;
  const window =
    sinceFault === undefined
      ? { sinceUs: atUs - start.delayUs, nth: 1 }
      : { sinceUs: 0, sinceFault: rename(sinceFault), nth };
  return { ...start, when: { ...start.when, ...window, beforeUs: Infinity } };
}

/** `DELETE` is left out, because it may undo what the other requests need or start. */
function listProbes(phase: CheckPhase): Probe[] {
  if (phase.prober === undefined) return [];
  return listRequestKinds(phase)
    .filter(({ calls }) => getStage(calls) < 2)
    .flatMap(({ samples, replicas }) =>
      replicas.map((target) => ({ sample: samples[0]!, target })),
    );
}
