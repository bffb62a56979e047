// Servers refuse introspection queries in production. Their schema can still describe itself.

import { attempt, readPath, watchMethod, type Method } from './patch.ts';

/** The schema that one process has used last. */
export class ProcessSchema {
  #schema: unknown;
  #introspect: Method | undefined;

  onModule(file: string, exports: unknown): void {
    if (!file.includes('/node_modules/graphql/')) return;
    this.#introspect ??= readPath(exports, 'introspectionFromSchema') as Method | undefined;
    watchMethod(readPath(exports, 'GraphQLSchema.prototype'), 'getQueryType', {
      before: (schema) => {
        this.#schema = schema;
      },
    });
  }

  /** Returns the `data` of the response to an introspection query, or undefined. */
  describe(): unknown {
    return attempt(() => this.#introspect?.(this.#schema));
  }
}
