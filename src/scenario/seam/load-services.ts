// A seam between the core and the code for services: see `tools/build/lazy-modules.mjs`.

import * as services from '../../services/define/for-core.ts';
import type { Scenario } from '../model/scenario.ts';
import { isFromSimulation } from '../model/subject.ts';

/** Call it only where a protocol's run cannot arrive. */
export const loadServices = (): typeof services => services;

/** Returns undefined for a protocol without an adapter, and then loads nothing. */
export function findServices({ subject }: Scenario): typeof services | undefined {
  return isFromSimulation(subject) ? loadServices() : undefined;
}
