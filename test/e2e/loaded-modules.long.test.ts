import { spawnSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

const COMMAND = join(import.meta.dirname, '..', '..', 'bin', 'splitbrain.js');
const PRINT_MODULES = `data:text/javascript,process.on('exit', () => console.error(process.moduleLoadList.join()))`;

const loadedBy = (...args: string[]) =>
  spawnSync(process.execPath, ['--import', PRINT_MODULES, COMMAND, ...args, '--no-files'], {
    cwd: tmpdir(),
    encoding: 'utf8',
  }).stderr;

/** Prints the URL of every script that V8 has compiled. */
const PRINT_SCRIPTS = `data:text/javascript,import { Session } from 'node:inspector';
  process.on('exit', () => {
    const session = new Session();
    session.connect();
    session.on('Debugger.scriptParsed', ({ params }) => console.error(params.url));
    session.post('Debugger.enable');
  })`;
const LARGE_CHUNKS = ['campaigns', 'checker', 'kit', 'services', 'sucrase'];
const HISTORY = join(import.meta.dirname, '..', 'histories', 'etcd-ok.jsonl');

it.each([
  ['--help', [], []],
  ['check', [HISTORY], ['checker']],
  ['run', ['showcase', '--no-files'], ['checker', 'kit']],
])('splitbrain %s loads only the large chunks that it needs', (command, args, expected) => {
  const { stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_SCRIPTS, COMMAND, command, ...args],
    {
      cwd: tmpdir(),
      encoding: 'utf8',
    },
  );
  expect(stderr).toContain('/dist/cli/main.js');
  expect(LARGE_CHUNKS.filter((name) => stderr.includes(`/dist/chunks/${name}-`))).toEqual(expected);
});

// Only the guard loads HTTP/2, so it shows whether the guarded modules were loaded.
describe('the Node.js modules that the guard wraps', () => {
  it.each([
    ['run', 'showcase'],
    ['fuzz', '2pc-nemesis', '--seeds', '1', '--workers', '0', '--no-state'],
  ])('are not loaded for a built-in protocol: %s %s', (...args) => {
    const loaded = loadedBy(...args);
    expect(loaded).toContain('NativeModule fs');
    expect(loaded).not.toContain('NativeModule http2');
  });

  it('are loaded for user-defined nodes', () => {
    const example = join(import.meta.dirname, '..', '..', 'examples', 'job-queue.sim.ts');
    expect(loadedBy('run', example)).toContain('NativeModule http2');
  });
});
