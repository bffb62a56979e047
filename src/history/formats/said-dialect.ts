import type { Dialect } from '../history.ts';

const COMMAND = /^;+ *splitbrain check((?: --[\w-]+(?: [\w-]+)?)*)/m;

/**
 * How a history is meant, as splitbrain writes it into a comment of its first lines: EDN itself cannot tell whether a read
 * of nil saw nothing or tells nothing. `; splitbrain check --nil-read value --cas-fail compare-if-said`
 */
export function saidDialect(head: string): Partial<Dialect> {
  const options = COMMAND.exec(head)?.[1] ?? '';
  const said = (name: string): string | undefined =>
    new RegExp(`--${name} ([\\w-]+)`).exec(options)?.[1];
  const [nilRead, casFail] = [said('nil-read'), said('cas-fail')];
  return {
    ...(nilRead === 'value' || nilRead === 'unknown' ? { nilRead } : {}),
    ...(casFail === 'no-effect' || casFail === 'compare-failed' || casFail === 'compare-if-said'
      ? { casFail }
      : {}),
  };
}
