import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { IS_RECORDING } from './mode.ts';

export const project = import.meta.dirname;
/** The program, and its arguments in a simulation and against a real server. */
export const PROBES = {
  races: ['postgres-races.cjs', ['12'], [IS_RECORDING ? '1500' : '30']],
  responses: ['postgres-wire.cjs', ['pipelines', '6'], ['pipelines', '1']],
  copies: ['postgres-wire.cjs', ['copies', '3'], ['copies', '1']],
} as const;
export type Probe = keyof typeof PROBES;
export const NAMES = Object.keys(PROBES) as Probe[];

export const getGolden = (name: Probe): string =>
  join(project, `../golden/postgres-${name}-15.txt`);
export const readGolden = (name: Probe): string[] =>
  readFileSync(getGolden(name), 'utf8').trimEnd().split('\n');
