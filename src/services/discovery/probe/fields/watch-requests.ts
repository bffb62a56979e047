// Overview: Hands the body, query, parameters and headers of each request to the tracker, at the
// places where Node.js and the frameworks expose them.

import type { IncomingMessage } from 'node:http';

import type { ObservedProcess } from '../../../runtime/index.ts';
import { mapValues } from '../../../../util/index.ts';
import type { Place } from '../observations.ts';
import type { FieldRecorder, ModuleListener } from './field-recorder.ts';
import { PLACES } from './find-origins.ts';
import { mapResults, observeCalls, observeInherited, readPath, wrapMethod } from '../patch.ts';
import { isPlainData, type RequestTracker } from './request-tracker.ts';

export function watchRequests(recorder: FieldRecorder, process: ObservedProcess): ModuleListener {
  const { tracker } = recorder;
  watchNodeRequests(recorder, process);
  allowCloning(tracker, process);
  const trackQuery = (query: unknown): unknown => tracker.track(query, 'query');
  return (file, exports) => {
    if (file.endsWith('/express/lib/request.js')) mapResults(exports, 'query', trackQuery);
    else if (file.endsWith('/fastify/lib/request.js'))
      trackAssignments(tracker, readPath(exports, 'prototype'), ['body', 'query', 'params']);
    else if (file.endsWith('/koa/lib/request.js')) {
      mapResults(exports, 'query', trackQuery);
      trackAssignments(tracker, exports, ['body', 'params']);
    } else if (/\/hono\/dist\/(cjs\/)?request\.js$/.test(file))
      watchHonoRequests(tracker, readPath(exports, 'HonoRequest.prototype'));
    else if (/\/hono\/dist\/(cjs\/)?context\.js$/.test(file))
      mapResults(readPath(exports, 'Context.prototype'), 'req', (request: { raw: Request }) => {
        watchHeaders(tracker, request.raw.headers);
      });
  };
}

function watchNodeRequests(recorder: FieldRecorder, process: ObservedProcess): void {
  const { tracker, requests } = recorder;
  const { globals } = process;
  const prototype = readPath(process.loadBuiltIn('http'), 'IncomingMessage.prototype');
  // The responses to the service's own requests have the same class, but no URL.
  const isRequest = (message: IncomingMessage): boolean => Boolean(message.url);
  let chunks: Buffer[] = [];
  let unparsedBody: string | null = null;
  let query: string | null = null;

  const server = readPath(process.loadBuiltIn('net'), 'Server.prototype');
  observeInherited(server, 'emit', (_server, event: unknown, request: IncomingMessage) => {
    if (event !== 'request') return;
    requests.add(request);
    chunks = [];
    unparsedBody = null;
    query = new URLSearchParams(/\?.*/.exec(request.url!)?.[0]).toString();
    request.headers = tracker.track(request.headers, 'header') as never;
  });
  trackAssignments(tracker, prototype, ['body', 'query', 'params'], isRequest);

  observeInherited(prototype, 'push', (message: IncomingMessage, chunk: Buffer | null) => {
    if (!isRequest(message) || chunk === null) return;
    chunks.push(chunk);
    unparsedBody = Buffer.concat(chunks).toString();
  });
  mapResults(globals.JSON, 'parse', (value: unknown, _json, text: unknown) => {
    const isText = typeof text === 'string' || Buffer.isBuffer(text);
    if (unparsedBody === null || !isText || text.toString() !== unparsedBody) return value;
    // Once the service has its body, a `{}` is more likely its own data.
    unparsedBody = null;
    return tracker.hasReads('body') ? value : tracker.track(value, 'body');
  });
  for (const method of ['get', 'getAll', 'has'])
    observeCalls(
      globals.URLSearchParams.prototype,
      method,
      (self: URLSearchParams, key: string) => {
        if (requests.size > 0 && self.toString() === query) tracker.addRead('query', [key]);
      },
    );
}

/** Tracks the values that middleware assigns to properties such as `request.body`. */
function trackAssignments(
  tracker: RequestTracker,
  prototype: unknown,
  names: readonly string[],
  isRequest: (owner: never) => boolean = () => true,
): void {
  for (const name of names)
    Object.defineProperty(prototype, name, {
      configurable: true,
      set(this: Record<string, unknown>, first: unknown) {
        let current: unknown;
        const set = (value: unknown): void => {
          current = isRequest(this as never) ? tracker.track(value, PLACES[name]!) : value;
        };
        set(first);
        const flags = { configurable: true, enumerable: true };
        Reflect.defineProperty(this, name, { ...flags, get: () => current, set });
      },
    });
}

function watchHonoRequests(tracker: RequestTracker, prototype: unknown): void {
  const places: Record<string, Place> = {
    query: 'query',
    queries: 'query',
    param: 'path',
    header: 'header',
  };
  for (const [method, place] of Object.entries(places))
    mapResults(prototype, method, (value: unknown, _request, key: string | undefined) => {
      if (key === undefined) return tracker.track(value, place);
      tracker.addRead(place, [key]);
      return value;
    });
  for (const method of ['json', 'parseBody'])
    mapResults(prototype, method, (body: Promise<unknown>) =>
      body.then((value) => tracker.track(value, 'body')),
    );
}

function watchHeaders(tracker: RequestTracker, headers: Headers): void {
  observeInherited(headers, 'get', (_headers, name: string) => {
    tracker.addRead('header', [name]);
  });
}

/** The structured clone algorithm rejects proxies, so it gets their targets. */
function allowCloning(tracker: RequestTracker, process: ObservedProcess): void {
  const removeProxies = (value: unknown, copies: Map<unknown, unknown>): unknown => {
    const source = tracker.findSource(value);
    if (source !== undefined) tracker.addRead(source.place, source.path);
    const target = tracker.unwrap(value);
    if (!isPlainData(target)) return target;
    if (copies.has(target)) return copies.get(target);
    const copy = Array.isArray(target) ? [] : {};
    copies.set(target, copy);
    const fields = target as Record<string, unknown>;
    return Object.assign(
      copy,
      mapValues(fields, (field) => removeProxies(field, copies)),
    );
  };
  const cloners: [owner: unknown, name: string][] = [
    [process.globals, 'structuredClone'],
    [process.loadBuiltIn('v8'), 'serialize'],
    [readPath(process.globals, 'MessagePort.prototype'), 'postMessage'],
  ];
  for (const [owner, name] of cloners)
    wrapMethod(
      owner,
      name,
      (clone) =>
        function (value, ...rest) {
          try {
            return clone.call(this, value, ...rest);
          } catch {
            return clone.call(this, removeProxies(value, new Map()), ...rest);
          }
        },
    );
}
