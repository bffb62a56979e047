import './no-eval.ts';
import { isMapping, type Fact, type FactOrText } from '../../../util/index.ts';
import { JOBS } from './jobs.ts';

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
    reply({
      error: isMapping(cause) && 'template' in cause ? (cause as unknown as Fact) : message,
    });
  }
});
