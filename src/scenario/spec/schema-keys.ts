import { scenarioSchema } from './schema.ts';
import type { Path } from './yaml-source.ts';

interface SchemaNode {
  readonly _zod: {
    readonly def: {
      readonly type: string;
      readonly shape?: Readonly<Record<string, SchemaNode>>;
      readonly innerType?: SchemaNode;
      readonly element?: SchemaNode;
      readonly valueType?: SchemaNode;
      /** The key schema of a record, which may be an enum. */
      readonly keyType?: { readonly _zod: { readonly def: object } };
      readonly options?: readonly SchemaNode[];
    };
  };
}

/** Lists the keys that a schema accepts at a path, for suggestions in errors. */
export function listKeysAt(path: Path, schema: SchemaNode = scenarioSchema): readonly string[] {
  let nodes: SchemaNode[] = [schema];
  for (const part of path)
    nodes = nodes.flatMap(unwrap).flatMap((node) => {
      const { def } = node._zod;
      const next = typeof part === 'string' ? (def.shape?.[part] ?? def.valueType) : def.element;
      return next === undefined ? [] : [next];
    });
  return [
    ...new Set(
      nodes
        .flatMap(unwrap)
        .flatMap(({ _zod: { def } }) => Object.keys(def.shape ?? getEnumKeys(def.keyType))),
    ),
  ];
}

function unwrap(node: SchemaNode): SchemaNode[] {
  const { def } = node._zod;
  if (def.innerType !== undefined) return unwrap(def.innerType);
  if (def.options !== undefined) return def.options.flatMap(unwrap);
  return [node];
}

function getEnumKeys(keyType: SchemaNode['_zod']['def']['keyType']): object {
  const def = keyType?._zod.def;
  return def !== undefined && 'entries' in def ? (def.entries as object) : {};
}
