// Presents each GraphQL operation as the REST operation that would do the same, so that the learner
// orders it, links its ids and logs in with it as with any other.

import { sampleJsonSchema, type Method, type Operation } from '../../project/index.ts';
import { mapValues } from '../../../util/index.ts';
import {
  isIdName,
  isLogin,
  affectsSession,
  normalizeName,
  PASSWORD,
  splitWords,
} from '../learn/names.ts';
import { isPlainObject, listFields, type Template } from '../learn/template.ts';
import type { JsonSchema, LiveRoute } from '../probe/observations.ts';
import { formatType, isRequired, type GraphqlSchema, type SchemaField } from './schema.ts';

/** A query or a mutation of a schema. */
export interface GraphqlRoute extends LiveRoute {
  readonly rpc: { readonly name: string };
  readonly template: Template;
}

/** @param path The path at which the clients reach the schema. */
export function listGraphqlRoutes(schema: GraphqlSchema, path: string): GraphqlRoute[] {
  return (['mutation', 'query'] as const).flatMap((kind) =>
    schema.listOperations(kind).map((field) => toRoute(schema, path, kind, field)),
  );
}

function toRoute(
  schema: GraphqlSchema,
  path: string,
  kind: 'query' | 'mutation',
  field: SchemaField,
): GraphqlRoute {
  const { name, type } = field;
  const isQuery = kind === 'query';
  // The other arguments of a query filter its result, and a guess would leave nothing.
  const args = field.args.filter(
    (one) =>
      !isQuery || isRequired(one) || normalizeName(one.name) === 'id' || hasPassword(field.args),
  );
  const inputs = schema.toJsonSchema(args);
  const variables = args.length === 0 ? {} : sampleJsonSchema(includeChanges(inputs), name);
  const enclose = (parts: readonly string[]): string =>
    parts.length === 0 ? '' : `(${parts.join(', ')})`;
  const declarations = args.map(
    (one) =>
      `$${one.name}: ${isRequired(one) ? formatType(one.type) : formatType(one.type).replace(/!$/, '')}`,
  );
  const call = `${name}${enclose(args.map((one) => `${one.name}: $${one.name}`))} ${schema.select(type)}`;
  const query = `${kind} ${enclose(declarations)} { ${call} }`.replaceAll('  ', ' ');
  const { method, route } = toRest({ name, isQuery }, variables, schema.findItemType(type));
  return {
    method: 'post',
    path,
    rpc: { name },
    schemas: args.length === 0 ? {} : { [method === 'get' ? 'query' : 'body']: inputs },
    template: {
      method,
      route,
      path: {},
      header: {},
      ...placeVariables(method, variables),
      rpc: { name, method: 'post', route: path, envelope: { query } },
    },
  };
}

/** @param known The template for the same field of the schema, if the service serves one. */
export function toRecordedTemplate(
  request: Template,
  operation: NonNullable<Operation['rpc']>,
  known: Template | undefined,
): Template {
  const { body } = request;
  const { variables = {}, ...envelope } = isPlainObject(body) ? body : {};
  const { method, route } = known ?? toRest(operation, variables);
  const rpc = { name: operation.name, method: request.method, route: request.route };
  // The learner can change the variables alone only if nothing else in the request is computed.
  const isFixed =
    'query' in envelope &&
    Object.values(envelope).every((one) => one === null || typeof one === 'string') &&
    Object.keys(request.query).length === 0;
  return isFixed
    ? { ...request, method, route, ...placeVariables(method, variables), rpc: { ...rpc, envelope } }
    : { ...request, method, route, rpc: { ...rpc, envelope: null } };
}

function placeVariables(method: Method, variables: unknown): Pick<Template, 'query' | 'body'> {
  const fields = isPlainObject(variables) ? variables : {};
  return method === 'get' ? { query: fields, body: undefined } : { query: {}, body: fields };
}

/** Returns `POST /place-order/order` for `placeOrder`, because the last noun names the item. */
function toRest(
  { name, isQuery }: NonNullable<Operation['rpc']>,
  variables: unknown,
  itemType = '',
): Pick<Template, 'method' | 'route'> {
  const toPath = (...parts: (readonly string[])[]): string =>
    parts.flatMap((words) => (words.length === 0 ? [] : [`/${words.join('-')}`])).join('');
  const words = splitWords(name);
  const fields = listFields({ body: variables });
  // `loginUser` is `/user/login`. Some schemas make the login a query.
  const login = [1, 2, words.length]
    .map((end) => ({
      method: 'post' as const,
      route: toPath(words.slice(end), words.slice(0, end)),
    }))
    .find(isLogin);
  if (login !== undefined && hasPassword(fields)) return login;
  const hasId = fields.some((one) => normalizeName(one.name) === 'id' && one.address.length <= 3);
  const method = isQuery ? 'get' : hasId ? 'put' : 'post';
  const plain = { method, route: toPath(words) } as const;
  return affectsSession(plain) ? plain : { method, route: toPath(words, splitWords(itemType)) };
}

function hasPassword(fields: readonly { readonly name: string }[]): boolean {
  return fields.some(({ name }) => PASSWORD.test(name));
}

/** An update that has only its required ids would change nothing, so its sample gets every field. */
function includeChanges(schema: JsonSchema): JsonSchema {
  const { properties, required } = schema;
  if (!isPlainObject(properties)) return schema;
  return {
    ...schema,
    properties: mapValues(properties, (one) => includeChanges(one as JsonSchema)),
    required: (required as string[]).every(isIdName) ? [] : required,
  };
}
