import type { LiveRoute } from '../observations.ts';
import type { Framework, FrameworkHost } from './framework.ts';
import { readPath, watchCalls, watchMethod, type Method } from '../patch.ts';
import { joinPaths, toRoutes } from './route-paths.ts';

interface Layer {
  readonly methods: readonly string[];
  /** Includes the prefixes of the router and of the routers around it. */
  readonly path: unknown;
  readonly opts?: { readonly strict?: boolean };
}

/** An application or a middleware function. */
interface Middleware {
  readonly middleware?: unknown;
  /** Set by `router.routes()` of @koa/router and koa-router. */
  readonly router?: { readonly stack?: readonly Layer[] };
}

/** Watches Koa, with its routers, koa-mount and koa-compose. */
export function watchKoa({ reportError }: FrameworkHost): Framework {
  /** The request listeners of each application. */
  const apps = new Map<Middleware, unknown[]>();
  /** The middleware inside each result of `mount()` or `compose()`. */
  const wrappers = new WeakMap<object, { readonly prefix: string; readonly inner: unknown }>();

  function listRoutes(value: unknown, prefix: string): LiveRoute[] {
    if (Array.isArray(value)) return value.flatMap((item) => listRoutes(item, prefix));
    const { middleware, router } = value as Middleware;
    if (Array.isArray(middleware)) return listRoutes(middleware, prefix);
    const wrapper = wrappers.get(value as object);
    if (wrapper !== undefined) return listRoutes(wrapper.inner, joinPaths(prefix, wrapper.prefix));
    return (router?.stack ?? []).flatMap(({ methods, path, opts }) =>
      typeof path === 'string' ? toRoutes(methods, joinPaths(prefix, path, opts?.strict)) : [],
    );
  }

  function rethrow(error: unknown): never {
    reportError(error);
    throw error;
  }

  /** Most applications catch errors in their first middleware, before Koa sees them. */
  function watchErrors(middleware: Method): Method {
    return (...args) => {
      try {
        const result = middleware(...args);
        return result instanceof Promise ? result.catch(rethrow) : result;
      } catch (error) {
        return rethrow(error);
      }
    };
  }

  function watchCompose(compose: Method): Method {
    return (stack, ...rest) => {
      if (!Array.isArray(stack)) return compose(stack, ...rest);
      // A copy would miss the middleware that is added after `app.listen()`.
      const view = new Proxy(stack, {
        get(target, key) {
          const value: unknown = Reflect.get(target, key);
          const isMiddleware = typeof value === 'function' && Object.hasOwn(target, key);
          return isMiddleware ? watchErrors(value as Method) : value;
        },
      });
      const composed = compose(view, ...rest);
      if (typeof composed === 'function') wrappers.set(composed, { prefix: '', inner: stack });
      return composed;
    };
  }

  function recordMount(_: unknown, [prefix, inner]: unknown[], result: unknown): void {
    // At the root, `mount()` returns its middleware or the result of `compose()`.
    if (typeof prefix === 'string' && prefix !== '/')
      wrappers.set(result as object, { prefix, inner });
  }

  return {
    onModule(file, exports, replace) {
      if (typeof exports !== 'function') return;
      if (file.endsWith('/koa-compose/index.js')) replace?.(watchCompose(exports as Method));
      if (file.endsWith('/koa-mount/index.js'))
        replace?.(watchCalls(exports, { after: recordMount }));
      if (file.endsWith('/koa/lib/application.js'))
        watchMethod<Middleware>(readPath(exports, 'prototype'), 'callback', {
          after: (app, _, listener) => apps.set(app, [...(apps.get(app) ?? []), listener]),
        });
    },
    listApps: () =>
      Array.from(apps, ([app, listeners]) => ({
        isServedBy: ({ requestListeners }) =>
          listeners.some((listener) => requestListeners.includes(listener)),
        listRoutes: () => listRoutes(app, ''),
      })),
  };
}
