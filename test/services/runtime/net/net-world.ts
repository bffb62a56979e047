import type * as nodeNet from 'node:net';
import { join } from 'node:path';

import type { ServiceStart } from '../../../../src/services/runtime/service-process.ts';
import { serviceWorld, type ServiceWorld, type ServiceWorldOptions } from '../service-world.ts';

/** What a process has of Node's built-in modules. */
type Require = <T>(name: string) => T;
export type Later = (delayMs: number, action: () => void) => void;

/** What a process does at each start. */
type Service = (net: typeof nodeNet, later: Later, require: Require) => void;

export interface NetWorldOptions extends Omit<ServiceWorldOptions, 'services' | 'project'> {
  readonly services: Readonly<Record<string, Service>>;
}

const programs = join(import.meta.dirname, '../programs');

/** A world whose processes are functions of a test; without other wishes each segment takes exactly 1 ms. */
export function netWorld({ services, ...options }: NetWorldOptions): ServiceWorld {
  const start: ServiceStart = { entry: join(programs, 'hand-over.cjs') };
  return serviceWorld({
    // The guard takes the parsers of `http` for work of the host.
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
