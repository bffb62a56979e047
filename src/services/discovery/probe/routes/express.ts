import type { LiveRoute } from '../observations.ts';
import type { Framework, FrameworkHost } from './framework.ts';
import { readPath, watchCalls, watchMethod } from '../patch.ts';
import { joinPaths, toRoutes } from './route-paths.ts';

interface Layer {
  readonly route?: { readonly path: unknown; readonly methods: Record<string, boolean> };
}

interface Router {
  readonly stack: readonly Layer[];
  readonly strict?: boolean;
}

/** An application, a router or a middleware function. */
interface Handler extends Partial<Router> {
  readonly lazyrouter?: unknown;
  readonly _router?: Router;
  readonly router?: Router;
}

/** Watches Express 4 and 5, which NestJS also uses by default. */
export function watchExpress({ reportError }: FrameworkHost): Framework {
  const apps: Handler[] = [];
  const mounted = new WeakSet<Handler>();
  // A layer keeps neither its path nor, for a mounted application, its handler.
  const mounts = new WeakMap<Layer, { readonly paths: unknown; readonly handler: Handler }>();

  function recordUse(owner: Handler, args: unknown[]): void {
    const hasPath = typeof [args[0]].flat(Infinity)[0] !== 'function';
    const handlers = args.slice(hasPath ? 1 : 0).flat(Infinity) as Handler[];
    for (const [index, layer] of findRouter(owner)!.stack.slice(-handlers.length).entries()) {
      mounts.set(layer, { paths: hasPath ? args[0] : '/', handler: handlers[index]! });
      mounted.add(handlers[index]!);
    }
  }

  function listRoutes(handler: Handler, prefix: string, parents: readonly Handler[]): LiveRoute[] {
    const router = findRouter(handler);
    if (router === undefined || parents.includes(handler)) return [];
    return router.stack.flatMap((layer) => {
      const { route } = layer;
      if (route !== undefined)
        return listPaths(route.path).flatMap((path) =>
          toRoutes(Object.keys(route.methods), joinPaths(prefix, path, router.strict)),
        );
      const mount = mounts.get(layer);
      if (mount === undefined) return [];
      return listPaths(mount.paths).flatMap((path) =>
        listRoutes(mount.handler, joinPaths(prefix, path), [...parents, handler]),
      );
    });
  }

  function reportArgument(_: unknown, [error]: unknown[]): void {
    if (error !== 'route' && error !== 'router') reportError(error);
  }

  function watchLayers(prototype: unknown): void {
    // No layer receives the error if the application has no error handler, so watch `next` too.
    for (const name of ['handle_request', 'handleRequest'])
      watchMethod(prototype, name, {
        before: (_, args) => {
          args[2] = watchCalls(args[2], { before: reportArgument });
        },
      });
    for (const name of ['handle_error', 'handleError'])
      watchMethod(prototype, name, { before: reportArgument });
  }

  return {
    onModule(file, exports) {
      if (/\/(?:lib\/router|router\/lib)\/layer\.js$/.test(file))
        watchLayers(readPath(exports, 'prototype'));
      if (!/\/node_modules\/[^/]+\/lib\/express\.js$/.test(file)) return;
      const { application, Router } = exports as Record<string, unknown>;
      watchMethod<Handler>(application, 'init', { after: (app) => apps.push(app) });
      // The routers of Express 4 inherit from the function itself.
      for (const owner of [application, Router, readPath(Router, 'prototype')])
        watchMethod(owner, 'use', { after: recordUse });
    },
    listApps: () =>
      apps
        .filter((app) => !mounted.has(app))
        .map((app) => ({
          isServedBy: ({ requestListeners }) => requestListeners.includes(app),
          listRoutes: () => listRoutes(app, '', []),
        })),
  };
}

function findRouter(handler: Handler): Router | undefined {
  if (Array.isArray(handler.stack)) return handler as Router;
  // In Express 4, reading `app.router` throws.
  const router = handler.lazyrouter === undefined ? handler.router : handler._router;
  return Array.isArray(router?.stack) ? router : undefined;
}

/** Omits regular expressions, and paths that no request can match. */
function listPaths(paths: unknown): string[] {
  return [paths]
    .flat(Infinity)
    .filter((path): path is string => typeof path === 'string' && /^(?:$|\{?\/)/.test(path));
}
