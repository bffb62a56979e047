import { Blob, File as HostFile } from 'node:buffer';

import { AmbientGuard } from '../../../sim/index.ts';
import type { Clocks } from './clocks.ts';

const CHUNK_BYTES = 65_536;

type Method = (this: Blob) => unknown;

const { slice, arrayBuffer } = Object.getOwnPropertyDescriptors(Blob.prototype);

/** Streams a blob using only promise jobs, which is possible because its bytes are in memory. */
function streamBlob(blob: Blob): ReadableStream {
  let offset = 0;
  return new ReadableStream({
    type: 'bytes',
    pull: async (controller) => {
      const part = slice.value!.call(blob, offset, offset + CHUNK_BYTES);
      offset += CHUNK_BYTES;
      const bytes = new Uint8Array(await arrayBuffer.value!.call(part));
      if (bytes.length > 0) controller.enqueue(bytes);
      if (offset < blob.size) return;
      controller.close();
      controller.byobRequest?.respond(0);
    },
  });
}

// Node's own blob streams wait for the host's event loop. The methods are replaced on the prototype
// because Node.js creates blobs too, as in `structuredClone`. Outside a service they are unchanged.
for (const [name, read] of Object.entries({
  stream: streamBlob,
  textStream: (blob: Blob) => streamBlob(blob).pipeThrough(new TextDecoderStream()),
})) {
  const original = Reflect.get(Blob.prototype, name) as Method;
  const method: Method = function () {
    return AmbientGuard.programGlobals === null ? original.call(this) : read(this);
  };
  Reflect.set(Blob.prototype, name, Object.defineProperty(method, 'name', { value: name }));
}

const fileClasses = new WeakMap<Clocks, typeof HostFile>();

/** `Blob`, and a `File` whose `lastModified` defaults to the time of the process. */
export function getBlobClasses(clocks: Clocks): { Blob: typeof Blob; File: typeof HostFile } {
  if (!fileClasses.has(clocks)) fileClasses.set(clocks, defineFile(clocks));
  return { Blob, File: fileClasses.get(clocks)! };
}

function defineFile(clocks: Clocks): typeof HostFile {
  return class File extends HostFile {
    constructor(...args: ConstructorParameters<typeof HostFile>) {
      const [parts, name, options] = args;
      const lastModified = options?.lastModified ?? clocks.nowMs();
      // Node.js must see invalid arguments as they are.
      const isValid = args.length >= 2 && (options == null || Object(options) === options);
      const all: typeof args = !isValid ? args : [parts, name, { ...options, lastModified }];
      super(...all);
    }

    /** A structured clone of a file is an instance of the host's class. */
    static override [Symbol.hasInstance](value: unknown): boolean {
      return Function.prototype[Symbol.hasInstance].call(this === File ? HostFile : this, value);
    }
  };
}
