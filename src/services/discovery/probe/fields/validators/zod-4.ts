// Overview: Observes Zod 4 and Zod Mini, and converts schemas with Zod's own `toJSONSchema`.

import type { JsonSchema } from '../../observations.ts';
import type { Issue, PackageWatcher } from '../field-recorder.ts';
import { inlineReferences } from '../../inline-references.ts';
import type { Draft } from '../json-schema.ts';
import { attempt, observeCalls } from '../../patch.ts';

interface Schema {
  readonly _zod: { readonly def: { readonly type: string }; deferred?: (() => void)[] };
}

interface Payload {
  readonly value: unknown;
  readonly issues: readonly object[];
}

interface Core {
  readonly $ZodType: { readonly prototype: Record<string, unknown> };
  readonly util: { finalizeIssue(issue: object, context: object, config: unknown): Issue };
  config(): unknown;
  toJSONSchema(schema: Schema, options: object): JsonSchema;
}

/** Zod repeats these formats as long patterns. */
const FORMATS = new Set<unknown>(['email', 'uuid', 'date', 'date-time', 'uri']);

export const watchZod4: PackageWatcher = (recorder) => (file, exports) => {
  if (!/\/zod\/(dist\/\w+\/)?v4\/core\/index\.c?js$/.test(file)) return;
  const core = exports as Core;
  // Nested schemas run with the context of the outermost one.
  const contexts = new WeakSet<object>();
  const watch = (schema: Schema): void => {
    observeCalls(schema._zod, 'run', (_internals, { value }: Payload, context: object) => {
      if (contexts.has(context)) return undefined;
      contexts.add(context);
      const { addIssues } = recorder.addValidation(value, () => convert(core, schema));
      return ({ issues }: Payload) => {
        addIssues(
          issues.map((issue) => core.util.finalizeIssue({ ...issue }, context, core.config())),
        );
      };
    });
  };
  // Schemas share no prototype, but Zod calls `bind(schema)` on each member of this one. Deferred
  // functions run once the schema is complete.
  core.$ZodType.prototype['observed'] = {
    bind(schema: Schema): void {
      attempt(() => {
        const deferred = (schema._zod.deferred ??= []);
        // Early releases defer another assignment of `run` after this call, so the patch goes last.
        deferred.push(() =>
          deferred.push(() => {
            watch(schema);
          }),
        );
      });
    },
  };
};

function convert(core: Core, schema: Schema): JsonSchema {
  const override = ({ zodSchema, jsonSchema }: { zodSchema: Schema; jsonSchema: Draft }): void => {
    if (zodSchema._zod.def.type === 'date')
      Object.assign(jsonSchema, { type: 'string', format: 'date-time' });
    if (FORMATS.has(jsonSchema['format'])) delete jsonSchema['pattern'];
    if (jsonSchema['minimum'] === Number.MIN_SAFE_INTEGER) delete jsonSchema['minimum'];
    if (jsonSchema['maximum'] === Number.MAX_SAFE_INTEGER) delete jsonSchema['maximum'];
  };
  return inlineReferences(
    core.toJSONSchema(schema, { io: 'input', unrepresentable: 'any', override }),
  );
}
