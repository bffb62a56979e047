import { expect, it } from 'vitest';

import { compileDocument } from '../../../src/search/documents/document.ts';
import { describeRow } from '../../../src/report/text/describe-row.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { RunResult } from '../../../src/scenario/run/run-result.ts';
import type { ServiceOptions } from '../../../src/services/spec/service-options.ts';
import { waitForServices } from '../../../src/services/lifecycle/service-runtime.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { onNextMacrotask } from '../../../src/sim/engine/promise-jobs.ts';
import { simTest } from '../../../src/api/vitest.ts';
import { matchMessage } from '../../message.ts';

const office: ServiceOptions = {
  services: { office: { entry: new URL('./programs/seats.cjs', import.meta.url) } },
  clients: 2,
  async client({ id, http, record, wait }) {
    await wait('100ms');
    const buying = record('acquire', 'seat 1', id);
    const { status } = await http.post('office', '/seats/1', { who: id });
    if (status === 201) buying.ok();
    else buying.fail();
  },
};

async function run(options: ServiceOptions, seed = '1'): Promise<RunResult> {
  const { scenario, protocol } = simulation({ name: 'seats', duration: '1s', ...options });
  await waitForServices();
  const subject = { document: scenario, file: 'seats.sim.js', protocols: { seats: protocol } };
  return onNextMacrotask(() => runScenario(compileDocument(subject), { seed, trace: 'full' }));
}

const sold = ({ history }: RunResult): number =>
  history.operations().filter(({ status }) => status === 'ok').length;

it('clients call an unmodified service, and the history shows its bug', async () => {
  expect(sold(await run(office))).toBe(2);
});

it("the trace describes requests and the service's log lines", async () => {
  const { trace, scenario } = await run(office);
  const names = [...scenario.servers, ...scenario.clients];
  const descriptions = Array.from({ length: trace.keptRows() }, (_, index) =>
    describeRow(trace.row(index), names).trim(),
  );
  expect(descriptions).toContain('office prints: the office is open');
  expect(descriptions).toContain('office:3000 <- client2  POST /seats/1 {"who":1}');
  expect(descriptions).toContain('client2 <- office:3000  201');
});

it('compressed responses are decoded inside the simulation', async () => {
  const responses: unknown[] = [];
  await run({
    services: { web: { entry: new URL('./programs/packed.cjs', import.meta.url) } },
    client: async ({ http, wait }) => {
      await wait('100ms');
      responses.push((await http.get('web', '/a')).body);
    },
  });
  expect(responses).toEqual(['/a /a /a ']);
});

it('an uncaught client error names the request and its source line', async () => {
  const { properties } = await run({
    ...office,
    clients: 1,
    client: async ({ http, wait }) => {
      await wait('100ms');
      await http.get('office:81', '/seats');
    },
  });
  const crash = properties.find(({ name }) => name === 'no-exceptions');
  expect(crash?.sentence).toEqual(matchMessage('GET office:81 /seats', 'ECONNREFUSED'));
  expect(crash?.because).toEqual([
    expect.stringMatching(/^at .*user-services\.test\.ts/),
    expect.stringMatching(/^At event/),
    matchMessage(),
  ]);
});

it('a missing entry file is reported with its path', async () => {
  const { failures } = await run({ services: { api: { entry: './missing.js' } } });
  expect(failures.map(({ error }) => error.message)).toEqual([matchMessage('missing.js')]);
});

simTest(
  'simTest runs services alongside its nodes',
  { ...office, clients: 1, seeds: 2 },
  async (sim) => {
    await sim.run('1s');
    expect(sim.result!.history.operations().map(({ status }) => status)).toEqual(['ok']);
  },
);
