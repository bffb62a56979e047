import type { Queries } from '../../../src/services/queries/queries.ts';
import type { ServiceOptions } from '../../../src/services/spec/service-options.ts';
import { runServices } from '../define/run-services.ts';

/** Runs the steps in one client, and returns the result or the error message of each. */
export async function runQueries(
  services: NonNullable<ServiceOptions['services']>,
  steps: (queries: Queries) => readonly (() => Promise<unknown>)[],
): Promise<unknown[]> {
  const results: unknown[] = [];
  await runServices({
    services,
    async client(queries) {
      for (const step of steps(queries))
        results.push(await step().catch(({ message }: Error) => message));
    },
  });
  return results;
}
