export interface MongodbOptions {
  /** The name of its replica set, as `?replicaSet=` has it. Default: rs0. */
  readonly replicaSet?: string;
  /** Default: 27017. */
  readonly port?: number;
}

export type MongodbSettings = Required<MongodbOptions>;
