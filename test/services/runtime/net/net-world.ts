import type * as nodeNet from 'node:net';
import { join } from 'node:path';

import type { ServiceStart } from '../../../../src/services/runtime/service-process.ts';
import { serviceWorld, type ServiceWorld, type ServiceWorldOptions } from '../service-world.ts';

/** Loads a built-in module of the process. */
type Require = <T>(name: string) => T;
export type Later = (delayMs: number, action: () => void) => void;

/** The body of a process, which runs at each start. */
type Service = (net: typeof nodeNet, later: Later, require: Require) => void;

export interface NetWorldOptions extends Omit<ServiceWorldOptions, 'services' | 'project'> {
  readonly services: Readonly<Record<string, Service>>;
}

const programs = join(import.meta.dirname, '../programs');

/**
 * Creates a world whose processes are test functions. By default each segment takes exactly 1 ms.
 */
export function netWorld({ services, ...options }: NetWorldOptions): ServiceWorld {
  const start: ServiceStart = { entry: join(programs, 'hand-over.cjs') };
  return serviceWorld({
    // The guard would mistake the parsers of `http` for real I/O.
    guard: false,
    ...options,
    project: programs,
    services: Object.fromEntries(Object.keys(services).map((name) => [name, start])),
    onProcess: (name, { process }) => {
      process.once(
        'started' as 'beforeExit',
        ((require: Require) => {
          const { setTimeout } = require<typeof import('node:timers')>('node:timers');
          const later: Later = (delayMs, action) => setTimeout(action, delayMs);
          services[name]!(require('node:net'), later, require);
        }) as never,
      );
    },
  });
}
