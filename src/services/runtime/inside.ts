/** What the scenario room loads when a simulation has services: people who have none do not pay for it. */

export { KeptProcesses } from './kept-processes.ts';
export { keepProcesses, machinesOf } from './machines.ts';
export { getActivity } from './node-activity.ts';
export { clientProcess } from './service-client.ts';
export { serviceProcess } from './service-process.ts';
export { serviceWatchdog } from './watchdog.ts';
