import type { Fact, FactOrText } from '../../../util/index.ts';
import './no-eval.ts';
import { JOBS, TOO_LONG } from './jobs.ts';

export type Reply =
  | { readonly progress: Fact }
  | { readonly result: unknown }
  | { readonly error: FactOrText };

function reply(message: Reply): void {
  postMessage(message);
}

addEventListener('message', ({ data: [name, input] }: MessageEvent<[keyof typeof JOBS, never]>) => {
  try {
    const result = JOBS[name](input, (progress) => {
      reply({ progress });
    });
    reply({ result });
  } catch (error) {
    const { message, cause } = error as Error;
    reply({ error: cause === TOO_LONG ? TOO_LONG : message });
  }
});
