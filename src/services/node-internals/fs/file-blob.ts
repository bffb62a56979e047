import { Blob } from 'node:buffer';
import type * as nodeFs from 'node:fs';

type Options = ConstructorParameters<typeof Blob>[1];

/** Implements `fs.openAsBlob`. As in Node.js, the blob is unreadable once its file has changed. */
export function openFileBlob(fs: typeof nodeFs, path: string, options: Options): Blob {
  const describeFile = (): string => {
    const stats = fs.statSync(path, { throwIfNoEntry: false });
    return `${stats?.size} ${stats?.mtimeMs}`;
  };
  const blob = new Blob([fs.readFileSync(path)], options);
  const opened = describeFile();
  return checkBeforeReading(blob, () => {
    if (describeFile() !== opened)
      throw new DOMException('The blob could not be read', 'NotReadableError');
  });
}

function checkBeforeReading(blob: Blob, check: () => void): Blob {
  const [slice, stream] = [blob.slice.bind(blob), blob.stream.bind(blob)];
  const whole = slice();
  const read = (name: 'arrayBuffer' | 'bytes' | 'text') => (): Promise<unknown> =>
    Promise.try((): Promise<unknown> => {
      check();
      return whole[name]();
    });
  const methods = {
    arrayBuffer: read('arrayBuffer'),
    bytes: read('bytes'),
    text: read('text'),
    slice: (...args: Parameters<Blob['slice']>) => checkBeforeReading(slice(...args), check),
    stream: () => {
      try {
        check();
        return stream();
      } catch (error) {
        return new ReadableStream({
          type: 'bytes',
          start: (controller) => {
            controller.error(error);
          },
        });
      }
    },
  };
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(blob, name, { value, writable: true, configurable: true });
  return blob;
}
