import { fileURLToPath } from 'node:url';

import { http, redis } from '../../../src/api/services.ts';
import { getPlan } from '../../../src/services/planned-runs/plan.ts';
import type { PlannedRun } from '../../../src/scenario/model/planned-run.ts';
import { compileDocument, type Subject } from '../../../src/search/documents/document.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { define } from '../lifecycle/support.ts';
import type { Definition } from '../define/service-runs.ts';

const PROGRAMS = fileURLToPath(new URL('programs/', import.meta.url));

export const ALL_QUEUED = 'every stored order is queued';

const client: NonNullable<Definition['client']> = async ({ http, wait }) => {
  for (let order = 1; order <= 4; order += 1) {
    await wait('200ms');
    await http.post('api', `/orders/${order}`, {}, { timeout: '500ms' }).catch(() => null);
  }
};

export function ordersOptions() {
  const mock = () => http({ '*': { status: 200 } });
  return {
    services: { api: { entry: `${PROGRAMS}orders.cjs` }, store: mock(), queue: mock() },
    client,
    faults: { profile: 'auto', until: '1s' },
    checks: false,
    duration: '5s',
    invariants: {
      [ALL_QUEUED]: ({ effects }) =>
        effects('store', 'POST /orders/*').length === effects('queue', 'POST /orders/*').length,
    },
  } satisfies Definition;
}

export function defineOrders(changes: Partial<Definition> = {}): Promise<Subject> {
  return define({ ...ordersOptions(), ...changes });
}

export function defineCounter(changes: Partial<Definition> = {}): Promise<Subject> {
  return defineOrders({
    services: { api: { entry: `${PROGRAMS}counter.cjs` }, cache: redis() },
    invariants: { recovers: async ({ http }) => (await http.get('api', '/')).status === 200 },
    ...changes,
  });
}

export function listPlannedRuns(subject: Subject): Promise<PlannedRun[]> {
  return onNextMacrotask(() => {
    const plan = getPlan(compileDocument(subject), '1');
    return Array.from({ length: plan.runCount }, (_, index) => plan.getRun(index + 1));
  });
}
