import type { Server } from 'node:http';

import type { ObservedProcess } from '../../../runtime/index.ts';
import { attempt, readPath, watchMethod } from '../patch.ts';
import type { LiveRoute } from '../observations.ts';
import { watchExpress } from './express.ts';
import { watchFastify } from './fastify.ts';
import type { Framework, FrameworkHost, HttpServer } from './framework.ts';
import { watchHapi } from './hapi.ts';
import { watchHono } from './hono.ts';
import { watchKoa } from './koa.ts';
import { watchNest } from './nest.ts';

const FRAMEWORKS = [watchExpress, watchFastify, watchNest, watchHono, watchKoa, watchHapi];

export interface ServedRoutes {
  readonly port: number;
  readonly routes: readonly LiveRoute[];
}

/** The HTTP servers of one process, and the routes that its frameworks serve on them. */
export class ProcessRoutes {
  readonly #servers = new Map<Server, HttpServer>();
  readonly #frameworks: readonly Framework[];

  constructor(process: ObservedProcess, onError: (message: string) => void) {
    const host: FrameworkHost = {
      loadBuiltIn: (name) => process.loadBuiltIn(name),
      reportError: (error) => {
        // Services also throw strings and plain objects.
        const message = attempt(() => (error as { message?: unknown }).message) ?? error;
        if (typeof message === 'string' && message !== '') onError(message);
      },
    };
    this.#frameworks = FRAMEWORKS.map((watch) => watch(host));
    watchMethod<Server>(readPath(process.loadBuiltIn('net'), 'Server.prototype'), 'listen', {
      before: (server) => {
        this.#watchServer(server);
      },
    });
  }

  onModule(file: string, exports: unknown, replace?: (exports: unknown) => void): void {
    for (const framework of this.#frameworks) framework.onModule?.(file, exports, replace);
  }

  listServers(): ServedRoutes[] {
    const servers = this.#listHttpServers();
    const apps = this.#frameworks
      .flatMap((framework) => framework.listApps())
      .map((app) => ({
        servers: servers.filter((server) => app.isServedBy(server)),
        routes: attempt(() => app.listRoutes()) ?? [],
      }))
      .sort((a, b) => b.routes.length - a.routes.length);
    // A function such as `(req, res) => app(req, res)` hides which application a server calls. If
    // the largest application has no server, assume that the remaining servers call it.
    const hidden = apps[0]?.servers.length === 0 ? apps[0].routes : [];
    return servers.map((server) => ({
      port: server.port,
      routes: apps.find((app) => app.servers.includes(server))?.routes ?? hidden,
    }));
  }

  #listHttpServers(): HttpServer[] {
    return [...this.#servers.values()].filter(
      ({ server }) => server.listening && server.listenerCount('request') > 0,
    );
  }

  #watchServer(server: Server): void {
    for (const framework of this.#frameworks) framework.onListen?.(server);
    // Socket.IO replaces the listeners with one that calls them.
    const requestListeners = server.listeners('request');
    server.prependOnceListener('listening', () => {
      const address = server.address();
      if (typeof address === 'object' && address !== null)
        this.#servers.set(server, { server, port: address.port, requestListeners });
    });
  }
}
