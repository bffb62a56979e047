// The ports on which a restarted service has to listen again.

import type { Simulation, TcpMachine, ContextKey } from '../../sim/index.ts';

/** The default of `ready.timeout`. A consumer may open its port only after a rebalance. */
const MAX_START_UP_US = 120_000_000;
const POLL_US = 100_000;

const FORMER_PORTS: ContextKey<Map<TcpMachine, readonly number[]>> = Symbol('former ports');

/** Call this when the process of a service ends, while its ports are still open. */
export function rememberPorts(machine: TcpMachine): void {
  if (machine.ports.length === 0) return;
  const { context } = machine.host.simulation;
  context.getOrCreate(FORMER_PORTS, () => new Map()).set(machine, machine.fixedPorts);
}

/** Lists the services that no longer listen. `missing` leaves out ports that the kernel chose. */
export function listClosedPorts(
  simulation: Simulation,
): { readonly machine: TcpMachine; readonly missing: readonly number[] }[] {
  return [...(simulation.context.get(FORMER_PORTS) ?? [])].flatMap(([machine, ports]) => {
    const missing = ports.filter((port) => !machine.ports.includes(port));
    return missing.length === 0 && machine.ports.length > 0 ? [] : [{ machine, missing }];
  });
}

/**
 * Calls `then` once no running process lacks its ports, or the time for a start-up has passed.
 * Only waiting can tell a slow start from one that never ends.
 * @param awaitRestarts Waits for the processes that crash in the meantime.
 */
export function awaitPorts(
  simulation: Simulation,
  then: () => void,
  awaitRestarts = (next: () => void): void => {
    next();
  },
): void {
  const deadlineUs = simulation.nowUs + MAX_START_UP_US;
  const poll = (): void => {
    awaitRestarts(() => {
      const isStarting = listClosedPorts(simulation).some(({ machine }) => !machine.host.isDown);
      if (!isStarting || simulation.nowUs >= deadlineUs) then();
      else simulation.control(simulation.nowUs + POLL_US, 'wait for ports', poll);
    });
  };
  poll();
}
