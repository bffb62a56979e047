import { serveSteps } from '../../steps/serve-steps.ts';
import { OwnServer } from './own-server.ts';
import { Steps } from './steps.ts';

/** `programs` is the directory that contains `initdb` and `postgres`. */
export interface PostgresStart {
  readonly call: 'start';
  readonly programs: string;
  readonly schema: string;
}

let server: OwnServer | null = null;

serveSteps(
  ({ programs, schema }: PostgresStart) => {
    server = new OwnServer(programs);
    return server.prepare(schema);
  },
  async (seed) => new Steps(await server!.restart(), seed),
);
