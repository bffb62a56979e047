import { join, posix } from 'node:path';

import { isMapping, readTextFile } from '../../../../util/index.ts';
import { DocumentNode } from './document.ts';
import {
  FORM_TYPE,
  JSON_TYPE,
  METHODS,
  SUCCESS_STATUSES,
  type Api,
  type Authentication,
  type Method,
  type Operation,
  type Parameter,
  type RequestBody,
} from './operation.ts';
import { tryParseJson } from './parse-json.ts';
import { sampleSchema } from './samples/sampler.ts';
import { listExamples } from './samples/schema.ts';
import { isLoginPath } from './unique-fields.ts';

const USUAL_NAME = /^(openapi|swagger)\.(ya?ml|json)$/i;
const POSSIBLE_NAME = /(api|swagger|spec|oas|doc).*\.(ya?ml|json)$/i;
const VERSION_KEY = /^(?:\s*\{?\s*"|'?)(openapi|swagger)["']?\s*:\s*["']?[23]\b/m;
const PLACES: readonly string[] = ['path', 'query', 'header', 'cookie'];
const RANGES: Readonly<Record<string, readonly number[]>> = {
  '2XX': SUCCESS_STATUSES,
  '3XX': [301, 302, 303, 304, 307, 308],
};

/** Lists the OpenAPI descriptions among a project's files, the most likely first. */
export function findOpenApiFiles(folder: string, files: readonly string[]): string[] {
  const hasUsualName = (file: string): boolean => USUAL_NAME.test(posix.basename(file));
  const hasVersion = (file: string): boolean => {
    try {
      return VERSION_KEY.test(readTextFile(join(folder, file)));
    } catch {
      return false;
    }
  };
  return [
    ...files.filter(hasUsualName),
    ...files.filter((file) => !hasUsualName(file) && POSSIBLE_NAME.test(file) && hasVersion(file)),
  ];
}

/**
 * Reads an OpenAPI 3 or Swagger 2 description.
 * @throws ScenarioError with the file and line of a mistake.
 */
export function readOpenApi(file: string): Api {
  return readDescription(DocumentNode.read(file), file);
}

/**
 * Reads a parsed description that a service serves. It follows no reference to a file or URL.
 * @param source Where the description comes from, for error messages and `Api.file`.
 * @throws ProjectError with the position of a mistake.
 */
export function parseOpenApi(document: unknown, source: string): Api {
  return readDescription(DocumentNode.wrap(document, source), source);
}

function readDescription(root: DocumentNode, file: string): Api {
  const version = root.get(root.get('swagger').exists ? 'swagger' : 'openapi');
  if (!/^[23](\.|$)/.test(String(version.value)))
    version.fail(
      'expected the version of OpenAPI 3 or Swagger 2',
      'start the file with `openapi: 3.1.0`, or choose another file with --openapi',
    );
  const paths = root.get('paths');
  const operations = paths.keys().flatMap((path) => {
    const item = paths.get(path);
    if (!path.startsWith('/')) item.fail('a path must start with /', 'add the leading slash');
    return item
      .keys()
      .filter((key): key is Method => METHODS.includes(key as Method))
      .map((method) => readOperation(root, item, method, path));
  });
  return { file, operations, authentication: readAuthentication(root) };
}

function readOperation(
  root: DocumentNode,
  item: DocumentNode,
  method: Method,
  path: string,
): Operation {
  const operation = item.get(method);
  operation.keys();
  const declared = [...item.get('parameters').items(), ...operation.get('parameters').items()];
  const responses = operation.get('responses');
  const codes = responses.keys();
  const success = codes.find((code) => code.startsWith('2')) ?? 'default';
  const statuses = codes.flatMap((code) => readStatuses(responses, code));
  const requirements = listRequirements(root, operation);
  const getResponse = once(() => readResponse(responses.get(success)));
  return {
    method,
    path: readBasePath(root, item, operation) + path,
    parameters: readParameters(declared),
    body: readBody(root, operation, declared, isLoginPath(path)),
    statuses: statuses.some((status) => status < 400)
      ? statuses
      : [...SUCCESS_STATUSES, ...statuses],
    allowsOtherErrors: codes.some((code) => /^(4XX|default)$/i.test(code)),
    get response() {
      return getResponse();
    },
    isSecured: requirements.length > 0 && requirements.every((one) => one.keys().length > 0),
  };
}

function readStatuses(responses: DocumentNode, code: string): readonly number[] {
  if (!/^([1-5](\d\d|XX)|default)$/i.test(code))
    responses.get(code).fail('expected a status', 'write a status such as 200, 4XX or default');
  return Number(code) < 500 ? [Number(code)] : (RANGES[code.toUpperCase()] ?? []);
}

/** Prefers a local server, because a public URL may include the prefix of a gateway. */
function readBasePath(root: DocumentNode, ...scopes: readonly DocumentNode[]): string {
  const owner = [root, ...scopes].findLast((scope) => scope.get('servers').exists) ?? root;
  const urls = owner
    .get('servers')
    .items()
    .map((server) =>
      (server.get('url').text ?? '').replace(/\{([^}]*)\}/g, (_, name: string) => {
        const fallback = server.get('variables').get(name).get('default');
        return fallback.exists ? String(fallback.value) : '';
      }),
    );
  const local = urls.find((url) => /localhost|127\.0\.0\.1/.test(url));
  const url = local ?? urls[0] ?? root.get('basePath').text ?? '';
  const path = url.replace(/^([a-z]*:)?\/\/[^/]*|^[^/]*:\d+/i, '');
  return posix.join('/', path).replace(/\/$/, '');
}

