import { affectsSession, isDestructive } from '../learn/names.ts';
import { getAt } from '../learn/template.ts';
import type { ServiceProbe } from '../probe/service-probe.ts';
import { listWrittenPaths } from '../probe/written-paths.ts';
import { createRequest, type Outcome, type Session } from '../sessions/session.ts';
import { listErrors } from './responses.ts';
import { GraphqlSchema, INTROSPECTION_QUERY } from './schema.ts';

/** @standard GraphQL over HTTP */
const USUAL_PATH = '/graphql';

export interface ServedSchema {
  readonly path: string;
  /** The response, if the path refused to describe its schema. */
  readonly schema: GraphqlSchema | string;
}

/** Sends a query to each path at which a node may serve GraphQL, and asks for the schemas. */
export async function findSchemas(
  session: Session,
  probe: ServiceProbe,
  node: string,
): Promise<ServedSchema[]> {
  const files = probe.listFiles(node);
  const registered = probe
    .listRoutes(node)
    .flatMap(({ method, path }) => (method === 'post' ? path : []));
  const written = listWrittenPaths(files);
  // Other services are spared the requests. Servers build on this package, unless they are bundled.
  const hasPackage = files.some((file) => file.includes('/node_modules/graphql/'));
  const likely = [...registered, ...(hasPackage ? [...written, USUAL_PATH] : [])].filter((path) =>
    path.endsWith(USUAL_PATH),
  );
  const others = hasPackage ? ['/', ...written, ...registered] : [];
  const post = (path: string, query: string): Promise<Outcome> =>
    session.send(createRequest('post', path, { query }));
  const found = new Map<string, ServedSchema>();
  const describe = async (path: string): Promise<void> => {
    const response = await post(path, INTROSPECTION_QUERY);
    const schema =
      GraphqlSchema.parse(getAt(response.body, ['data'])) ??
      GraphqlSchema.parse(probe.describeSchema(node));
    // Some servers respond at every path.
    const key = JSON.stringify([
      schema?.listOperations('query'),
      schema?.listOperations('mutation'),
    ]);
    if (!found.has(key)) found.set(key, { path, schema: schema ?? describeRefusal(response) });
  };
  let refused: string | undefined;
  for (const path of new Set([...likely, ...others])) {
    const operation = { method: 'post', route: path } as const;
    // A REST handler would take the query for its input.
    const isRest = found.size > 0 && registered.includes(path) && !likely.includes(path);
    if (isRest || path.includes('{') || isDestructive(operation) || affectsSession(operation))
      continue;
    const { body, status } = await post(path, '{ __typename }');
    if (typeof getAt(body, ['data', '__typename']) === 'string') await describe(path);
    else if (likely.includes(path) && status !== 404) refused ??= path;
  }
  // Every query may need a login.
  if (found.size === 0 && refused !== undefined) await describe(refused);
  return [...found.values()];
}

function describeRefusal({ body, status }: Outcome): string {
  return listErrors(body)[0] ?? (status === null ? 'no response' : `status ${status}`);
}
