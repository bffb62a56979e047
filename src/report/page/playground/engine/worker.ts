import './no-eval.ts';
import { JOBS } from './jobs.ts';

export type Reply =
  { readonly progress: string } | { readonly result: unknown } | { readonly error: string };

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
    reply({ error: (error as Error).message });
  }
});
