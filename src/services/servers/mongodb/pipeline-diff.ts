// MongoDB logs a pipeline update as a diff, but only where that is smaller than the new value.
import { writeBson } from './bson.ts';
import { isDocument, isIdentical, isList, toDocument } from './values.ts';
import type { Document, Value } from './values.ts';

/** The size of the fields that surround a diff in an oplog entry. */
const ENVELOPE_BYTES = 15;

export interface Changes {
  readonly updatedFields: Map<string, Value>;
  readonly removedFields: string[];
  readonly truncatedArrays: Document[];
}

interface Diff extends Changes {
  /** The diff as MongoDB encodes it. Only its size matters. */
  readonly encoded: Map<string, Value>;
}

export function toFields(value: Value | undefined): Document | null {
  if (isList(value)) return new Map(value.map((item, at) => [String(at), item]));
  return isDocument(value) ? value : null;
}

/** Returns the changes of a pipeline update, or null if MongoDB logs it as a replacement. */
export const diffDocuments = (before: Document, after: Document): Changes | null =>
  diff(before, after, [], ENVELOPE_BYTES);

function diff(before: Value, after: Value, path: readonly string[], extraBytes = 0): Diff | null {
  const [oldFields, fields] = [toFields(before), toFields(after)];
  if (oldFields === null || fields === null || isList(before) !== isList(after)) return null;
  const result: Diff = {
    updatedFields: new Map(),
    removedFields: [],
    truncatedArrays: [],
    encoded: new Map(),
  };
  const { updatedFields, removedFields, truncatedArrays, encoded } = result;
  const encode = (section: string, name: string, value: Value): void => {
    if (isList(after)) encoded.set(`u${name}`, value);
    else encoded.set(section, new Map(toFields(encoded.get(section))).set(name, value));
  };
  if (isList(after)) {
    encoded.set('a', true);
    if (fields.size < oldFields.size) {
      encoded.set('l', fields.size);
      truncatedArrays.push(toDocument({ field: path.join('.'), newSize: fields.size }));
    }
  } else
    for (const name of oldFields.keys())
      if (!fields.has(name)) {
        encode('d', name, false);
        removedFields.push([...path, name].join('.'));
      }
  for (const [name, value] of fields) {
    const previous = oldFields.get(name);
    if (previous !== undefined && isIdentical(previous, value)) continue;
    const nested = previous === undefined ? null : diff(previous, value, [...path, name]);
    if (nested === null) {
      encode(previous === undefined ? 'i' : 'u', name, value);
      updatedFields.set([...path, name].join('.'), value);
      continue;
    }
    encoded.set(`s${name}`, nested.encoded);
    for (const [field, one] of nested.updatedFields) updatedFields.set(field, one);
    removedFields.push(...nested.removedFields);
    truncatedArrays.push(...nested.truncatedArrays);
  }
  return writeBson(encoded).length + extraBytes < writeBson(fields).length ? result : null;
}
