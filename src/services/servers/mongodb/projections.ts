import { badValue, notSimulated } from './errors.ts';
import { expressionOf } from './expressions.ts';
import type { Variables } from './expressions.ts';
import { elementTest } from './filters.ts';
import { changed, partsOf } from './paths.ts';
import { isDocument, isList, isNumber } from './values.ts';
import type { Document, Value } from './values.ts';

export type Projection = (document: Document, variables: Variables) => Document;

/** Compiles a projection for `find` or `$project`. */
export function projectionOf(fields: Document): Projection {
  const flat = flatten(fields);
  const asked = flat.filter(([path]) => path !== '_id');
  const isExcluding =
    asked.length > 0
      ? asked.every(([, value]) => isNo(value) || isSlice(value))
      : isNo(fields.get('_id'));
  if (!isExcluding && asked.some(([, value]) => isNo(value)))
    throw badValue('Cannot do exclusion on a field in inclusion projection');
  const kept = tree(
    flat
      .filter(([, value]) => isYes(value) || isFind(value) || isSlice(value))
      .map(([path]) => path),
  );
  const hasId = fields.has('_id') ? isYes(fields.get('_id')) : true;
  const computed = flat.filter(([, value]) => !isYes(value) && !isNo(value)).map(computing);
  return (document, variables) => {
    let result = document;
    if (isExcluding) {
      for (const [path, value] of flat)
        if (isNo(value)) result = changed(result, path, () => undefined);
    } else {
      const id = document.get('_id');
      const rest = [...(included(document, kept) as Document)].filter(([name]) => name !== '_id');
      result = new Map([...(hasId && id !== undefined ? [['_id', id] as const] : []), ...rest]);
    }
    for (const compute of computed) result = compute(result, document, variables);
    return result;
  };
}

const isYes = (value: Value | undefined): boolean =>
  value === true || (isNumber(value) && Number(value) !== 0);
const isNo = (value: Value | undefined): boolean =>
  value === false || (isNumber(value) && Number(value) === 0);
const operatorOf = (value: Value | undefined): string =>
  isDocument(value) ? ([...value.keys()][0] ?? '') : '';
const isSlice = (value: Value): boolean =>
  operatorOf(value) === '$slice' && !isExpressionSlice(value as Document);
/**
 * `{ $slice: ['$items', 1] }` is an aggregation expression, whereas `{ $slice: [1, 2] }` is the
 * projection operator.
 */
const isExpressionSlice = (value: Document): boolean => {
  const operand = value.get('$slice');
  return isList(operand) && !isNumber(operand[0]);
};
const isFind = (value: Value): boolean => operatorOf(value) === '$elemMatch';

/** Flattens `{ a: { b: 1 } }` to `{ 'a.b': 1 }`. */
function flatten(fields: Document, before = ''): readonly (readonly [path: string, Value])[] {
  return [...fields].flatMap(([name, value]) => {
    if (name.endsWith('.$') || name === '$') throw notSimulated('$ in a projection');
    return isDocument(value) && !operatorOf(value).startsWith('$')
      ? flatten(value, `${before}${name}.`)
      : [[`${before}${name}`, value] as const];
  });
}

/** A tree of included fields, in which null includes the whole value. */
type Tree = ReadonlyMap<string, Tree | null>;

function tree(paths: readonly string[]): Tree {
  const names = new Map<string, string[]>();
  for (const path of paths) {
    const [name, ...rest] = partsOf(path);
    names.set(name!, [...(names.get(name!) ?? []), ...(rest.length > 0 ? [rest.join('.')] : [])]);
  }
  return new Map([...names].map(([name, below]) => [name, below.length > 0 ? tree(below) : null]));
}

function included(value: Value, kept: Tree): Value | undefined {
  if (isList(value))
    return value.flatMap((one) => {
      const within = included(one, kept);
      return within === undefined ? [] : [within];
    });
  if (!isDocument(value)) return undefined;
  return new Map(
    [...value].flatMap(([name, one]) => {
      const below = kept.get(name);
      const within = below === null ? one : below === undefined ? undefined : included(one, below);
      return within === undefined ? [] : [[name, within] as const];
    }),
  );
}

type Computing = (result: Document, document: Document, variables: Variables) => Document;

function computing([path, value]: readonly [string, Value]): Computing {
  if (isFind(value)) {
    const holds = elementTest((value as Document).get('$elemMatch')!);
    return (result) =>
      changed(result, path, (list) => {
        const first = isList(list) ? list.find(holds) : undefined;
        return first === undefined ? undefined : [first];
      });
  }
  if (isSlice(value)) {
    const operand = (value as Document).get('$slice')!;
    const [from, length] = isList(operand) ? operand.map(Number) : [Number(operand)];
    return (result) =>
      changed(result, path, (list) => {
        if (!isList(list)) return list;
        if (length !== undefined) return list.slice(from).slice(0, length);
        return from! < 0 ? list.slice(from) : list.slice(0, from);
      });
  }
  const expression = expressionOf(value);
  return (result, document, variables) => {
    const computed = expression(new Map([...variables, ['ROOT', document], ['CURRENT', document]]));
    return changed(result, path, () => computed);
  };
}
