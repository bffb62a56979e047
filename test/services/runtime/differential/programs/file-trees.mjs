// Uses the parts of `fs` that differ between releases. The output must be the same under Node.js
// and as a service.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const root = fs.realpathSync(fs.mkdtempSync(`${tmpdir()}/splitbrain-files-`));
let cases = 0;

/** Runs `work` in a new folder that holds `src`, a small tree. */
async function check(name, work) {
  cases += 1;
  const folder = `${root}/${cases}`;
  const at = (path) => `${folder}/${path}`;
  fs.mkdirSync(at('src/sub/deep'), { recursive: true });
  fs.writeFileSync(at('src/a.txt'), 'a');
  fs.writeFileSync(at('src/sub/b.js'), 'b', { mode: 0o700 });
  fs.utimesSync(at('src/a.txt'), 1_000, 2_000);
  let result;
  try {
    result = await work(at);
  } catch (error) {
    result = `threw ${error.code ?? error.message}`;
  }
  console.log(`${name}: ${JSON.stringify(result)?.replaceAll(folder, '.')}`);
}

function listTree(path) {
  const stats = fs.lstatSync(path);
  if (stats.isSymbolicLink()) return `-> ${fs.readlinkSync(path)}`;
  if (stats.isFile()) return `${stats.mode.toString(8)} ${fs.readFileSync(path)}`;
  return Object.fromEntries(
    fs.readdirSync(path).map((name) => [name, listTree(`${path}/${name}`)]),
  );
}

const recursive = true;
for (const [name, cp] of Object.entries({ cpSync: fs.cpSync, cp: fs.promises.cp })) {
  const copy = (title, from, to, options, prepare) =>
    check(`${name} ${title}`, async (at) => {
      prepare?.(at);
      await cp(at(from), at(to), options);
      return listTree(at(to));
    });
  const withOld = (at) => {
    fs.mkdirSync(at('to'));
    fs.writeFileSync(at('to/a.txt'), 'old');
    fs.writeFileSync(at('to/kept'), 'kept');
  };
  const withLink = (at) => fs.symlinkSync('a.txt', at('src/link'));
  await copy('tree', 'src', 'new/parent/to', { recursive });
  await copy('file', 'src/sub/b.js', 'new/b.js');
  await copy('over a file', 'src/sub/b.js', 'src/a.txt');
  await copy('merge', 'src', 'to', { recursive }, withOld);
  await copy('no force', 'src', 'to', { recursive, force: false }, withOld);
  await copy('errorOnExist', 'src', 'to', { recursive, force: false, errorOnExist: true }, withOld);
  await copy('filter', 'src', 'to', { recursive, filter: (path) => !path.endsWith('.js') });
  await copy('link', 'src', 'to', { recursive }, withLink);
  await copy('verbatim link', 'src', 'to', { recursive, verbatimSymlinks: true }, withLink);
  await copy('not recursive', 'src', 'to');
  await copy('missing', 'none', 'to');
  await copy('onto itself', 'src', 'src', { recursive });
  await copy('into itself', 'src', 'src/sub/to', { recursive });
  await copy('folder onto file', 'src/sub', 'src/a.txt', { recursive });
  await copy('file onto folder', 'src/a.txt', 'src/sub');
  await check(`${name} timestamps`, async (at) => {
    await cp(at('src'), at('to'), { recursive, preserveTimestamps: true });
    return fs.statSync(at('to/a.txt')).mtimeMs;
  });
}

const fromCallback = (call) =>
  new Promise((resolve, reject) =>
    call((error, value) => (error ? reject(error) : resolve(value))),
  );
const describe = (entries) =>
  entries.map((entry) => `${entry.parentPath} ${entry.name} ${entry.isFile()}`).sort();
