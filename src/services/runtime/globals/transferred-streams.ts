// The host would connect a transferred stream through its own ports, which deliver in real time.

import { types } from 'node:util';

import {
  receiveReadableStream,
  receiveWritableStream,
  sendStream,
} from '../../node-internals/index.ts';

type Stream = ReadableStream | WritableStream | TransformStream;

/** Takes the place of a stream in a message, and has a port for each of its sides. */
export interface StreamPorts {
  readable?: object;
  writable?: object;
}

export type CreateChannel = () => { readonly port1: object; readonly port2: object };

export function isStream(value: unknown): value is Stream {
  return [ReadableStream, WritableStream, TransformStream].some((type) => value instanceof type);
}

/** Locks the stream, and connects it to new ports. */
export function detachStream(stream: Stream, createChannel: CreateChannel): StreamPorts {
  const sides = 'locked' in stream ? [stream] : [stream.readable, stream.writable];
  if (sides.some(({ locked }) => locked))
    throw new DOMException('Cannot transfer a locked stream', 'DataCloneError');
  const ports: StreamPorts = {};
  for (const side of sides) {
    const { port1, port2 } = createChannel();
    sendStream(side, port1);
    ports['getReader' in side ? 'readable' : 'writable'] = port2;
  }
  return ports;
}

export function attachStream({ readable, writable }: StreamPorts): Stream {
  if (writable === undefined) return receiveReadableStream(readable!);
  if (readable === undefined) return receiveWritableStream(writable);
  return Object.defineProperties(new TransformStream(), {
    readable: { value: receiveReadableStream(readable) },
    writable: { value: receiveWritableStream(writable) },
  });
}

/** Copies the containers in `value`, with the replacement that `find` returns for any object. */
export function substitute(
  value: unknown,
  find: (original: object) => object | undefined,
  copies: Map<object, object> = new Map(),
): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = copies.get(value) ?? find(value);
  if (known !== undefined) return known;
  const visit = (child: unknown): unknown => substitute(child, find, copies);
  const fill = <T extends object>(copy: T, add: (copy: T) => void): T => {
    copies.set(value, copy);
    add(copy);
    return copy;
  };
  if (types.isMap(value))
    return fill(new Map(), (copy) => {
      for (const [key, child] of value) copy.set(visit(key), visit(child));
    });
  if (types.isSet(value))
    return fill(new Set(), (copy) => {
      for (const child of value) copy.add(visit(child));
    });
  const isPlain = [null, Object.prototype].includes(Reflect.getPrototypeOf(value));
  if (!Array.isArray(value) && !isPlain) return value;
  return fill<object>(Array.isArray(value) ? new Array(value.length) : {}, (copy) => {
    for (const [key, child] of Object.entries(value)) Reflect.set(copy, key, visit(child));
  });
}
