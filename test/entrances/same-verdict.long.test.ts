// Every entrance checks the same properties of a subject, and gives them the same verdicts.
import { afterAll, describe, expect, it } from 'vitest';

import {
  addToCorpus,
  campaign,
  fuzz,
  report,
  reportCampaign,
  run,
  simTest,
  simulate,
  subjects,
  workshop,
  type Answer,
} from './entrances.ts';

afterAll(() => {
  workshop.remove();
});

const { TIMES } = subjects;
const toYaml = (keys: object) => JSON.stringify({ ...TIMES, ...keys }, null, 1);

/** Writes the files of a subject, and returns the entrances that take it. */
function listEntrances(kind: string, name: string): Record<string, () => Promise<Answer>> {
  const options = { ...TIMES, ...subjects[kind][name][0] };
  const head = `import { ${kind} as all, TIMES } from './subjects.mjs';\nconst [options] = all['${name}'];\n`;
  const write = (suffix: string, code: string) => workshop.write(`${name}.${suffix}`, head + code);
  if (kind === 'PROTOCOLS') {
    const protocolFile = write(
      'mjs',
      `import { defineProtocol } from 'splitbrain';\nexport default defineProtocol({ name: '${name}', ...options });`,
    );
    const keys = {
      name,
      protocol: name,
      protocolFile,
      topology: { servers: 1, clients: 1 },
      workload: { mix: { read: 1, write: 1 }, keys: 1, think: '100ms' },
    };
    return listFileEntrances(name, workshop.write(`${name}.yaml`, toYaml(keys)));
  }
  const file = write(
    'sim.mjs',
    `import { simulation } from 'splitbrain';\nexport default simulation({ name: '${name}', ...TIMES, ...options });`,
  );
  const body = kind === 'ADAPTERS' ? '' : ', (sim) => sim.run()';
  const testFile = write(
    'test.mjs',
    `import { simTest } from 'splitbrain/node-test';\nsimTest('${name}-test', { ...TIMES, ...options }${body});`,
  );
  return {
    ...listFileEntrances(name, file),
    'simTest()': () => simTest(name, options),
    'fuzz of a simTest()': () => fuzz(testFile),
    ...(kind === 'NODES' && { 'simulate()': () => simulate(options) }),
  };
}

function listFileEntrances(name: string, file: string): Record<string, () => Promise<Answer>> {
  const verify = (entrance: () => Promise<Answer>) => async () =>
    (await addToCorpus(name, file)) ? entrance() : { outcome: 'no failure' };
  return {
    run: () => run('run', file, '--seed', '1'),
    replay: () => run('replay', 'last'),
    report: () => report('last'),
    fuzz: () => fuzz(file),
    'report of a campaign': reportCampaign,
    'campaign()': () => campaign(file),
    'corpus verify': verify(async () => {
      const { outcome } = await run('corpus', 'verify', '--dir', `corpus-${name}`);
      return { outcome };
    }),
    'campaign() of a corpus': verify(() => campaign(`corpus-${name}`, {})),
  };
}

const TAKE_ALL_ENTRANCES = ['correct', 'forgets', 'own-names', 'service-correct'];

/** A corpus starts a thread, and most entrances run a failure many times to explain it. */
function takes(name: string, entrance: string): boolean {
  if (TAKE_ALL_ENTRANCES.includes(name)) return true;
  if (name === 'adapter-forgets') return entrance.startsWith('fuzz');
  return !/corpus|report of a campaign/.test(entrance);
}

describe.each(['NODES', 'PROTOCOLS', 'ADAPTERS', 'SERVICES'])('%s', (kind) => {
  it.each(Object.keys(subjects[kind]))('%s', async (name) => {
    const { outcome, open, isDecidedAfterBody } = subjects[kind][name][1];
    let reference;
    for (const [entrance, enter] of Object.entries(listEntrances(kind, name))) {
      if (!takes(name, entrance)) continue;
      const answer = await enter();
      // The run that confirms a missed bound calls the body again, once that has returned.
      if (isDecidedAfterBody && entrance === 'simTest()') delete answer.verdicts;
      reference ??= answer.verdicts;
      const isUnsaved = entrance.includes('corpus') && outcome !== 'failed';
      // These need a liveness phase, except in a test, which checks them when its body ends.
      const afterBody = ['no-hung-requests', 'service-recovers']
        .filter((one) => entrance.includes('simTest') && reference?.[one] === 'not judged')
        .map((one) => [one, 'holds']);
      expect.soft(answer, entrance).toEqual({
        outcome: isUnsaved ? 'no failure' : outcome,
        ...(answer.verdicts && {
          verdicts: { ...reference, ...Object.fromEntries(afterBody), ...open },
        }),
      });
    }
  });
});
