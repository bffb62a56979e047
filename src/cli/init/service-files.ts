import { basename, extname, relative, sep } from 'node:path';

import { plainName } from '../../scenario/spec/plain-name.ts';

/** Routes as Express, Fastify, Hono, Koa's router and their like declare them. */
const ROUTE = /\.(get|post|put|patch|delete)\(\s*['"`](\/[^'"`]*)['"`]/g;
const MAX_ROUTES = 6;

/** A file's name, which says nothing of what the service is. */
const NAMELESS = ['index', 'main', 'app'];

export interface ServiceStart {
  /** The file that `node` is given. */
  readonly entry: string;
  readonly source: string;
  /** The folder of the scenario. */
  readonly folder: string;
  /** Where `splitbrain` is installed. */
  readonly packageFolder: string;
  /** The project's `.js` files are ES modules. */
  readonly modules: boolean;
}

/** A first scenario for a service, and its client: texts by the files' names. */
export function serviceFiles(start: ServiceStart): ReadonlyMap<string, string> {
  const { entry, folder, packageFolder, modules } = start;
  const file = basename(entry, extname(entry));
  const name = plainName(NAMELESS.includes(file) ? 'api' : file) || 'api';
  const client = `${name}.client${modules ? '.js' : '.mjs'}`;
  const schema = pathFrom(folder, `${packageFolder}/scenarios/scenario.schema.json`);
  return new Map([
    [`${name}.yaml`, scenarioText(name, pathFrom(folder, entry), client, schema)],
    [client, clientText(name, routesIn(start.source))],
  ]);
}

function pathFrom(folder: string, file: string): string {
  const path = relative(folder, file).split(sep).join('/');
  return path.startsWith('.') ? path : `./${path}`;
}

function scenarioText(name: string, entry: string, client: string, schema: string): string {
  return `# yaml-language-server: $schema=${schema}
name: ${name}
services:
  # What it reads from its environment: { entry: ..., env: { REDIS_URL: redis://cache } }, and beside it \`cache: redis\`.
  ${name}: { entry: ${entry} }
clients: { entry: ./${client}, count: 2 }
# Without faults towards the end: clients can then look at what is left.
faults: { profile: default, until: 3s }
duration: 8s
`;
}

type Route = readonly [method: string, path: string];

/** What stands for a part of the path gets a value. */
function routesIn(source: string): Route[] {
  const found = [...source.matchAll(ROUTE)].map(([, method, path]): Route => [
    method!,
    path!.replaceAll(/:\w+[?*]?|\*/g, '1'),
  ]);
  const all = new Map(found.map((route) => [route.join(' '), route]));
  return all.size === 0 ? [['get', '/']] : [...all.values()].slice(0, MAX_ROUTES);
}

function clientText(name: string, routes: readonly Route[]): string {
  const calls = routes.map(([method, path]) => {
    const body = ['get', 'delete'].includes(method) ? '' : ', { id: `${id}-${round}` }';
    return `    await ask(() => http.${method}('${name}', '${path}'${body}));`;
  });
  return `// What a client of the service does, in simulated time. Let it ask what yours ask, and record what it is told:
// answers are judged then, too. node_modules/splitbrain/docs/guides/getting-started.md shows how.
export async function client({ id, http, wait }) {
  for (let round = 1; round <= 5; round += 1) {
    await wait('200ms');
${calls.join('\n')}
  }
}

/** Returns the response, or null if the request failed. Under faults, some requests do. */
async function ask(request) {
  try {
    const response = await request();
    return response.status < 400 ? response : null;
  } catch {
    return null;
  }
}
`;
}
