import type { Method } from '../../project/index.ts';

export type JsonSchema = Readonly<Record<string, unknown>>;

/** The part of a request that holds a field. */
export type Place = 'body' | 'query' | 'header' | 'path';

/** A route that a running service has registered with its framework. */
export interface LiveRoute {
  readonly method: Method;
  /** The full path, with parameters such as `{id}`. */
  readonly path: string;
  /** The schemas that were registered with the route. */
  readonly schemas?: Readonly<Partial<Record<Place, JsonSchema>>>;
}

/** A field of the request that the service read, whether or not it was present. */
export interface FieldRead {
  readonly place: Place;
  /** `['user', 'email']` for `body.user.email`. Header names are in lower case. */
  readonly path: readonly (string | number)[];
}

/** A schema against which the service validated a part of the request. */
export interface SchemaUse extends FieldRead {
  readonly schema: JsonSchema;
}

/** The reads and checks that a service made for one request. */
export interface Observations {
  /** In the order of the first read. Frameworks' own reads, such as `content-type`, are omitted. */
  readonly reads: readonly FieldRead[];
  readonly schemas: readonly SchemaUse[];
  /** The schemas of the ORM models to which the service passed data, such as Mongoose's. */
  readonly models: readonly JsonSchema[];
  /** The messages of the errors that validators returned, and that reached the framework. */
  readonly errors: readonly string[];
}
