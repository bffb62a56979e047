import { expect, test } from 'vitest';

import { matchMessage } from '../../../message.ts';
import { runProject } from './run-project.ts';

/** A package whose "add-on" is JavaScript that the host loads, so it has real threads and randomness. */
const createPackage = (name: string, addOn: string): Record<string, string> => ({
  [`node_modules/${name}/index.js`]: `process.dlopen(module, __dirname + '/native.cjs');`,
  [`node_modules/${name}/native.cjs`]: `const crypto = require('crypto'); ${addOn}`,
});

test('bcrypt completes in a later event, and reports errors as the add-on does', async () => {
  const files = createPackage(
    'bcrypt',
    `exports.encrypt = (data, salt, done) => {
       if (!Buffer.isBuffer(data)) throw new TypeError('no data');
       if (salt === '') setTimeout(done, 1, new Error('bad salt'));
       else crypto.pbkdf2(data, salt, 1, 2, 'sha1', (_, key) => done(undefined, key.toString('hex')));
     };`,
  );
  const { lines, notes, rejected } = await runProject(
    {
      app: `const { encrypt } = require('bcrypt');
        encrypt(Buffer.from('password'), 'salt', (error, hash) => console.log(error, hash));
        encrypt(Buffer.from('password'), '', (error) => console.log(error.message));
        try { encrypt(1, 'salt', () => {}); } catch (error) { console.log(error instanceof TypeError); }
        process.nextTick(console.log, 'tick');`,
    },
    { files },
  );
  expect(lines).toEqual(['app true', 'app tick', 'app undefined 0c60', 'app bad salt']);
  expect({ notes, rejected }).toEqual({ notes: [], rejected: [] });
});

test('salts that an add-on would draw follow the seed, and repeated calls are cached', async () => {
  const files = {
    ...createPackage(
      '@node-rs/argon2-linux-x64-gnu',
      `let calls = 0;
       exports.hashSync = (_, { salt = crypto.randomBytes(16) } = {}) => salt.toString('hex');
       exports.verify = async () => ++calls;`,
    ),
    ...createPackage(
      '@node-rs/bcrypt',
      `exports.genSalt = async () => '$2b$04$' + crypto.randomBytes(11).toString('hex');`,
    ),
  };
  const app = `const { hashSync, verify } = require('@node-rs/argon2-linux-x64-gnu');
    const { genSalt } = require('@node-rs/bcrypt');
    (async () => {
      console.log(hashSync('x'));
      console.log(hashSync('x'));
      console.log(await genSalt());
      console.log(await genSalt());
      console.log(await verify('a'), await verify('b'), await verify('a', new AbortController().signal), await verify('b'));
    })();`;
  const run = async (seed: string) => (await runProject({ app }, { files, seed })).lines;
  const [first, again, other] = [await run('1'), await run('1'), await run('2')];
  expect(again).toEqual(first);
  expect(new Set([...first.slice(0, 4), ...other.slice(0, 4)]).size).toBe(8);
  expect(first[2]).toMatch(/^app \$2b\$04\$[./\w]{22}$/);
  expect(first[4]).toMatch(/^app 1 2 \d 2$/);
});

test("another add-on's thread is rejected with the user's line, and its result is dropped", async () => {
  const files = createPackage(
    'imaging',
    `exports.resize = (done) => crypto.pbkdf2('a', 'b', 1, 2, 'sha1', done);`,
  );
  const { messages, lines } = await runProject(
    { app: `const { resize } = require('imaging');\nresize(() => process.exit(1));` },
    { files },
  );
  expect(messages).toEqual([matchMessage('app.cjs:2', 'imaging')]);
  expect(lines).toEqual([]);
  // The callback would throw an uncaught error into this process.
  await new Promise((resolve) => setTimeout(resolve, 20));
});
