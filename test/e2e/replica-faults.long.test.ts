import { afterAll, expect, it } from 'vitest';

import { cloneProject, listFailures } from '../runners/project.ts';
import { Workshop } from './cli.ts';

const workshop = new Workshop();
afterAll(() => {
  workshop.remove();
});

/** n2 takes over after 3 s of silence. n1 has no lease, so it leads until n2 tells it to stop. */
const MEMBER = `
const net = require('node:net');
let leads = require('node:os').hostname() === 'n1';
require('node:http').createServer((_, response) => response.end(JSON.stringify({ leads }))).listen(80);
net.createServer((socket) => { leads = false; socket.on('error', () => {}).resume(); }).listen(81);
if (!leads) {
  const takeover = setTimeout(() => (leads = true), 3000);
  setInterval(() => {
    const probe = net.connect(leads ? 81 : 80, 'n1', () => { takeover.refresh(); probe.end(); });
    probe.on('error', () => {});
  }, 400);
}`;

const createFile = (options: Readonly<Record<string, object>>): string => `
import assert from 'node:assert';
import { simulation } from 'splitbrain';
async function client({ http, wait }) {
  const leads = (name) => http.get(name, '/', { timeout: '300ms' }).then(({ body }) => body.leads, () => false);
  for (let turn = 0, streak = 0; turn < 15; turn += 1) {
    await wait('1s');
    streak = (await leads('n2')) && (await leads('n1')) ? streak + 1 : 0;
    assert.ok(streak < 3, 'two leaders');
  }
}
const pair = { services: { n: { entry: 'member.cjs', replicas: 2 } }, client, duration: '20s' };
export default Object.fromEntries(
  Object.entries(${JSON.stringify(options)}).map(([name, own]) => [name, simulation({ ...pair, ...own, name })]),
);`;

const WINDOW = { at: '2s', for: '8s' };
const faults = [{ ...WINDOW, kind: 'isolate', target: 'n1' }];
const member = { entry: 'member.cjs' };
const shell = cloneProject(workshop, {
  'member.cjs': MEMBER,
  'other.cjs': MEMBER,
  'cut.test.mjs': `${createFile({})}
import { simTest } from 'splitbrain/node-test';
simTest('tested', { ...pair, faults: ${JSON.stringify(faults)} }, (sim) => sim.run('20s'));`,
  'cuts.sim.mjs': createFile({
    replicas: { faults },
    numbered: { faults, services: { n1: member, n2: member } },
    rest: { faults: [{ ...WINDOW, kind: 'partition', groups: [['n1'], ['rest']] }] },
    single: { faults, services: { n1: member, n2: { entry: 'other.cjs' } } },
  }),
});

it('clients reach an isolated replica, but not a single service', () => {
  const result = shell('splitbrain run cuts.sim.mjs cut.test.mjs');
  expect(listFailures(result)).toEqual(['numbered', 'replicas', 'rest', 'tested']);
  expect(result.stdout).toContain('✓ single');
});
