import type { Observations } from '../../../../src/services/discovery/probe/observations.ts';
import { runWithProbe, writeService } from '../run-with-probe.ts';

export type TestRequest = readonly [path: string, body?: unknown, headers?: Record<string, string>];

export interface Observed extends Omit<Observations, 'reads' | 'schemas'> {
  readonly status: number;
  readonly body: unknown;
  /** Such as `body.user.email`. */
  readonly reads: readonly string[];
  /** The schemas by the name of the validated field, in the same form. */
  readonly schemas: Readonly<Record<string, unknown>>;
}

/** Starts `files` as a service on port 3000, and posts each request. The default body is `{}`. */
export function observeRequests(
  files: Record<string, string>,
  requests: readonly TestRequest[],
  servers: Record<string, unknown> = {},
): Promise<Observed[]> {
  const format = ({ place, path }: Observations['reads'][number]) => [place, ...path].join('.');
  return runWithProbe(
    writeService(files),
    async ({ http, probe }) => {
      const results = [];
      probe.takeObservations();
      for (const [path, sent = {}, headers = {}] of requests) {
        const { status, body } = await http.post('api:3000', path, sent, { headers });
        const { reads, schemas, ...rest } = probe.takeObservations();
        const byName = Object.fromEntries(schemas.map((use) => [format(use), use.schema]));
        results.push({ status, body, reads: reads.map(format), schemas: byName, ...rest });
      }
      return results;
    },
    servers,
  );
}

/** Returns an ES module in which `code` adds routes to the Express application `app`. */
export function createExpressService(code: string, express = 'express'): Record<string, string> {
  return {
    'server.mjs': `import express from '${express}';
      const app = express().use(express.json(), express.urlencoded({ extended: true }));
      ${code}
      app.use((error, req, res, next) => res.status(400).json('Bad request'));
      app.listen(3000);`,
  };
}
