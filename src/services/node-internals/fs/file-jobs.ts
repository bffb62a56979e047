import { FSReqCallback } from './requests.ts';
import type { FilePath } from './system-calls.ts';

type Calls = Readonly<Record<string, (...args: never[]) => unknown>>;
type Done = (error: Error | null, ...results: unknown[]) => void;

/** The index of `size` in the result of `fstat`. */
const SIZE_FIELD = 8;

/**
 * Node.js 26 reads or writes a whole file in one trip to the thread pool. Here each step is still
 * an event of its own, so that a process can be killed between two steps.
 */
export function createFileJobs(binding: Calls): Readonly<Record<string, unknown>> {
  const call = (name: string, args: readonly unknown[], done: Done): void => {
    const request = new FSReqCallback();
    request.oncomplete = done;
    binding[name]!(...([...args, request] as never[]));
  };

  class ReadFileJob {
    ondone!: Done;
    readonly #openArgs: readonly unknown[];

    constructor(path: FilePath, flags: number) {
      this.#openArgs = [path, flags, 0o666];
    }

    /**
     * Returns the open descriptor and the size, as for a large file. Node.js then reads and closes
     * the file.
     */
    run(): void {
      call('open', this.#openArgs, (openError, descriptor) => {
        if (openError !== null) this.ondone(openError);
        else
          call('fstat', [descriptor, false], (statError, fields) => {
            if (statError !== null) this.ondone(statError);
            else this.ondone(null, undefined, descriptor, (fields as Float64Array)[SIZE_FIELD]);
          });
      });
    }
  }

  class WriteFileJob {
    ondone!: Done;
    readonly #openArgs: readonly unknown[];
    readonly #data: ArrayBufferView;

    constructor(path: FilePath, flags: number, mode: number, data: ArrayBufferView) {
      this.#openArgs = [path, flags, mode];
      this.#data = data;
    }

    run(): void {
      call('open', this.#openArgs, (openError, descriptor) => {
        const close = (writeError: Error | null): void => {
          call('close', [descriptor], (closeError) => {
            this.ondone(writeError ?? closeError);
          });
        };
        // A simulated write is never partial.
        if (openError !== null) this.ondone(openError);
        else call('writeBuffer', [descriptor, this.#data, 0, this.#data.byteLength, null], close);
      });
    }
  }

  class CpDirJob {
    ondone!: Done;
    readonly #args: readonly unknown[];

    constructor(...args: unknown[]) {
      this.#args = args;
    }

    run(): void {
      call('cpCopyDir', this.#args, (error) => {
        this.ondone(error);
      });
    }
  }

  return { ReadFileJob, WriteFileJob, CpDirJob };
}
