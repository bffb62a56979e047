import { unsupported } from './errors.ts';
import type { Method } from './methods.ts';
import type { AmqpReader, Table } from './tables.ts';

export type MethodHandler = readonly [id: number, handle: (reader: AmqpReader) => void];

export function on<V>({ id, read }: Method<V>, handle: (values: V) => void): MethodHandler {
  return [
    id,
    (reader) => {
      handle(read(reader));
    },
  ];
}

export function rejectArguments(table: Table, supported: string): void {
  const name = [...table.keys()].find((field) => field !== supported);
  if (name !== undefined) throw unsupported(`argument ${name}`);
}