await check('readdir', async (at) => {
  fs.symlinkSync('sub', at('src/link'));
  return [
    fs.readdirSync(at('src'), { recursive }).sort(),
    (await fs.promises.readdir(at('src'), { recursive })).sort(),
    describe(fs.readdirSync(at('src'), { recursive, withFileTypes: true })),
    describe(await fs.promises.readdir(at('src'), { recursive, withFileTypes: true })),
    (await fromCallback((done) => fs.readdir(at('src'), { recursive }, done))).sort(),
  ];
});
await check('readdir missing', (at) => fs.readdirSync(at('none'), { recursive }));
await check('opendir', async (at) => {
  const entries = [];
  for await (const entry of await fs.promises.opendir(at('src'), { recursive }))
    entries.push(entry);
  return describe(entries);
});
await check('rm', async (at) => {
  fs.rmSync(at('src/sub'), { recursive });
  fs.rmSync(at('none'), { force: true });
  await fs.promises.rm(at('src/a.txt'));
  return listTree(at('src'));
});
await check('rm folder', (at) => fs.rmSync(at('src')));
await check('glob', (at) => fs.globSync?.('**/*.{js,txt}', { cwd: at('src') }).sort());
await check(
  'async glob',
  async (at) => fs.promises.glob && (await Array.fromAsync(fs.promises.glob(at('src/*')))).sort(),
);
await check('mkdtempDisposable', async (at) => {
  const folders = [
    fs.mkdtempDisposableSync?.(at('t-')),
    await fs.promises.mkdtempDisposable?.(at('t-')),
  ];
  const count = fs.readdirSync(at('.')).length;
  for (const folder of folders) await folder?.remove();
  return [count, fs.readdirSync(at('.'))];
});
await check('mkstemp', async (at) => {
  if (fs.mkstempSync === undefined) return null;
  const [{ path, fd }, other] = [fs.mkstempSync(at('t-')), await fs.promises.mkstemp(at('t-'))];
  fs.writeSync(fd, 'one');
  await other.handle.writeFile('two');
  await other.handle.close();
  return [listTree(path), listTree(other.path)];
});
await check('statfs', async (at) =>
  [fs.statfsSync(at('.')), await fs.promises.statfs(at('.'), { bigint: true })].map((stats) => [
    Object.entries(stats).map(([name, value]) => `${name} ${typeof value}`),
    stats.bavail <= stats.blocks && stats.frsize <= stats.bsize,
  ]),
);
await check('openAsBlob', async (at) => {
  const blob = await fs.openAsBlob(at('src/a.txt'), { type: 'text/plain' });
  return [blob.size, blob.type, await blob.text(), await new Response(blob.stream()).text()];
});
await check('readableWebStream', async (at) => {
  const handle = await fs.promises.open(at('src/a.txt'));
  const chunks = [];
  for await (const chunk of handle.readableWebStream()) chunks.push(String(Buffer.from(chunk)));
  await handle.close();
  return chunks;
});
await check('whole files', async (at) => {
  await fs.promises.writeFile(at('big'), Buffer.alloc(700_000, 'x'));
  await fromCallback((done) => fs.writeFile(at('empty'), '', done));
  await fromCallback((done) => fs.appendFile(at('src/a.txt'), 'é', done));
  return [
    (await fs.promises.readFile(at('big'))).length,
    await fromCallback((done) => fs.readFile(at('empty'), 'utf8', done)),
    await fs.promises.readFile(at('src/a.txt'), 'utf8'),
    await fs.promises.readFile(at('src')).catch(({ code }) => code),
    await fs.promises.writeFile(at('big'), 'x', { flag: 'wx' }).catch(({ code }) => code),
  ];
});
await check('streams', async (at) => {
  await fromCallback((done) =>
    fs
      .createReadStream(at('src/a.txt'))
      .pipe(fs.createWriteStream(at('b')))
      .on('close', done),
  );
  return listTree(at('b'));
});
await check('Utf8Stream', async (at) => {
  if (fs.Utf8Stream === undefined) return null;
  const stream = new fs.Utf8Stream({ dest: at('log') });
  stream.write('line');
  await fromCallback((done) => stream.on('close', done).end());
  return listTree(at('log'));
});

await check('times of new entries', (at) => {
  fs.symlinkSync('src', at('link'));
  return ['src', 'src/sub/b.js', 'link'].map((path) => {
    const { atimeMs, mtimeMs, ctimeMs } = fs.lstatSync(at(path));
    return [atimeMs, mtimeMs, ctimeMs].every((ms) => Math.abs(Date.now() - ms) < 60_000);
  });
});

/** The events of a watcher, without repeats: the kernel may merge those. */
async function watch(path, change, options = {}) {
  const events = [];
  const watcher = fs.watch(path, options, (kind, name) => events.push(`${kind} ${name}`));
  change();
  while (events.length === 0) await sleep(10);
  await sleep(30);
  watcher.close();
  return events.filter((event, index) => event !== events[index - 1]);
}
await check('watch new files', (at) =>
  watch(at('src'), () =>
    ['x', 'y', 'z'].forEach((name) => fs.writeFileSync(at(`src/${name}`), name)),
  ),
);
await check('watch rename', (at) =>
  watch(at('src'), () => fs.renameSync(at('src/a.txt'), at('src/b.txt'))),
);
await check('watch chmod of a folder', (at) =>
  watch(at('src'), () => fs.chmodSync(at('src/sub'), 0o700)),
);
await check('watch removed file', (at) =>
  watch(at('src/a.txt'), () => fs.unlinkSync(at('src/a.txt'))),
);
await check('watch replaced file', (at) =>
  watch(at('src/a.txt'), () => fs.renameSync(at('src/sub/b.js'), at('src/a.txt'))),
);
await check(
  'watch recursive',
  async (at) =>
    (await watch(at('src'), () => fs.writeFileSync(at('src/sub/x'), 'x'), { recursive }))[0],
);

fs.rmSync(root, { recursive });
