import { serveSteps } from '../../steps/serve-steps.ts';
import { OwnServer } from './own-server.ts';
import type { MariadbPrograms } from './start.ts';
import { Steps } from './steps.ts';

export interface MysqlStart {
  readonly call: 'start';
  readonly programs: MariadbPrograms;
  readonly database: string;
  readonly schema: string;
}

let server: OwnServer | null = null;

serveSteps(
  ({ programs, database, schema }: MysqlStart) => {
    server = new OwnServer(programs);
    return server.prepare(database, schema);
  },
  async (seed) => new Steps(await server!.restart(), seed),
);
