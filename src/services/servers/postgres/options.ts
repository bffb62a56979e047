export interface PostgresOptions {
  /** What the database has when a run begins: SQL, or a file of it (a path that ends with `.sql`, or a URL). */
  readonly schema?: string | URL;
  /**
   * A real server in place of PGlite: transactions then interleave, wait for locks and end in deadlocks. `true`: the one that is installed;
   * or the folder of its programs. It is started for the run, in a folder of its own.
   */
  readonly server?: boolean | string;
  /** Clients must say it. Default: whoever connects is let in, whatever they say. */
  readonly password?: string;
  /** Default: 5432. */
  readonly port?: number;
}

export interface PostgresSettings {
  readonly password: string | null;
  readonly port: number;
}
