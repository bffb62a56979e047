import { serveSteps } from '../../steps/serve-steps.ts';
import { EmbeddedServer } from './embedded-server.ts';
import { PostgresStepper } from './steps.ts';

/** `programs` is the directory that contains `initdb` and `postgres`. */
export interface PostgresStart {
  readonly call: 'start';
  readonly programs: string;
  readonly schema: string;
  readonly dateMs: number;
}

let server: EmbeddedServer | null = null;

serveSteps(
  ({ programs, schema, dateMs }: PostgresStart) => {
    server = new EmbeddedServer(programs);
    return server.prepare(schema, dateMs);
  },
  async (seed, slot) => new PostgresStepper(await server!.restart(slot), seed),
  (slot) => server!.save(slot),
  (isClean) => server!.simulateRestart(isClean),
);
