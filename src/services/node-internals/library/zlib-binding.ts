import { AmbientGuard } from '../../../sim/index.ts';
import type { EventLoop } from './event-loop.ts';
import { getHostBinding } from './node-library.ts';

type Method = (...args: unknown[]) => unknown;

/** A native zlib, Brotli or Zstandard stream. */
interface NativeStream {
  onerror: Method;
  init: Method;
  write: Method;
  writeSync: Method;
  reset: Method;
}

/**
 * Wraps the real `zlib` binding. Work that would go to the thread pool runs synchronously, and
 * completes in a simulated event.
 */
export function createZlibBinding(loop: EventLoop): object {
  const binding = { ...getHostBinding('zlib') };
  for (const [name, native] of Object.entries(binding))
    if (isStream(native)) binding[name] = simulateAsyncWrites(native, loop);
  return binding;
}

function isStream(native: unknown): native is new (mode: number) => NativeStream {
  return typeof native === 'function' && 'writeSync' in ((native.prototype as object | null) ?? {});
}

function simulateAsyncWrites(
  Native: new (mode: number) => NativeStream,
  loop: EventLoop,
): new (mode: number) => NativeStream {
  const SimulatedStream = class extends Native {
    #written: Method = () => undefined;
    #isWriting = false;

    override readonly reset = (): unknown => {
      if (this.#isWriting) throw new Error('Cannot reset zlib stream while a write is in progress');
      return super.reset();
    };

    override readonly init = (...args: unknown[]): unknown => {
      this.#written = args.find((one) => typeof one === 'function') as Method;
      return super.init(...args);
    };

    override readonly write = (...args: unknown[]): void => {
      const { onerror } = this;
      let complete = (): unknown => this.#written();
      this.onerror = (...error) => {
        complete = () => Reflect.apply(onerror, this, error);
      };
      this.writeSync(...args);
      this.onerror = onerror;
      this.#isWriting = true;
      loop.scheduleCallback('zlib', () => {
        this.#isWriting = false;
        complete();
      });
    };
  };
  return new Proxy(SimulatedStream, {
    // Creating a stream triggers async hooks although it never uses a thread here, so bypass the
    // guard.
    construct: (target, args, newTarget) =>
      AmbientGuard.runUnguarded(() => Reflect.construct(target, args, newTarget) as NativeStream),
  });
}
