import { expect, test } from 'vitest';

import { runProject } from './isolation/run-project.ts';

test('a service can create folders in its home folder', async () => {
  const app = `
    const fs = require('fs');
    fs.mkdirSync(require('os').homedir() + '/.app');
    console.log(fs.existsSync(process.env.HOME + '/.app'));`;
  expect((await runProject({ app })).lines).toEqual(['app true']);
});

test('saved runs do not change what a service sees in its project', async () => {
  const app = "console.log(require('fs').readdirSync('.').join());";
  const run = await runProject({ app }, { files: { '.splitbrain/runs/run.json': '{}' } });
  expect(run.lines).toEqual(['app app.cjs']);
});

test('process.binding rejects a missing native class only when it is used', async () => {
  const load = "const { TTY } = process.binding('tty_wrap'); console.log(typeof TTY);";
  expect(await runProject({ app: load })).toMatchObject({ lines: ['app function'], rejected: [] });
  const { rejected } = await runProject({ app: `${load} new TTY(0);` });
  expect(rejected).toEqual(["process.binding('tty_wrap').TTY"]);
});
