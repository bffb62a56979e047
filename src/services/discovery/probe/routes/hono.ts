import type { Server } from 'node:http';

import { attempt, readPath, watchCalls, watchMethod } from '../patch.ts';
import type { Framework, FrameworkHost } from './framework.ts';
import { toRoutes } from './route-paths.ts';

type Routes = readonly { readonly method: string; readonly path: string }[];

interface Hono {
  /** Includes the routes of mounted applications. `basePath()` returns a view of the same array. */
  readonly routes: Routes;
  readonly fetch: unknown;
  errorHandler: unknown;
}

type HonoClass = new (...args: unknown[]) => Hono;

/** Watches Hono and its subclasses, such as OpenAPIHono. */
export function watchHono({ reportError }: FrameworkHost): Framework {
  const apps = new Set<Routes>();
  const served = new Map<Server, Routes>();
  /** An adapter reads `app.fetch` just before its server listens. */
  let lastRead: Routes | null = null;

  function watchErrors(handler: unknown): unknown {
    return watchCalls(handler, {
      before: (_, [error]) => {
        reportError(error);
      },
    });
  }

  function watchApp(app: Hono): void {
    watchMethod(app, 'onError', {
      before: (_, args) => {
        args[0] = watchErrors(args[0]);
      },
    });
    // `route()` recognizes the default error handler by identity, so it is wrapped only when the
    // application serves a request.
    let hasServed = false;
    let fetch: unknown = watchCalls(app.fetch, {
      before: () => {
        if (!hasServed) app.errorHandler = watchErrors(app.errorHandler);
        hasServed = true;
      },
    });
    Object.defineProperty(app, 'fetch', {
      get: () => {
        lastRead = app.routes;
        return fetch;
      },
      set: (value: unknown) => {
        fetch = value;
      },
    });
  }

  /** An ES module's exports cannot be replaced, but the class that `super()` calls can. */
  function watchConstructor(Hono: HonoClass): void {
    const Base = new Proxy(Object.getPrototypeOf(Hono) as HonoClass, {
      construct(target, args, newTarget) {
        const app = Reflect.construct(target, args, newTarget) as Hono;
        attempt(() => {
          watchApp(app);
          apps.add(app.routes);
        });
        return app;
      },
    });
    Object.setPrototypeOf(Hono, Base);
  }

  return {
    onModule(file, exports) {
      if (/\/hono\/dist\/(?:cjs\/)?(?:hono|preset\/\w+)\.js$/.test(file))
        watchConstructor((exports as { Hono: HonoClass }).Hono);
      if (!/\/hono\/dist\/(?:cjs\/)?hono-base\.js$/.test(file)) return;
      const prototype = readPath(exports, 'HonoBase.prototype');
      watchMethod(prototype, 'basePath', {
        after: (_app, _args, view) => {
          watchApp(view as Hono);
        },
      });
      watchMethod<Hono>(prototype, 'route', {
        after: (app, [, child]) => {
          const { routes } = child as Hono;
          if (routes !== app.routes) apps.delete(routes);
        },
      });
    },
    onListen(server) {
      if (lastRead !== null) served.set(server, lastRead);
      lastRead = null;
    },
    listApps: () =>
      Array.from(new Set([...apps, ...served.values()]), (routes) => ({
        isServedBy: ({ server }) => served.get(server) === routes,
        listRoutes: () =>
          routes.flatMap(({ method, path }) =>
            toRoutes([method], path.replace(/(:\w+)\{(.+?)\}(?=\??(?:\/|$))/g, '$1($2)')),
          ),
      })),
  };
}
