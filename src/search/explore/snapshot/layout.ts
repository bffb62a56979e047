import { EventQueue } from '../../../sim/engine/event-queue.ts';
import { LocalVariables } from '../../../sim/engine/local-variables.ts';
import { toldFieldsOf } from './class-fields.ts';

type Read = (object: object, into: unknown[], at: number) => number;

/** How the contents of an object are read and written back. */
export interface Layout {
  /** As `read`, what never changes in the object, but may lead to what does; absent: nothing. */
  readonly readConstants?: Read;
  /** Puts what may change into `into` from `at` on, and returns where it ends; null: nothing changes. */
  readonly read: Read | null;
  /** What is read are copies, and leads nowhere. */
  readonly copies?: true;
  /** Makes the object what it was when `from` was read, its contents standing from `start` to before `end`. */
  readonly write: (object: object, from: readonly unknown[], start: number, end: number) => void;
}

const CONSTANT: Layout = { read: null, write: () => undefined };

/** Of generators and iterators: they go on from where they are, whoever goes back. */
export const ONE_WAY: Layout = { ...CONSTANT };

export const ARRAY: Layout = {
  read: (object, into, at) => {
    const items = object as unknown[];
    const { length } = items;
    for (let index = 0; index < length; index += 1) into[at + index] = items[index];
    return at + length;
  },
  write: (object, from, start, end) => {
    const items = object as unknown[];
    const length = end - start;
    // To set the length takes longer.
    while (items.length > length) items.pop();
    for (let index = 0; index < length; index += 1) {
      const item = from[start + index];
      if (index === items.length || items[index] !== item) items[index] = item;
    }
  },
};

export const MAP: Layout = {
  read: (object, into, at) => {
    const map = object as Map<unknown, unknown>;
    if (map.size === 0) return at;
    let end = at;
    for (const [key, value] of map) {
      into[end] = key;
      into[end + 1] = value;
      end += 2;
    }
    return end;
  },
  write: (object, from, start, end) => {
    const map = object as Map<unknown, unknown>;
    if (isSameMap(map, from, start, end)) return;
    // In their order, too: a map is walked in it.
    map.clear();
    for (let at = start; at < end; at += 2) map.set(from[at], from[at + 1]);
  },
};

function isSameMap(
  map: ReadonlyMap<unknown, unknown>,
  from: readonly unknown[],
  start: number,
  end: number,
): boolean {
  if (start + 2 * map.size !== end) return false;
  if (start === end) return true;
  let at = start;
  for (const [key, value] of map) {
    if (from[at] !== key || from[at + 1] !== value) return false;
    at += 2;
  }
  return true;
}

export const SET: Layout = {
  read: (object, into, at) => {
    const set = object as Set<unknown>;
    if (set.size === 0) return at;
    let end = at;
    for (const item of set) {
      into[end] = item;
      end += 1;
    }
    return end;
  },
  write: (object, from, start, end) => {
    const set = object as Set<unknown>;
    if (isSameSet(set, from, start, end)) return;
    set.clear();
    for (let at = start; at < end; at += 1) set.add(from[at]);
  },
};

function isSameSet(
  set: ReadonlySet<unknown>,
  from: readonly unknown[],
  start: number,
  end: number,
): boolean {
  if (start + set.size !== end) return false;
  if (start === end) return true;
  let at = start;
  for (const item of set) {
    if (from[at] !== item) return false;
    at += 1;
  }
  return true;
}

type Fields = Record<string, unknown>;

/** Objects without a class, by their names: these may come and go. */
const PLAIN: Layout = {
  read: (object, into, at) => {
    let end = at;
    // The one way to walk fields without building a list of their names.
    for (const name in object) {
      into[end] = name;
      into[end + 1] = (object as Fields)[name];
      end += 2;
    }
    return end;
  },
  write: (object, from, start, end) => {
    if (writeNamed(object as Fields, from, start, end)) return;
    for (const name of Object.keys(object)) Reflect.deleteProperty(object, name);
    for (let at = start; at < end; at += 2) (object as Fields)[from[at] as string] = from[at + 1];
  },
};

/** False: it has other fields than then, or in another order. */
function writeNamed(object: Fields, from: readonly unknown[], start: number, end: number): boolean {
  let at = start;
  for (const name in object) {
    if (at >= end || from[at] !== name) return false;
    const value = from[at + 1];
    // Most never change, and some may not.
    if (object[name] !== value) object[name] = value;
    at += 2;
  }
  return at === end;
}

type Numbers = Int32Array | Float64Array;

const NUMBERS: Layout = {
  copies: true,
  read: (object, into, at) => {
    into[at] = (object as Numbers).slice();
    return at + 1;
  },
  write: (object, from, start) => {
    (object as Numbers).set(from[start] as Numbers);
  },
};

/** Null: one of its classes may keep fields that it does not tell. */
function ofClass(prototype: object): Layout | null {
  const told = toldFieldsOf(prototype);
  if (told === null) return null;
  const readConstants: Read = (object, into, at) =>
    told.reduce((end, fields) => fields.readConstants(object, into, end), at);
  const changing = told.filter(({ variables }) => variables.length > 0);
  const [first, ...others] = changing;
  if (first === undefined) return { ...CONSTANT, readConstants };
  if (others.length === 0)
    return { readConstants, read: first.readVariables, write: first.writeVariables };
  return {
    readConstants,
    read: (object, into, at) => {
      let end = at;
      for (const { readVariables } of changing) end = readVariables(object, into, end);
      return end;
    },
    write: (object, from, start) => {
      let at = start;
      for (const { writeVariables, variables } of changing) {
        writeVariables(object, from, at);
        at += variables.length;
      }
    },
  };
}

/** Most of its places are free. */
const QUEUE: Layout = {
  read: (object, into, at) => (object as EventQueue).copyTo(into, at),
  write: (object, from, start, end) => {
    (object as EventQueue).replaceBy(from, start, end);
  },
};

const VARIABLES: Layout = {
  read: (object, into, at) => (object as LocalVariables).copyTo(into, at),
  write: (object, from, start) => {
    (object as LocalVariables).replaceBy(from, start);
  },
};

const ARRAYS_OF_NUMBERS = [
  ...[Int8Array, Uint8Array, Int16Array, Uint16Array, Int32Array, Uint32Array],
  ...[Float32Array, Float64Array],
];

const layouts = new Map<object | null, Layout | null>([
  [null, PLAIN],
  [Object.prototype, PLAIN],
  [Array.prototype, ARRAY],
  [Map.prototype, MAP],
  [Set.prototype, SET],
  [EventQueue.prototype, QUEUE],
  [LocalVariables.prototype, VARIABLES],
  ...ARRAYS_OF_NUMBERS.map(({ prototype }): [object, Layout] => [prototype, NUMBERS]),
]);

/** Objects of these classes are left as they are. */
export function leaveAlone(...classes: readonly { readonly prototype: object }[]): void {
  for (const { prototype } of classes) layouts.set(prototype, CONSTANT);
}

/** Null: nobody can write back all that such an object is. */
export function layoutOf(object: object): Layout | null {
  const prototype = Object.getPrototypeOf(object) as object | null;
  let layout = layouts.get(prototype);
  if (layout === undefined) {
    const isOneWay = /Generator]|Iterator]/.test(Object.prototype.toString.call(object));
    layout = isOneWay ? ONE_WAY : ofClass(prototype!);
    layouts.set(prototype, layout);
  }
  return layout;
}
