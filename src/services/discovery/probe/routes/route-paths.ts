import { METHODS, type Method } from '../../../project/index.ts';
import type { JsonSchema, LiveRoute } from '../observations.ts';

/** `:name`, with the separator before it, a pattern in parentheses and `?`. */
const PARAMETER =
  /([/.]?)(?<!\\):(?:"([^"]+)"|([\w$]+))(?:\(((?:\\.|[^()\\]|\((?:\\.|[^()\\])*\))*)\))?(\?)?/g;
const OPTIONAL_GROUP = /\{[^{}]*\}/g;
const WILDCARD_PATTERN = /^(?:\.?\*|\.\+)$/;
/** A route that has all of these was registered with `all()`. */
const ALL_METHODS = ['get', 'post', 'put', 'delete', 'options'];

interface PathParameter {
  readonly name: string;
  readonly pattern: string | undefined;
}

/**
 * Converts a path in the syntax of Express 4 or 5 to routes. A path with optional parts yields one
 * route without them and one with them. Wildcards, regular expressions and `all()` yield none.
 */
export function toRoutes(
  methods: readonly string[],
  path: string,
  schemas?: LiveRoute['schemas'],
): LiveRoute[] {
  const names = methods.map((method) => method.toLowerCase());
  if (ALL_METHODS.every((method) => names.includes(method))) return [];
  const variants = parsePath(path);
  return names
    .filter((method): method is Method => METHODS.includes(method as Method))
    .flatMap((method) =>
      variants.map(({ template, parameters }) => {
        const all = { ...describePatterns(parameters), ...schemas };
        return { method, path: template, ...(Object.keys(all).length > 0 && { schemas: all }) };
      }),
    );
}

/** Appends a path to the prefix of its router. Only a strict router needs a trailing slash. */
export function joinPaths(prefix: string, path: string, isStrict = false): string {
  const joined = prefix + (path === '/' ? '' : path);
  return isStrict ? joined : joined.replace(/\/\??$/, '');
}

function parsePath(path: string): { template: string; parameters: PathParameter[] }[] {
  const found: PathParameter[] = [];
  // A pattern may contain any character, so each parameter becomes `<index>` first.
  const marked = path.replace(PARAMETER, (...match: (string | undefined)[]) => {
    const [, separator = '', quoted, plain = '', pattern, optional] = match;
    const name = toUniqueName(quoted ?? plain, found);
    const isWildcard = WILDCARD_PATTERN.test(pattern ?? '');
    const text = separator + (isWildcard ? '*' : `<${found.push({ name, pattern }) - 1}>`);
    return optional === undefined ? text : `{${text}}`;
  });
  if (/(?<!\\)[*+?()[\]|]/.test(marked)) return [];
  return [...new Set([removeOptionalGroups(marked), marked.replace(/[{}]/g, '')])]
    .map((variant) => ({
      template:
        variant
          .replace(/\\(.)/g, '$1')
          .replace(/<(\d+)>/g, (_, index: string) => `{${found[Number(index)]!.name}}`) || '/',
      parameters: found.filter((_, index) => variant.includes(`<${index}>`)),
    }))
    .filter(({ template }) => template.startsWith('/'));
}

function removeOptionalGroups(path: string): string {
  const shorter = path.replace(OPTIONAL_GROUP, '');
  return shorter === path ? path : removeOptionalGroups(shorter);
}

/** A router and its prefix may both use `:id`. */
function toUniqueName(name: string, taken: readonly PathParameter[]): string {
  let unique = name;
  for (let count = 2; taken.some((other) => other.name === unique); count += 1)
    unique = `${name}${count}`;
  return unique;
}

function describePatterns(parameters: readonly PathParameter[]): { path?: JsonSchema } {
  const properties = parameters.flatMap(({ name, pattern }) =>
    pattern === undefined
      ? []
      : [[name, { type: 'string', pattern: `^(?:${pattern.replace(/^\^|\$$/g, '')})$` }] as const],
  );
  if (properties.length === 0) return {};
  return { path: { type: 'object', properties: Object.fromEntries(properties) } };
}
