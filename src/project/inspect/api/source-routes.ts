import { join, posix } from 'node:path';

import { readTextFile } from '../../../util/index.ts';
import { JSON_TYPE } from './operation.ts';
import type { Api, Method, Operation } from './operation.ts';
import { guessBody } from './source-bodies.ts';

const SOURCE_FILE = /(?<!\.(?:d|test|spec|sim|config|min))\.[cm]?[jt]s$/;
const MAX_SOURCE_FILES = 2_000;

/** `router.get('/users', handler)` in Express, Fastify, Hono, Koa and similar frameworks. */
const CALL =
  /\b(?:\w*(?:app|router?|routes|server|fastify|instance)|api|r)\s*\.(get|post|put|patch|delete)(?:<[^(]*>)?\(\s*['"`](\/[^'"`$*]*)['"`]\s*,/gi;
/** `router.route('/users').get(handler).post(handler)` in Express. */
const CHAIN = /\.route\(\s*['"`](\/[^'"`$*]*)['"`]\s*\)(?:(?!\.route\()[^;])*/g;
/** `{ method: 'GET', url: '/users' }` in Fastify and hapi. */
const OBJECT =
  /method:\s*['"](GET|POST|PUT|PATCH|DELETE)['"],\s*(?:url|path):\s*['"](\/[^'"*]*)['"]/g;
const DECORATOR = /@(Get|Post|Put|Patch|Delete)\(\s*(?:['"`]([^'"`*]*)['"`])?\s*\)/g;
const CONTROLLER = /@Controller\(([^)]*)\)/;
/** Each captures the `prefix` and the `router` that is mounted there. */
const MOUNTS = [
  /\.(?:use|route)\(\s*['"`](?<prefix>\/[^'"`$]*)['"`]\s*,(?:[^;\n]*?,)??\s*(?<router>require\([^)]*\)|\w+)(?:\.routes\(\)|\([^()]*\))?\s*\)/g,
  /\.use\(\s*(?<prefix>)(?<router>\w+)(?:\.routes\(\))?\s*\)/g,
  /\.register\(\s*(?<router>(?:require|import)\([^)]*\)|\w+)\s*,\s*\{[^}]*prefix:\s*['"`](?<prefix>[^'"`$]*)/g,
  /path:\s*['"`](?<prefix>\/[^'"`$]*)['"`],\s*router?:\s*(?<router>\w+)/g,
];

type Sources = ReadonlyMap<string, string>;

interface Route {
  readonly method: string;
  readonly path: string;
  readonly index: number;
}

/** Guesses the operations of an API from the route declarations in its source files. */
export function guessApi(folder: string, files: readonly string[]): Api {
  const sources: Sources = new Map(
    files
      .filter((file) => SOURCE_FILE.test(file))
      .slice(0, MAX_SOURCE_FILES)
      .map((file) => [file, readCode(join(folder, file))]),
  );
  const all = [...sources.values()].join('\n');
  const findPrefix = createPrefixFinder(sources, all);
  const operations = [...sources].flatMap(([file, text]) => {
    const routes = findRoutes(text).sort((one, other) => one.index - other.index);
    return routes.map(({ method, path, index }, position) => {
      const handler = text.slice(index, routes[position + 1]?.index);
      const full = posix.join('/', findPrefix(file), path).replace(/(?<=.)\/$/, '');
      return toOperation(method.toLowerCase() as Method, full, () => guessBody(handler, all));
    });
  });
  const unique = new Map(operations.map((one) => [`${one.method} ${one.path}`, one]));
  return { file: null, operations: [...unique.values()], authentication: null };
}

/** Returns a file without its comment lines, or nothing if it is not text. */
export function readCode(file: string): string {
  try {
    return readTextFile(file).replace(/^[ \t]*(\/\/|\/?\*).*$/gm, '');
  } catch {
    return '';
  }
}

function findRoutes(text: string): Route[] {
  const direct = [CALL, OBJECT, ...(CONTROLLER.test(text) ? [DECORATOR] : [])]
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .map(({ 1: method, 2: path = '', index }) => ({ method: method!, path, index }));
  const chained = [...text.matchAll(CHAIN)].flatMap(({ 0: whole, 1: path, index }) =>
    [...whole.matchAll(/\.(get|post|put|patch|delete)\(/g)].map((call) => ({
      method: call[1]!,
      path: path!,
      index: index + call.index,
    })),
  );
  return [...direct, ...chained];
}

/** Returns a function that finds the path under which the routes of a file are served. */
function createPrefixFinder(sources: Sources, all: string): (file: string) => string {
  const mounts = new Map<string, { readonly parent: string; readonly prefix: string }>();
  for (const [parent, text] of sources)
    for (const { groups } of MOUNTS.flatMap((pattern) => [...text.matchAll(pattern)])) {
      const file = resolveImport(sources, parent, groups!['router']!);
      if (file !== undefined && !mounts.has(file))
        mounts.set(file, { parent, prefix: groups!['prefix']! });
    }
  const findMount = (file: string, seen: readonly string[]): string => {
    const mount = mounts.get(file);
    if (mount === undefined || seen.includes(file)) return '';
    return `${findMount(mount.parent, [...seen, file])}/${mount.prefix}`;
  };
  const usesAutoload = /fastify[/-]autoload/.test(all);
  return (file) => {
    const text = sources.get(file)!;
    const controller = CONTROLLER.exec(text)?.[1];
    if (controller !== undefined) return findControllerPrefix(controller, all);
    const own = /(?:Router\(\s*\{\s*prefix:|\.basePath\(|\.prefix\()\s*['"`]([^'"`$]*)/.exec(text);
    const folder = usesAutoload ? /(?:^|\/)routes\/(.*)\//.exec(file)?.[1] : undefined;
    return `${folder?.replace(/(^|\/)_/g, '$1:') ?? findMount(file, [])}/${own?.[1] ?? ''}`;
  };
}

/** The global prefix, URI version and controller path of NestJS. */
function findControllerPrefix(options: string, all: string): string {
  const global = /setGlobalPrefix\(\s*(?:['"`]([^'"`$]*))?/.exec(all);
  const version = /version:\s*['"](\w+)/.exec(options) ?? /defaultVersion:\s*['"](\w+)/.exec(all);
  return [
    // A prefix that comes from the configuration is usually `api`.
    global === null ? '' : (global[1] ?? 'api'),
    version !== null && all.includes('enableVersioning(') ? `v${version[1]!}` : '',
    /(?:^\s*|path:\s*)['"`]([^'"`]*)/.exec(options)?.[1] ?? '',
  ].join('/');
}

/** Returns the source file that an imported name or a `require()` call refers to. */
function resolveImport(sources: Sources, from: string, router: string): string | undefined {
  const pattern = /^\w+$/.test(router)
    ? new RegExp(
        `(?:import|const|let|var)\\s[^;='"]*\\b${router}\\b[^;='"]*(?:from|=\\s*require\\()\\s*['"]([^'"]+)`,
      )
    : null;
  const specifier = (
    pattern === null ? /['"]([^'"]+)/.exec(router) : pattern.exec(sources.get(from)!)
  )?.[1];
  if (specifier === undefined) return undefined;
  const strip = (path: string): string =>
    path.replace(/\.[cm]?[jt]s$/, '').replace(/\/(index)?$/, '');
  const isRelative = specifier.startsWith('.');
  // An alias such as `@/routes/users` is matched by the part after its first segment.
  const target = strip(
    isRelative ? posix.join(posix.dirname(from), specifier) : specifier.replace(/^[^/]*/, ''),
  );
  return [...sources.keys()].find((file) =>
    isRelative ? strip(file) === target : target !== '' && `/${strip(file)}`.endsWith(target),
  );
}

function toOperation(method: Method, route: string, findBody: () => unknown): Operation {
  const path = route.replace(/:(\w+)(\([^)]*\))?\??/g, '{$1}');
  const names = [...path.matchAll(/\{(\w+)\}/g)].map(([, name]) => name!);
  const hasBody = method !== 'get' && method !== 'delete';
  const value = hasBody ? findBody() : null;
  const body = value === null ? 'unknown' : { value, type: JSON_TYPE, isExample: false };
  return {
    method,
    path,
    parameters: names.map((name) => ({ name, place: 'path', value: 1 })),
    body: hasBody ? body : null,
    statuses: [],
    allowsOtherErrors: true,
    response: undefined,
    isSecured: false,
  };
}