function readParameters(declared: readonly DocumentNode[]): Parameter[] {
  // An operation's parameter replaces the one of its path.
  const parameters = new Map<string, Parameter>();
  for (const parameter of declared) {
    if (!parameter.get('name').exists || !parameter.get('in').exists)
      parameter.fail('a parameter needs `name` and `in`', 'write { name: id, in: path }');
    const [name, place] = [String(parameter.get('name').value), String(parameter.get('in').value)];
    const isRequired = place === 'path' || parameter.get('required').value === true;
    if (!PLACES.includes(place) || !isRequired) continue;
    // Swagger 2 writes the schema into the parameter itself.
    const schema = parameter.get('schema').exists ? parameter.get('schema') : parameter;
    const getValue = once(() =>
      sampleSchema(schema, name, {
        fields: 'required',
        keepsExamples: true,
        examples: listExamples(parameter),
      }),
    );
    parameters.set(`${place} ${name}`, {
      name,
      place: place as Parameter['place'],
      get value() {
        return getValue();
      },
    });
  }
  return [...parameters.values()];
}

function readBody(
  root: DocumentNode,
  operation: DocumentNode,
  declared: readonly DocumentNode[],
  isLogin: boolean,
): Operation['body'] {
  const content = operation.get('requestBody').get('content');
  const types = content.keys();
  if (types.length > 0) {
    const type = types.find(isJson) ?? types.find((one) => one.startsWith(FORM_TYPE));
    if (type === undefined) return 'unknown';
    return sampleBody(content.get(type), type.includes('*') ? JSON_TYPE : type, isLogin);
  }
  const body = declared.find((parameter) => parameter.get('in').text === 'body');
  if (body !== undefined) return sampleBody(body, JSON_TYPE, isLogin);
  const fields = declared.filter((parameter) => parameter.get('in').text === 'formData');
  if (fields.length === 0) return null;
  const consumes = (operation.get('consumes').exists ? operation : root).get('consumes').items();
  const isMultipart = consumes.length > 0 && consumes.every(({ text }) => text !== FORM_TYPE);
  if (isMultipart || fields.some((field) => field.get('type').text === 'file')) return 'unknown';
  const properties = Object.fromEntries(
    fields.map((field) => [String(field.get('name').value), field.value]),
  );
  const media = DocumentNode.wrap(
    { schema: { properties, required: Object.keys(properties) } },
    'form',
  );
  return sampleBody(media, FORM_TYPE, isLogin);
}

const isJson = (type: string): boolean => /\bjson\b|^\*\/\*$/.test(type);

function sampleBody(media: DocumentNode, type: string, isLogin: boolean): RequestBody {
  const schema = media.get('schema');
  const examples = [media, ...schema.referrers, schema].flatMap(listExamples).map(parseExample);
  const sample = (): unknown =>
    schema.exists || examples.length > 0
      ? (sampleSchema(schema, 'text', { fields: 'required', examples, keepsExamples: isLogin }) ??
        {})
      : {};
  const getValue = once(sample);
  return {
    get value() {
      return getValue();
    },

    type,
    get isExample() {
      const properties = schema.get('properties');
      const keys = isMapping(properties.value) ? properties.keys() : [];
      const hasExample = (key: string): boolean => listExamples(properties.get(key)).length > 0;
      return examples.length > 0 || (keys.length > 0 && keys.every(hasExample));
    },
  };
}

/** Samples are made on first use, because a description may have thousands of operations. */
function once(make: () => unknown): () => unknown {
  let made: readonly [unknown] | undefined;
  return () => (made ??= [make()])[0];
}

/** Examples of JSON bodies are often written as strings. */
function parseExample(example: unknown): unknown {
  const isText = typeof example === 'string' && /^\s*[[{]/.test(example);
  return (isText ? tryParseJson(example) : undefined) ?? example;
}

function readResponse(response: DocumentNode): unknown {
  const content = response.get('content');
  const type = content.keys().find(isJson);
  const media = type === undefined ? response : content.get(type);
  const example =
    type === undefined ? media.get('examples').get(JSON_TYPE).value : listExamples(media)[0];
  if (example !== undefined || !media.get('schema').exists) return parseExample(example);
  return sampleSchema(media.get('schema'), 'text', { fields: 'response' });
}

function listRequirements(root: DocumentNode, operation: DocumentNode): DocumentNode[] {
  return (operation.get('security').exists ? operation : root).get('security').items();
}

/** Returns the scheme that most operations require. */
function readAuthentication(root: DocumentNode): Authentication | null {
  const definitions = root.get('securityDefinitions');
  const schemes = definitions.exists ? definitions : root.get('components').get('securitySchemes');
  const paths = root.get('paths');
  const used = paths.keys().flatMap((path) =>
    METHODS.map((method) => paths.get(path).get(method))
      .filter((operation) => operation.exists)
      .flatMap((operation) => listRequirements(root, operation).flatMap((one) => one.keys())),
  );
  const countUses = (name: string): number => used.filter((one) => one === name).length;
  const [name] = schemes.keys().sort((one, other) => countUses(other) - countUses(one));
  if (name === undefined) return null;
  const scheme = schemes.get(name);
  const [type, place, key] = ['type', 'in', 'name'].map((field) => scheme.get(field).text ?? '');
  if (type === 'basic' || scheme.get('scheme').text?.toLowerCase() === 'basic')
    return { kind: 'basic' };
  if (type !== 'apiKey' || key!.toLowerCase() === 'authorization') return { kind: 'token' };
  if (place === 'cookie') return { kind: 'cookie' };
  return { kind: 'key', place: place === 'query' ? 'query' : 'header', name: key! };
}
