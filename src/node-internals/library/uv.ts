import { getSystemErrorMap } from 'node:util';

/** libuv's numbers of errors on this system, by name: `ECONNREFUSED` is -111 on Linux. */
const numbers = new Map([...getSystemErrorMap()].map(([number, [name]]) => [name, number]));

export function errorNumber(name: string): number {
  return numbers.get(name) ?? numbers.get('EIO')!;
}
