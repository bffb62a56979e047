import type { Server } from 'node:http';

import type { ObservedProcess } from '../../../services/runtime/index.ts';
import { toError } from '../../../util/index.ts';
import type { LiveRoute } from '../observations.ts';
import type { Framework, FrameworkHost, HttpServer } from './framework.ts';

const FRAMEWORKS: readonly ((host: FrameworkHost) => Framework)[] = [];

export interface ServedRoutes {
  readonly port: number;
  readonly routes: readonly LiveRoute[];
}

/** The HTTP servers of one process, and the routes that its frameworks serve on them. */
export class ProcessRoutes {
  readonly #servers: HttpServer[] = [];
  readonly #frameworks: readonly Framework[];

  constructor(process: ObservedProcess, onError: (message: string) => void) {
    this.#watchServers(process.loadBuiltIn('net') as typeof import('node:net'));
    const host: FrameworkHost = {
      loadBuiltIn: (name) => process.loadBuiltIn(name),
      reportError: (error) => {
        onError(toError(error).message);
      },
    };
    this.#frameworks = FRAMEWORKS.map((create) => create(host));
  }

  onModule(file: string, exports: unknown): void {
    for (const framework of this.#frameworks) framework.onModule(file, exports);
  }

  listServers(): ServedRoutes[] {
    const apps = this.#frameworks.flatMap((framework) => framework.listApps());
    return this.#servers.map((server) => ({
      port: server.port,
      routes: apps.filter((app) => app.isServedBy(server)).flatMap((app) => app.listRoutes()),
    }));
  }

  #watchServers(net: typeof import('node:net')): void {
    const servers = this.#servers;
    const prototype = net.Server.prototype as { listen: (...args: unknown[]) => unknown };
    const { listen } = prototype;
    prototype.listen = function (this: Server, ...args) {
      this.prependOnceListener('listening', () => {
        const address = this.address();
        const requestListeners = this.listeners('request');
        if (typeof address === 'object' && address !== null && requestListeners.length > 0)
          servers.push({ server: this, port: address.port, requestListeners });
      });
      return listen.apply(this, args);
    };
  }
}
