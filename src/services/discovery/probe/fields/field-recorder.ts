// Overview: Collects what the services' validators and ORMs do with the current request.

import type { IncomingMessage } from 'node:http';

import { isRecord } from '../../../../util/index.ts';
import type { FieldRead, JsonSchema, Observations, SchemaUse } from '../observations.ts';
import { findOrigins, type Origin } from './find-origins.ts';
import { omitProperties } from './json-schema.ts';
import { attempt } from '../patch.ts';
import { RequestTracker } from './request-tracker.ts';

/** Patches a package when one of its files has been evaluated. `file` has forward slashes. */
export type ModuleListener = (file: string, exports: unknown) => void;

/** Creates the listener of one package for one process. */
export type PackageWatcher = (
  recorder: FieldRecorder,
  globals: typeof globalThis,
) => ModuleListener;

/** A failed rule. `path` is relative to the validated value. */
export interface Issue {
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

export class FieldRecorder {
  readonly tracker: RequestTracker = new RequestTracker();
  /** The requests that servers have received since the last `take`. */
  readonly requests: Set<IncomingMessage> = new Set();
  readonly #schemas = new Map<string, SchemaUse>();
  readonly #models = new Map<string, JsonSchema>();
  readonly #errors = new Set<string>();
  readonly #deferred: (() => void)[] = [];
  #isDescribing = false;

  /**
   * Records the schema of `value` if it comes from the request. Returns a function that records the
   * validator's issues, and whether the value was recognized.
   */
  addValidation(
    value: unknown,
    describe: () => JsonSchema,
  ): { isFromRequest: boolean; addIssues: (issues: readonly Issue[]) => void } {
    // Joi validates its own descriptions.
    const origins = this.#isDescribing ? [] : findOrigins(this.tracker, value);
    if (origins.length > 0) {
      this.#isDescribing = true;
      const schema = attempt(describe);
      this.#isDescribing = false;
      if (schema !== undefined) for (const origin of origins) this.#addPart(origin, schema);
    }
    const addIssues = (issues: readonly Issue[]): void => {
      const { wrapperKey, path: parents = [] } = origins[0] ?? {};
      for (const { path, message } of issues)
        this.addIssue({ path: [...parents, ...path.slice(wrapperKey ? 1 : 0)], message });
    };
    return { isFromRequest: origins.length > 0, addIssues };
  }

  addSchema({ place, path }: FieldRead, schema: JsonSchema): void {
    const text = JSON.stringify({ place, path, schema });
    this.#schemas.set(text, JSON.parse(text) as SchemaUse);
  }

  addIssue({ path, message }: Issue): void {
    this.#errors.add(path.length === 0 ? message : `${path.map(String).join('.')}: ${message}`);
  }

  /** Records that `data` was passed to a model. The ORM's reads of `internalKeys` are omitted. */
  addModel(
    title: string,
    schema: JsonSchema,
    data?: unknown,
    internalKeys: readonly string[] = [],
  ): void {
    this.#models.set(title, JSON.parse(JSON.stringify({ title, ...schema })) as JsonSchema);
    const source = this.tracker.findSource(data);
    if (source === undefined) return;
    this.tracker.addRead(source.place, source.path);
    for (const key of internalKeys) source.ignoredKeys.add(key);
  }

  /** Calls `add` when the request has ended. */
  addLater(add: () => void): void {
    this.#deferred.push(add);
  }

  take(): Observations {
    for (const add of this.#deferred.splice(0)) attempt(add);
    const observations = {
      reads: this.tracker.takeReads(),
      schemas: [...this.#schemas.values()],
      models: [...this.#models.values()],
      errors: [...this.#errors],
    };
    for (const each of [this.requests, this.#schemas, this.#models, this.#errors]) each.clear();
    return observations;
  }

  #addPart(origin: Origin, schema: JsonSchema): void {
    const { wrapperKey, addedKeys = [] } = origin;
    const { properties } = schema;
    if (wrapperKey === undefined) this.addSchema(origin, omitProperties(schema, addedKeys));
    else if (isRecord(properties) && isRecord(properties[wrapperKey]))
      this.addSchema(origin, properties[wrapperKey]);
  }
}
