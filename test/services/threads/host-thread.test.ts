import { afterAll, expect, it, vi } from 'vitest';

// What an answer's notification does that comes only when the next call already waits.
const { wait } = Atomics;
let tooEarly = 3;
const spy = vi
  .spyOn(Atomics, 'wait')
  .mockImplementation((...given: Parameters<typeof wait>) =>
    tooEarly-- > 0 ? 'ok' : wait(...given),
  );
const { HostThread } = await import('../../../src/services/threads/host-thread.ts');
afterAll(() => {
  spy.mockRestore();
});

it('a call waits for its own answer, also when it is woken before that has come', () => {
  const thread = new HostThread('services/runtime/web-crypto/thread');
  for (const method of ['first', 'second']) {
    const { failure } = thread.call<{ failure: { message: string } }>({ method, given: [] });
    expect(failure.message).toContain('is not a function');
  }
});
