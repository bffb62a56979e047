import { isRecord } from '../../../../util/index.ts';
import { attempt, watchCalls } from '../patch.ts';
import type { JsonSchema, LiveRoute, Place } from '../observations.ts';
import type { App, Framework, FrameworkHost } from './framework.ts';
import { findById, inlineReferences } from '../inline-references.ts';
import { toRoutes } from './route-paths.ts';

interface RouteOptions {
  readonly method: string | readonly string[];
  readonly url: string;
  readonly schema?: Readonly<Record<string, unknown>>;
}

interface Fastify {
  readonly server: unknown;
  /** Since Fastify 3. */
  readonly version?: string;
  addHook(name: string, hook: (this: Fastify, ...args: never[]) => void): void;
  /** Returns the shared schemas that are visible in this plugin. */
  getSchemas(): Record<string, unknown>;
}

const PLACES: Readonly<Record<string, Place>> = {
  body: 'body',
  querystring: 'query',
  params: 'path',
  headers: 'header',
};

/** Watches Fastify through its diagnostics channel, and older versions through their factory. */
export function watchFastify({ loadBuiltIn, reportError }: FrameworkHost): Framework {
  const apps = new Map<Fastify, App>();

  function addApp(fastify: Fastify): void {
    if (apps.has(fastify)) return;
    const readers: (() => LiveRoute[])[] = [];
    fastify.addHook('onRoute', function (options: RouteOptions) {
      // Fastify reuses the options for the URL with a trailing slash. The schema is read later,
      // because other hooks may change it, and Fastify normalizes it at start-up.
      const [methods, path] = [[options.method].flat(), options.url.replaceAll('::', '\\:')];
      readers.push(() => toRoutes(methods, path, readSchemas(options, this)));
    });
    apps.set(fastify, {
      isServedBy: ({ server }) => server === fastify.server,
      listRoutes: () => readers.flatMap((read) => read()),
    });
    // An unknown hook would stop Fastify 1 from starting.
    if (fastify.version === undefined) return;
    fastify.addHook('onError', (_request, _reply, error, done: () => void) => {
      reportError(error);
      done();
    });
  }

  const channels = loadBuiltIn('diagnostics_channel') as typeof import('diagnostics_channel');
  channels.subscribe('fastify.initialization', (message) => {
    attempt(() => {
      addApp((message as { fastify: Fastify }).fastify);
    });
  });
  return {
    onModule(file, exports, replace) {
      if (!file.endsWith('/node_modules/fastify/fastify.js')) return;
      const after = (_self: unknown, _args: unknown[], fastify: unknown): void => {
        addApp(fastify as Fastify);
      };
      replace?.(watchCalls(exports, { after }));
    },
    listApps: () => [...apps.values()],
  };
}

function readSchemas({ schema }: RouteOptions, plugin: Fastify): LiveRoute['schemas'] {
  const schemas: Partial<Record<Place, JsonSchema>> = {};
  for (const [key, place] of Object.entries(PLACES)) {
    const converted = attempt(() => toJsonSchema(selectJson(schema?.[key]), plugin));
    if (converted !== undefined) schemas[place] = converted;
  }
  return schemas;
}

/** A body may have one schema for each content type. */
function selectJson(schema: unknown): unknown {
  if (!isRecord(schema) || !isRecord(schema['content'])) return schema;
  return (schema['content']['application/json'] as { schema?: unknown } | undefined)?.schema;
}

function toJsonSchema(schema: unknown, plugin: Fastify): JsonSchema | undefined {
  // A custom validator compiler accepts other objects, such as the schemas of Zod.
  if (!isRecord(schema) || Object.getPrototypeOf(schema) !== Object.prototype) return undefined;
  if (Object.values(schema).some((value) => typeof value === 'function')) return undefined;
  return inlineReferences(schema, (id) => findById(Object.values(plugin.getSchemas()), id));
}
