import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

const COMMAND = join(import.meta.dirname, '..', '..', 'bin', 'splitbrain.js');
const TELL = `data:text/javascript,process.on('exit', () => console.log(process.moduleLoadList.join()))`;

const loadedBy = (...args: string[]) =>
  execFileSync(process.execPath, ['--import', TELL, COMMAND, ...args, '--no-files'], {
    cwd: tmpdir(),
    encoding: 'utf8',
  });

// Only the guard needs HTTP/2, and one import of the library's own part would bring the guard's modules back unnoticed.
describe("Node's modules that the guard puts behind a question", () => {
  it.each([
    ['run', 'showcase'],
    ['fuzz', '2pc-nemesis', '--seeds', '1', '--workers', '0', '--no-state'],
  ])('are not loaded for a protocol that ships: %s %s', (...args) => {
    const loaded = loadedBy(...args);
    expect(loaded).toContain('NativeModule fs');
    expect(loaded).not.toContain('NativeModule http2');
  });

  it("are loaded for people's own nodes", () => {
    const example = join(import.meta.dirname, '..', '..', 'examples', 'job-queue.sim.ts');
    expect(loadedBy('run', example)).toContain('NativeModule http2');
  });
});
