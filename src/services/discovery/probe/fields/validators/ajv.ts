// Overview: Observes Ajv and TypeBox, whose schemas are already JSON Schemas.

import type { JsonSchema } from '../../observations.ts';
import type { FieldRecorder, PackageWatcher } from '../field-recorder.ts';
import { inlineReferences } from '../../inline-references.ts';
import { attempt, mapResults, observeCalls, readPath } from '../../patch.ts';

interface AjvError {
  readonly instancePath?: string;
  /** The name before version 8. */
  readonly dataPath?: string;
  readonly message: string;
  readonly params: { readonly missingProperty?: string };
}

interface Validate {
  (...args: unknown[]): unknown;
  readonly schema: JsonSchema;
  readonly errors?: readonly AjvError[] | null;
}

interface Ajv {
  getSchema(reference: string): Validate | undefined;
}

interface TypeCheck {
  readonly schema: JsonSchema;
  Errors(value: unknown): Iterable<{ readonly path: string; readonly message: string }>;
}

export const watchAjv: PackageWatcher = (recorder) => {
  // Ajv returns the same function for the same schema.
  const proxies = new WeakMap<Validate, Validate>();
  const watch = (validate: Validate, ajv: Ajv): Validate => {
    const proxy = proxies.get(validate) ?? createProxy(recorder, validate, ajv);
    proxies.set(validate, proxy);
    return proxy;
  };
  return (file, exports) => {
    if (/\/ajv\/(dist\/core|lib\/ajv)\.js$/.test(file)) {
      const prototype = readPath(exports, 'default.prototype') ?? readPath(exports, 'prototype');
      for (const method of ['compile', 'getSchema']) mapResults(prototype, method, watch);
    } else if (/\/typebox\/.*\/compiler\.m?js$/.test(file))
      for (const method of ['Check', 'Decode'])
        observeCalls(
          readPath(exports, 'TypeCheck.prototype'),
          method,
          (check: TypeCheck, value) => {
            const validation = recorder.addValidation(value, () => inlineReferences(check.schema));
            if (!validation.isFromRequest) return;
            const errors = [...check.Errors(value)];
            validation.addIssues(
              errors.map(({ path, message }) => ({ path: split(path), message })),
            );
          },
        );
  };
};

function createProxy(recorder: FieldRecorder, validate: Validate, ajv: Ajv): Validate {
  const describe = (): JsonSchema =>
    inlineReferences(validate.schema, (id) => ajv.getSchema(id)?.schema);
  return new Proxy(validate, {
    apply(_target, self, args: unknown[]) {
      const validation = attempt(() => recorder.addValidation(args[0], describe));
      const result = validate.apply(self, args);
      // Serializers also use Ajv, to choose among the alternatives of a response.
      if (validation?.isFromRequest)
        attempt(() => {
          validation.addIssues(
            (validate.errors ?? []).map(({ instancePath, dataPath, params, message }) => ({
              path: split(`${instancePath ?? dataPath ?? ''}/${params.missingProperty ?? ''}`),
              message,
            })),
          );
        });
      return result;
    },
  });
}

function split(path: string): string[] {
  return path.match(/[^/.[\]']+/g) ?? [];
}
