// Stored data is validated after its upgrade, so these functions keep a value of the wrong type.

import { isMapping } from '../util/index.ts';
import { upgradeName } from './old-names.ts';

export type Data = Readonly<Record<string, unknown>>;
type Change = (value: unknown) => unknown;

/** Changes the fields that are present. */
export function changeFields(data: Data, changes: Readonly<Record<string, Change>>): Data {
  const changed = Object.entries(changes)
    .filter(([key]) => data[key] !== undefined)
    .map(([key, change]) => [key, change(data[key])] as const);
  return { ...data, ...Object.fromEntries(changed) };
}

/** Appends the missing fields. */
export function withDefaults(data: Data, defaults: Data): Data {
  return { ...data, ...defaults, ...data };
}

export function ifMapping(change: (data: Data) => unknown): Change {
  return (value) => (isMapping(value) ? change(value) : value);
}

export function inFields(changes: Readonly<Record<string, Change>>): Change {
  return ifMapping((data) => changeFields(data, changes));
}

export function inItems(change: Change): Change {
  return (value) => (Array.isArray(value) ? value.map((item) => change(item)) : value);
}

export function inValues(change: Change): Change {
  return ifMapping((data) =>
    Object.fromEntries(Object.entries(data).map(([key, value]) => [key, change(value)])),
  );
}

export function rename(value: unknown): unknown {
  return typeof value === 'string' ? upgradeName(value) : value;
}

export function renameKeys(value: unknown): unknown {
  if (!isMapping(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [upgradeName(key), one]));
}

export function asMapping(value: unknown): Data {
  return isMapping(value) ? value : {};
}

export function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
