import { addToGroup } from '../../../../util/index.ts';
import type { Framework, FrameworkHost } from './framework.ts';
import { readPath, watchMethod } from '../patch.ts';
import { toRoutes } from './route-paths.ts';

interface Route {
  readonly method: string;
  readonly path: string;
  readonly _core: { readonly listener: unknown };
}

/** Watches hapi, whose router is @hapi/call. */
export function watchHapi({ reportError }: FrameworkHost): Framework {
  const routesByServer = new Map<unknown, Route[]>();
  return {
    onModule(file, exports) {
      if (file.endsWith('/@hapi/call/lib/index.js'))
        watchMethod(readPath(exports, 'Router.prototype'), 'add', {
          after: (_, [, route]) => {
            addToGroup(routesByServer, (route as Route)._core.listener, route as Route);
          },
        });
      if (file.endsWith('/@hapi/hapi/lib/request.js'))
        watchMethod(readPath(exports, 'prototype'), '_setResponse', {
          before: (_, [response]) => {
            if (response instanceof Error) reportError(response);
          },
        });
    },
    listApps: () =>
      Array.from(routesByServer, ([listener, routes]) => ({
        isServedBy: ({ server }) => server === listener,
        listRoutes: () =>
          routes.flatMap(({ method, path }) =>
            toRoutes([method], path.replace(/\{([^}]+)\}/g, ':$1')),
          ),
      })),
  };
}
