// Overview: Observes Joi, and converts the result of its `describe()`. Joi 16 renamed most keys of
// the description, so both names are read.

import type { JsonSchema } from '../../observations.ts';
import type { Issue, PackageWatcher } from '../field-recorder.ts';
import { buildObject, convertLimit, keepLiteral } from '../json-schema.ts';
import { observeCalls, readPath } from '../../patch.ts';

interface Rule {
  readonly name: string;
  readonly args?: Readonly<Record<string, unknown>>;
  readonly arg?: unknown;
}

interface Description {
  readonly type: string;
  readonly flags?: Readonly<Record<string, unknown>>;
  readonly preferences?: Preferences;
  readonly rules?: readonly Rule[];
  readonly keys?: Readonly<Record<string, Description>>;
  readonly children?: Readonly<Record<string, Description>>;
  readonly items?: readonly Description[];
  readonly matches?: readonly { readonly schema?: Description; readonly then?: Description }[];
  readonly alternatives?: readonly Description[];
  readonly allow?: readonly unknown[];
  readonly valids?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly dependencies?: readonly { readonly rel?: string; readonly peers: readonly string[] }[];
}

interface Preferences {
  readonly presence?: unknown;
}

interface Schema {
  describe(): Description;
}

interface Failure {
  readonly details?: Issue[];
  readonly error?: Failure | null;
}

const RULES: Readonly<Record<string, JsonSchema>> = {
  integer: { type: 'integer' },
  positive: { exclusiveMinimum: 0 },
  negative: { exclusiveMaximum: 0 },
  email: { format: 'email' },
  guid: { format: 'uuid' },
  uri: { format: 'uri' },
  isoDate: { format: 'date-time' },
  ip: { format: 'ipv4' },
  alphanum: { pattern: '^[a-zA-Z0-9]+$' },
  token: { pattern: '^\\w+$' },
  hex: { pattern: '^[a-f0-9]+$' },
};

export const watchJoi: PackageWatcher = (recorder) => {
  /** Joi validates preferences with schemas of its own. */
  const ownSchemas = new Set<unknown>();
  const onValidate = (schema: Schema, value: unknown, preferences?: Preferences | null) => {
    if (ownSchemas.has(schema)) return () => undefined;
    const describe = (): JsonSchema => convert(schema.describe(), preferences?.presence);
    const { addIssues } = recorder.addValidation(value, describe);
    return (outcome: Failure) => {
      // `validateAsync` resolves with the validated value, which has no such properties.
      if (recorder.tracker.findSource(outcome) !== undefined) return;
      const error = outcome instanceof Error ? (outcome as Failure) : outcome.error;
      addIssues(error?.details ?? []);
    };
  };
  return (file, exports) => {
    if (file.endsWith('/joi/lib/schemas.js'))
      for (const schema of Object.values(exports as object)) ownSchemas.add(schema);
    else if (file.endsWith('/joi/lib/validator.js'))
      for (const name of ['entry', 'entryAsync'])
        observeCalls(exports, name, (_module, value, schema, preferences) =>
          onValidate(schema, value, preferences),
        );
    else if (file.endsWith('/joi/lib/types/any/index.js'))
      observeCalls(readPath(exports, 'prototype'), '_validateWithOptions', onValidate);
  };
};

function convert(description: Description, defaultPresence: unknown): JsonSchema {
  const { flags = {}, rules = [] } = description;
  const base = convertType(description, description.preferences?.presence ?? defaultPresence);
  const values = (description.allow ?? description.valids ?? []).filter(
    (value) => keepLiteral(value) !== undefined,
  );
  const isEnum = Boolean(flags['only'] ?? flags['allowOnly']) && values.length > 0;
  return Object.assign(
    { ...base, default: keepLiteral(flags['default']), examples: description.examples },
    isEnum ? { enum: values } : {},
    ...rules.map((rule) => convertRule(description.type, rule)),
  ) as JsonSchema;
}

function convertType(description: Description, presence: unknown): JsonSchema {
  const { type, items, matches, dependencies = [] } = description;
  const child = (inner: Description): JsonSchema => convert(inner, presence);
  switch (type) {
    case 'string':
    case 'number':
    case 'boolean':
      return { type };
    case 'date':
      return { type: 'string', format: 'date-time' };
    case 'array':
      return { type, items: items?.[0] && child(items[0]) };
    case 'alternatives': {
      const options = description.alternatives ?? matches?.flatMap((m) => m.schema ?? m.then ?? []);
      return options?.length ? { anyOf: options.map(child) } : {};
    }
    case 'object': {
      // The first peer satisfies a rule such as `xor('email', 'phone')`.
      const peers = dependencies.flatMap(({ rel, peers }) =>
        /or$/.test(rel ?? '') ? peers[0] : [],
      );
      const fields = Object.entries(description.keys ?? description.children ?? {});
      return buildObject(
        fields
          .filter(([, field]) => field.flags?.['presence'] !== 'forbidden')
          .map(([name, field]) => ({
            path: [name],
            schema: child(field),
            isRequired:
              (field.flags?.['presence'] ?? presence) === 'required' || peers.includes(name),
          })),
      );
    }
    default:
      return {};
  }
}

function convertRule(type: string, { name, args, arg }: Rule): JsonSchema {
  const limit = args?.['limit'] ?? arg;
  switch (name) {
    case 'min':
    case 'max':
      if (type === 'object') return { [`${name}Properties`]: keepLiteral(limit) };
      return convertLimit(type, name, limit);
    case 'length':
      return { ...convertLimit(type, 'min', limit), ...convertLimit(type, 'max', limit) };
    case 'greater':
      return type === 'number' ? { exclusiveMinimum: keepLiteral(limit) } : {};
    case 'less':
      return type === 'number' ? { exclusiveMaximum: keepLiteral(limit) } : {};
    case 'sign':
      return RULES[String(args?.['sign'])] ?? {};
    case 'pattern':
    case 'regex': {
      if (readPath(args, 'options.invert') ?? readPath(arg, 'invert')) return {};
      const literal = String(args?.['regex'] ?? readPath(arg, 'pattern') ?? arg);
      return { pattern: literal.slice(1, literal.lastIndexOf('/')) };
    }
    default:
      return RULES[name] ?? {};
  }
}
