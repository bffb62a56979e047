import { afterAll, expect, it, vi } from 'vitest';

import { packageUrl, workerUrl } from '../../../src/util/package-paths.ts';

// Simulates a response's notification that arrives only when the next call is already waiting.
const { wait } = Atomics;
let tooEarly = 3;
const spy = vi
  .spyOn(Atomics, 'wait')
  .mockImplementation((...args: Parameters<typeof wait>) =>
    tooEarly-- > 0 ? 'ok' : wait(...args),
  );
const { HostThread } = await import('../../../src/services/threads/host-thread.ts');
afterAll(() => {
  spy.mockRestore();
});

it('a call waits for its own response, even if it is woken early', () => {
  const thread = new HostThread(workerUrl('web-crypto'));
  for (const method of ['first', 'second']) {
    const { failure } = thread.call<{ failure: { message: string } }>({ method, given: [] });
    expect(failure.message).toContain('is not a function');
  }
});

const inlineModule = (code: string): URL =>
  new URL(`data:text/javascript,${encodeURIComponent(code)}`);
const onCall = (code: string): URL =>
  inlineModule(`
    import { workerData } from 'node:worker_threads';
    workerData.port.on('message', () => { ${code} });
  `);

it.each([
  ['is missing', packageUrl('dist/workers/missing.js'), /stopped: .*ERR_MODULE_NOT_FOUND/],
  ['throws while it loads', inlineModule('throw new Error("broken")'), /stopped: Error: broken/],
  ['never serves calls', inlineModule(''), /\bcode 0\b/],
  ['crashes during a call', onCall('throw new Error("crash")'), /stopped: Error: crash/],
  ['exits during a call', onCall('process.exit(3)'), /\bcode 3\b/],
])("every call throws if the thread's module %s", (_, url, message) => {
  const thread = new HostThread(url);
  expect(() => thread.call({})).toThrow(message);
  expect(() => thread.call({})).toThrow(message);
});
