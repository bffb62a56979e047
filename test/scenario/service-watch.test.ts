import { stringify } from 'yaml';
import { expect, it } from 'vitest';

import { compileScenario } from '../../src/scenario/compile/compile.ts';
import { simulation, type SimulationDefinition } from '../../src/scenario/spec/own-simulation.ts';
import { runScenario } from '../../src/scenario/run/run.ts';
import { servicesReady } from '../../src/scenario/spec/services.ts';
import { http, type HttpOptions } from '../../src/api/services.ts';
import { inHostTurn } from '../../src/sim/engine/promise-jobs.ts';
import { matchMessage } from '../message.ts';

interface Shop extends Pick<SimulationDefinition, 'faults'> {
  readonly program: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly payments?: HttpOptions;
  readonly status?: number;
}

/** What is wrong with a shop that a client asks once. */
async function wrongIn({ program, env = {}, payments = {}, status, faults }: Shop) {
  const { protocol, scenario } = simulation({
    name: 'shop',
    services: {
      shop: { entry: new URL(`programs/${program}`, import.meta.url), env },
      payments: http({ 'POST /charges': { status: status ?? 201 } }, payments),
    },
    async client({ http: ask, wait }) {
      await wait('100ms');
      await ask.get('shop', '/');
    },
    duration: '1s',
    ...(faults === undefined ? {} : { faults }),
  });
  await servicesReady();
  const compiled = compileScenario(stringify(scenario), 'shop.yaml', { shop: protocol });
  const { properties } = await inHostTurn(() => runScenario(compiled, { seed: '1' }));
  return properties.flatMap(({ name, verdict, sentence }) =>
    verdict === 'violated' ? [`${name}: ${sentence}`] : [],
  );
}

it('says who waits for whom, and on which request', async () => {
  expect(await wrongIn({ program: 'forgets-answer.mjs' })).toEqual([]);
  expect(await wrongIn({ program: 'forgets-answer.mjs', status: 503 })).toEqual([
    matchMessage('requests-end:', 'client1', 'shop', 'GET /'),
  ]);
});

it('misses a service that does not start again after it was killed', async () => {
  const faults = [{ id: 'f1', at: '300ms', for: '200ms', kind: 'kill' as const, target: 'shop' }];
  expect(await wrongIn({ program: 'forgets-answer.mjs', faults })).toEqual([]);
  expect(await wrongIn({ program: 'starts-once.mjs', faults })).toEqual([
    matchMessage('services-return:', 'shop'),
  ]);
});

it('counts what was asked for once and done twice, unless both have one key', async () => {
  const payments = { lostAnswerRate: 0.8 };
  expect(await wrongIn({ program: 'asks-again.mjs', payments, env: { KEY: 'one' } })).toEqual([]);
  expect(await wrongIn({ program: 'asks-again.mjs', payments })).toEqual([
    matchMessage('done-once:', 'payments', 'POST /charges "/"', 'client1'),
  ]);
});

it('counts an answer that a fault of the network kept, too', async () => {
  const faults = [
    {
      id: 'f1',
      when: { request: 'POST /charges', on: 'answered' as const },
      for: '400ms',
      kind: 'isolate' as const,
      target: 'payments',
    },
  ];
  expect(await wrongIn({ program: 'asks-again.mjs', faults })).toEqual([
    matchMessage('done-once:', 'payments', 'POST /charges "/"', 'client1'),
  ]);
});
