// Overview: The user's async checks of a run with services (`invariants`). Where the run would end,
// this file stops the clients and restarts the first one as the checker. In that process
// run-checks.ts evaluates each check until it passes or its deadline expires, and verdicts.ts turns
// the outcomes into properties.

import type { NodeActivity } from '../runtime/index.ts';
import type { Simulation } from '../../sim/index.ts';
import { HungRequests, findEndOfFaults } from '../checks/hung-requests.ts';
import { findFinalExit, ServiceActivity } from '../activity/service-activity.ts';
import type { World } from '../../scenario/run/world.ts';
import { findInvariantRun } from './run-state.ts';
import { awaitPorts } from '../checks/former-ports.ts';
import { findSkipReason } from '../../scenario/checks/check-run.ts';
import { NO_HUNG_REQUESTS } from '../../scenario/model/property-names.ts';

const CLIENT_POLL_US = 100_000;
/** How long a client may wait for the response to its last request. */
const MAX_CLIENT_WAIT_US = 10_000_000;
const CHECKER_POLL_US = 30_000_000;

/** Ends the run, after waiting for slow requests and checking the invariants. */
export function finishServices(world: World): void {
  const { scenario, faults, simulation } = world;
  // A liveness phase has already waited for the ports. Without one, a contract requires no recovery.
  if (
    scenario.livenessUs !== null ||
    !scenario.subject.selfDriven ||
    findEndOfFaults(faults.reports(), simulation.elapsedUs) === null
  )
    awaitRequests(world);
  else
    awaitPorts(simulation, () => {
      awaitRequests(world);
    });
}

function awaitRequests(world: World): void {
  const hungRequests = HungRequests.find(world.simulation);
  const isChecked = world.scenario.subject.invariants.some(({ name }) => name === NO_HUNG_REQUESTS);
  if (hungRequests === undefined || !isChecked) checkInvariants(world);
  else
    hungRequests.check(world, () => {
      checkInvariants(world);
    });
}

/**
 * Clients would keep the system busy, so they are stopped first: they send nothing new, and receive
 * the responses that are outstanding. A run without invariants stops at once.
 */
function checkInvariants(world: World): void {
  const { simulation } = world;
  const run = findInvariantRun(simulation);
  if (run === undefined || run.checks.every(({ name }) => findSkipReason(world, name) !== null))
    simulation.stop();
  if (run?.phase !== 'clients' || simulation.stopped) return;
  run.phase = 'stopping';
  world.traffic?.stop();
  // A client may not have loaded the file that has the checks.
  for (const [id, client] of ServiceActivity.find(simulation)?.clients ?? [])
    run.clients.set(id, client);
  const clients = [...run.clients].toSorted(([a], [b]) => a - b).map(([, client]) => client);
  for (const client of clients) client.isClosing = true;
  const deadlineUs = simulation.nowUs + MAX_CLIENT_WAIT_US;
  const stopWhenIdle = (): void => {
    simulation.control(simulation.nowUs + CLIENT_POLL_US, 'stop the clients', () => {
      const isLate = simulation.nowUs >= deadlineUs;
      for (const client of clients) if (isLate || !client.isWaiting) stopClient(client);
      if (clients.some(({ machine }) => !machine.host.isDown)) stopWhenIdle();
      else {
        run.phase = 'checking';
        startChecker(simulation, clients[0]!.machine.host.id);
      }
    });
  };
  stopWhenIdle();
}

/** Whether the run continues only for its slow requests or its invariants. */
export function isFinishing({ simulation }: World): boolean {
  if (HungRequests.find(simulation)?.isWaiting === true) return true;
  return (findInvariantRun(simulation)?.phase ?? 'clients') !== 'clients';
}

function stopClient(client: NodeActivity): void {
  // The checker replaces the client's process, so its exit would no longer look final.
  client.hasFinished ||= findFinalExit(client) !== undefined;
  if (!client.machine.host.isDown) client.finalWait = client.describeLongWait();
  client.machine.host.crash('exit', 'stopped before the invariants');
}

/** The checker stops the run when it is done. The poll covers a checker that has crashed. */
function startChecker(simulation: Simulation, node: number): void {
  simulation.start(node);
  const poll = (): void => {
    simulation.control(simulation.nowUs + CHECKER_POLL_US, 'invariants pending', () => {
      if (simulation.hosts[node]!.isDown) simulation.stop();
      else poll();
    });
  };
  poll();
}
