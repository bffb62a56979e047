import type { Fact } from '../../../util/index.ts';
import { t, translate } from '../../texts/translate.ts';
import type { JOBS, Source } from './jobs.ts';
import { openScenario, type OpenScenario } from './open-scenario.ts';
import type { Reply } from './worker.ts';
import SimulatorWorker from './worker.ts?worker&inline';

type Jobs = typeof JOBS;

/** The error of a job that was stopped, or replaced by another. */
export class Cancellation extends Error {}

const MAX_SILENCE_MS = 60_000;

/** Runs one job at a time in a web worker, so that no scenario can block the page. */
export class Engine {
  #worker = new SimulatorWorker();
  #reject: ((error: Error) => void) | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Stops the current job, if there is one. */
  cancel(error: Error = new Cancellation()): void {
    const reject = this.#reject;
    if (reject === null) return;
    this.#finish();
    this.#worker.terminate();
    this.#worker = new SimulatorWorker();
    reject(error);
  }

  call<Name extends keyof Jobs>(
    name: Name,
    input: Parameters<Jobs[Name]>[0],
    onProgress?: (text: Fact) => void,
  ): Promise<ReturnType<Jobs[Name]>> {
    this.cancel();
    return new Promise((resolve, reject) => {
      this.#reject = reject;
      this.#worker.onmessage = ({ data }: MessageEvent<Reply>) => {
        if ('progress' in data) {
          this.#restartTimer();
          onProgress?.(data.progress);
          return;
        }
        this.#finish();
        if ('error' in data) reject(new Error(translate(data.error)));
        else resolve(data.result as ReturnType<Jobs[Name]>);
      };
      this.#worker.onerror = ({ message }) => {
        this.cancel(new Error(t('The simulator failed: {message}', { message })));
      };
      this.#worker.postMessage([name, input]);
      this.#restartTimer();
    });
  }

  async run(source: Source): Promise<OpenScenario> {
    return openScenario(source, await this.call('run', source));
  }

  #restartTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.cancel(
        new Error(
          t('The run was stopped after {time}. Shorten it, or use the command line.', {
            time: `${MAX_SILENCE_MS / 1_000} s`,
          }),
        ),
      );
    }, MAX_SILENCE_MS);
  }

  #finish(): void {
    clearTimeout(this.#timer);
    this.#reject = null;
  }
}
