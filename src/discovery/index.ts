// Learns how to call a project's API by running it in the simulator.

export type { LiveRoute, Observations } from './probe/observations.ts';
export { ServiceProbe } from './probe/service-probe.ts';
