import {
  Fresh,
  Given,
  mapLeaves,
  Prefixed,
  splitWords,
  toCamelCase,
  toHttp,
  toText,
  Variable,
  type Template,
} from '../../../services/discovery/index.ts';
import {
  Call,
  Code,
  formatAccess,
  joinText,
  LargeInteger,
  Reference,
  UniqueText,
} from '../../../services/project/index.ts';

/** The expressions for the computed values of one request. */
export interface Scope {
  readonly readReference: (reference: Reference) => Code;
  /** Reads a variable of the environment file, so that no secret is copied. */
  readonly readVariable: (name: string) => Code;
  /** Returns the number for the next unique value. */
  readonly getNumber: () => Code | number;
}

/** For a request that the user completes, where the client's variables may not have its values. */
export const EXAMPLE_SCOPE: Scope = {
  getNumber: () => 1,
  readReference: ({ path }) => new Code(toCamelCase(splitWords(String(path.at(-1) ?? ''))) || 'id'),
  readVariable: (name) => new Code(formatAccess('env', [name])),
};

/** Replaces the computed values in a part of a template with expressions. */
export function toExpressions(value: unknown, scope: Scope): unknown {
  return mapLeaves(value, (leaf) => {
    if (leaf instanceof UniqueText)
      return joinText(leaf.prefix, toPart(scope.getNumber()), leaf.suffix);
    if (leaf instanceof Reference) return scope.readReference(leaf);
    if (leaf instanceof LargeInteger) return new Code(`${leaf.digits}n`);
    if (leaf instanceof Given) return new Code(formatAccess('data', leaf.path));
    if (leaf instanceof Variable) return scope.readVariable(leaf.name);
    if (leaf instanceof Prefixed)
      return joinText(leaf.prefix, toPart(toExpressions(leaf.value, scope)));
    if (!(leaf instanceof Fresh)) return leaf;
    return leaf.kind === 'number' ? scope.getNumber() : new Code('crypto.randomUUID()');
  });
}

/**
 * Returns the call that sends a request.
 * @param body An expression that replaces the template's body.
 */
export function createRequest(
  client: string,
  target: string,
  learned: Template,
  scope: Scope,
  body?: Call,
): Call {
  const template = toHttp({ ...learned, body: body ?? learned.body });
  const path = createPath(template, scope);
  const value = toExpressions(template.body, scope);
  const headers = Object.entries(template.header).map(
    ([name, one]) => [name, toPart(toExpressions(one, scope))] as const,
  );
  const options = headers.length === 0 ? [] : [{ headers: Object.fromEntries(headers) }];
  const mayOmitBody = options.length === 0 || ['get', 'delete'].includes(template.method);
  const rest = value === undefined && mayOmitBody ? options : [value, ...options];
  return new Call(`${client}.${template.method}`, template.service ?? target, path, ...rest);
}

function createPath({ route, path, query }: Template, scope: Scope): string | Code {
  const encode = (value: unknown): string | Code => {
    const part = toPart(toExpressions(Array.isArray(value) ? value[0] : value, scope));
    return part instanceof Code ? part : encodeURIComponent(part);
  };
  // The names of the parameters are at the odd positions.
  const parts = route
    .split(/\{([^}]*)\}/)
    .map((part, index) => (index % 2 === 0 ? part : encode(path[part])));
  const search = Object.entries(query).flatMap(([name, value], index) => [
    `${index === 0 ? '?' : '&'}${encodeURIComponent(name)}=`,
    encode(value),
  ]);
  return joinText(...parts, ...search);
}

function toPart(value: unknown): string | Code {
  return value instanceof Code ? value : toText(value);
}
