import { AmbientGuard } from '../../sim/guard/guard.ts';
import type { EventLoop } from './event-loop.ts';
import { hostBinding } from './node-library.ts';

type Method = (...given: unknown[]) => unknown;

/** A native zlib, Brotli or Zstandard stream. */
interface NativeStream {
  onerror: Method;
  init: Method;
  write: Method;
  writeSync: Method;
}

/**
 * Wraps the real `zlib` binding. Work that would go to the thread pool runs synchronously, and
 * completes in a simulated event.
 */
export function zlibBinding(loop: EventLoop): object {
  const binding = { ...hostBinding('zlib') };
  for (const [name, native] of Object.entries(binding))
    if (isStream(native)) binding[name] = answeringInTime(native, loop);
  return binding;
}

function isStream(native: unknown): native is new (mode: number) => NativeStream {
  return typeof native === 'function' && 'writeSync' in ((native.prototype as object | null) ?? {});
}

function answeringInTime(
  Native: new (mode: number) => NativeStream,
  loop: EventLoop,
): new (mode: number) => NativeStream {
  const Answering = class extends Native {
    #written: Method = () => undefined;

    override readonly init = (...given: unknown[]): unknown => {
      this.#written = given.find((one) => typeof one === 'function') as Method;
      return super.init(...given);
    };

    override readonly write = (...given: unknown[]): void => {
      const { onerror } = this;
      let answer = (): unknown => this.#written();
      this.onerror = (...error) => {
        answer = () => Reflect.apply(onerror, this, error);
      };
      this.writeSync(...given);
      this.onerror = onerror;
      loop.later('zlib', () => {
        answer();
      });
    };
  };
  return new Proxy(Answering, {
    // Creating a stream triggers async hooks although it never uses a thread here, so bypass the
    // guard.
    construct: (target, given, made) =>
      AmbientGuard.asTool(() => Reflect.construct(target, given, made) as NativeStream),
  });
}
