import { getSystemErrorMap } from 'node:util';

/**
 * The libuv error numbers of this platform, by name. For example, `ECONNREFUSED` is -111 on Linux.
 */
const numbers = new Map([...getSystemErrorMap()].map(([number, [name]]) => [name, number]));

export function getErrorNumber(name: string): number {
  return numbers.get(name) ?? numbers.get('EIO')!;
}
