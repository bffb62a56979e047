import type { NodeEnv, NodeProgram } from '../../sim/engine/env.ts';
import type { SimulatedTcp } from '../../sim/tcp/simulated-tcp.ts';

/** Runs a program of Node's as this node's. */
export type RunProgram = (start: {
  readonly entry: string;
  readonly env: Readonly<Record<string, string>>;
}) => NodeProgram;

/** A server beside the services: makes the program of each of a node's incarnations. */
export type Server = (
  machines: { readonly tcp: SimulatedTcp },
  env: NodeEnv,
  run?: RunProgram,
) => NodeProgram;
