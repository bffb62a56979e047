// Overview: Watches the services of one simulation from the inside. `routes/` reads the routes and
// errors of their frameworks. Every patch applies to the modules of one simulated process.

import { isAbsolute } from 'node:path';

import {
  formatUserFile,
  observeProcesses,
  type ObservedProcess,
  type ProcessObserver,
} from '../../runtime/index.ts';
import type { Simulation } from '../../../sim/index.ts';
import { toError } from '../../../util/index.ts';
import { FieldProbe } from './fields/field-probe.ts';
import { ProcessSchema } from './graphql-schema.ts';
import type { LiveRoute, Observations } from './observations.ts';
import { ProcessRoutes, type ServedRoutes } from './routes/process-routes.ts';

/** Patches the packages of one process as they load. */
type ModuleWatcher = Pick<ProcessObserver, 'onModule'>;

/** Reads what the services of a simulation serve, and what they do with each request. */
export class ServiceProbe {
  readonly #processes: {
    readonly process: ObservedProcess;
    readonly routes: ProcessRoutes;
    readonly schema: ProcessSchema;
    readonly files: string[];
  }[] = [];
  readonly #crashes: string[] = [];
  readonly #errors = new Set<string>();
  readonly #fields = new FieldProbe();
  #survivesCrashes = false;

  /** Call it in `RunOptions.prepare`. */
  constructor(simulation: Simulation) {
    observeProcesses(simulation, (process) => this.#observe(process));
  }

  /** Returns the routes of a node, such as `api` or `api1`, in the order of their registration. */
  listRoutes(node: string): LiveRoute[] {
    const unique = new Map<string, LiveRoute>();
    for (const route of this.#listServers(node).flatMap(({ routes }) => routes)) {
      const key = `${route.method} ${route.path}`;
      if (!unique.has(key)) unique.set(key, route);
    }
    return [...unique.values()];
  }

  /** Returns the ports of a node's HTTP servers. The one with the most routes is first. */
  listPorts(node: string): number[] {
    return [...new Set(this.#listServers(node).map(({ port }) => port))];
  }

  /** Returns the files that the processes of a node have loaded. */
  listFiles(node: string): string[] {
    return this.#processes
      .filter(({ process }) => process.node === node)
      .flatMap(({ files }) => files);
  }

  /** Returns the introspection data of the GraphQL schema that a node has used last, if any. */
  describeSchema(node: string): unknown {
    return this.#processes
      .filter(({ process }) => process.node === node)
      .map(({ schema }) => schema.describe())
      .findLast((data) => data !== undefined);
  }

  /** From now on, records uncaught errors and unhandled rejections, and keeps processes alive. */
  surviveCrashes(): void {
    this.#survivesCrashes = true;
  }

  /** Returns the crashes since the last call, such as `TypeError: message (file.js:12)`. */
  takeCrashes(): string[] {
    return this.#crashes.splice(0);
  }

  /** Returns what the services did since the last call. Send one request at a time. */
  takeObservations(): Observations {
    const fields = this.#fields.takeObservations();
    const errors = [...new Set([...fields.errors, ...this.#errors])];
    this.#errors.clear();
    return { ...fields, errors };
  }

  #observe(process: ObservedProcess): ProcessObserver {
    const routes = new ProcessRoutes(process, (message) => this.#errors.add(message));
    const files: string[] = [];
    const schema = new ProcessSchema();
    this.#processes.push({ process, routes, schema, files });
    const watchers: ModuleWatcher[] = [routes, schema, { onModule: this.#fields.watch(process) }];
    return {
      onModule: (file, exports, replace) => {
        const path = file.replaceAll('\\', '/');
        files.push(path);
        for (const watcher of watchers)
          try {
            watcher.onModule(path, exports, replace);
          } catch {
            // An unknown version of a package must still load.
          }
      },
      onUncaught: (error) => {
        if (this.#survivesCrashes) this.#crashes.push(describeCrash(error));
        return this.#survivesCrashes;
      },
    };
  }

  #listServers(node: string): ServedRoutes[] {
    return this.#processes
      .filter(({ process }) => process.node === node && !process.hasEnded())
      .flatMap(({ routes }) => routes.listServers())
      .sort((a, b) => b.routes.length - a.routes.length);
  }
}

const STACK_FRAME = /^\s+at (?:.*\()?(?:async )?(?:file:\/\/)?(.+):(\d+):\d+\)?$/gm;

function describeCrash(thrown: unknown): string {
  const { name, message, stack = '' } = toError(thrown);
  for (const [, path = '', line] of stack.matchAll(STACK_FRAME)) {
    // The paths are relative if the stack was first read inside the process.
    const file = isAbsolute(path) ? formatUserFile(path) : path;
    if (file !== null && !/node_modules|^node:/.test(file))
      return `${name}: ${message} (${file}:${line})`;
  }
  return `${name}: ${message}`;
}
