import { mkdirSync } from 'node:fs';

import { afterEach, beforeEach, expect, test } from 'vitest';

import { Workshop } from '../../../e2e/cli.ts';

let workshop: Workshop;

beforeEach(() => {
  workshop = new Workshop();
});

afterEach(() => {
  workshop.remove();
});

function writeProject(server: string, replicas = 1, folder = '.'): void {
  workshop.write(`${folder}/server.cjs`, server);
  workshop.write(
    `${folder}/client.mjs`,
    `export async function client({ http, wait }) {
      await wait('200ms');
      const { status, body } = await http.get('web', '/');
      if (status !== 200) throw new Error(body);
    }`,
  );
  workshop.write(
    `${folder}/scenario.yaml`,
    `name: web\nservices:\n  web: { entry: ./server.cjs, replicas: ${replicas} }\nclients: { entry: ./client.mjs }\nduration: 1s\nfaults: none\n`,
  );
}

test("the host's language and the project's location do not change the hash", () => {
  const format = `JSON.stringify([
    String(new Date(0)), Date(), new Date(0).toTimeString(),
    new Date(0).toLocaleString('default', { month: 'long' }),
    (1234.5).toLocaleString('xx'), (1234.5).toLocaleString({}), (1234.5).toLocaleString('de'),
    new (new Intl.Collator().constructor)().compare('ä', 'z'),
  ])`;
  const server = `const fs = require('fs');
    const format = ${JSON.stringify(format)};
    fs.writeFileSync('new', '');
    const stats = ['server.cjs', 'new', '.', '/root'].map((path) => fs.statSync(path));
    const text = eval(format) + require('vm').runInNewContext(format) + JSON.stringify(stats);
    require('http').createServer().on('request', (_, response) => response.end(text)).listen(3000);`;
  const hashes = ['en_US', 'sv_SE'].map((locale, index) => {
    const folder = index === 0 ? 'near' : 'far/below/it';
    mkdirSync(workshop.path(folder), { recursive: true });
    writeProject(server, 1, folder);
    if (index > 0) workshop.write(`${folder}/notes.txt`, '');
    const { stdout } = workshop.shell(`cd ${folder} && $SPLITBRAIN run scenario.yaml --json`, {
      env: { LC_ALL: `${locale}.UTF-8`, TZ: index === 0 ? 'UTC' : 'Asia/Tokyo' },
    });
    return JSON.parse(stdout).runs[0].hash;
  });
  expect(hashes).toEqual([expect.any(String), hashes[0]]);
});

test("the host's locale does not reach a custom node", () => {
  workshop.write(
    'nodes.sim.mjs',
    `import { simulation } from 'splitbrain';
    const onStart = () => { throw new Error(new Date(0) + ' ' + (1234.5).toLocaleString()); };
    export default simulation({ name: 'nodes', nodes: { one: () => ({ onStart }) }, duration: '1s' });`,
  );
  const { stdout } = workshop.spawned(['run', 'nodes.sim.mjs', '--json', '--no-files'], {
    env: { LC_ALL: 'sv_SE.UTF-8', TZ: 'Asia/Tokyo' },
  });
  expect(stdout).toContain('GMT+0000 (Coordinated Universal Time) 1,234.5');
});
