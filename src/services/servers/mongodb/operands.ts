// MongoDB refuses these operands when it parses a command, even if no document matches.
import { isNumeric } from './arithmetic.ts';
import { fail } from './errors.ts';
import { isDocument, isList, isOfKnownType, isSpecial, formatValue, toNumber } from './values.ts';
import type { Value } from './values.ts';

/** MongoDB's error code, and a test that valid operands pass. */
type Rule = readonly [code: number, isValid: (operand: Value) => boolean];

const isCount = (value: Value | undefined): boolean =>
  isNumeric(value) && Number.isInteger(toNumber(value)) && toNumber(value) >= 0;
const isDirection = (value: Value): boolean => isNumeric(value) && Math.abs(toNumber(value)) === 1;
const isFilled = (value: Value): boolean => isDocument(value) && value.size > 0;
const listKeys = (value: Value): readonly string[] => (isDocument(value) ? [...value.keys()] : []);
const hasOnly = (names: string) => (value: Value) =>
  listKeys(value).every((name) => names.split(' ').includes(name));
const has = (name: string) => (value: Value) => !isDocument(value) || value.has(name);
const getField = (value: Value, name: string): Value | undefined =>
  isDocument(value) ? value.get(name) : undefined;
const toList = (value: Value): readonly Value[] => (isList(value) ? value : [value]);
const takes = (min: number, max = min): Rule => [
  16_020,
  (value) => toList(value).length >= min && toList(value).length <= max,
];
const forAll = (names: string, ...rules: Rule[]): Record<string, Rule[]> =>
  Object.fromEntries(names.split(' ').map((name) => [name, rules]));

const RULES: Readonly<
  Record<'query' | 'update' | 'stage' | 'expression', Record<string, Rule[] | undefined>>
> = {
  query: {
    ...forAll('$ne $gt $gte $lt $lte', [2, (value) => !isSpecial(value, 'regex')]),
    ...forAll('$in $nin', [
      2,
      (value) => toList(value).every((one) => !/^\$(?!ref$)/.test(listKeys(one)[0] ?? '')),
    ]),
    $not: [
      [2, (value) => isSpecial(value, 'regex') || listKeys(value)[0]?.startsWith('$') === true],
    ],
    $type: [[2, (value) => toList(value).every(isOfKnownType)]],
    $mod: [[2, (value) => isList(value) && value.length === 2 && value[0] !== 0]],
    $size: [[2, isCount]],
    $all: [[2, isList]],
    $elemMatch: [[2, isDocument]],
  },
  update: {
    ...forAll('$inc $mul', [14, isNumeric]),
    $pop: [[9, isDirection]],
    $pullAll: [[2, isList]],
    $rename: [[2, (value) => typeof value === 'string']],
    $currentDate: [[2, (value) => typeof value === 'boolean' || isDocument(value)]],
    $addToSet: [[14, (value) => isList(getField(value, '$each') ?? [])]],
    $push: [
      [2, (value) => isList(getField(value, '$each') ?? [])],
      [
        2,
        (value) =>
          getField(value, '$each') === undefined || hasOnly('$each $position $slice $sort')(value),
      ],
      [
        2,
        (value) =>
          [getField(value, '$sort') ?? 1].every((sort) => isDirection(sort) || isFilled(sort)),
      ],
    ],
  },
  stage: {
    $match: [[15_959, isDocument]],
    $limit: [
      [5_107_201, isCount],
      [15_958, (value) => toNumber(value) > 0],
    ],
    $skip: [[5_107_200, isCount]],
    $sort: [[15_976, isFilled]],
    $project: [[51_272, isFilled]],
    $count: [[40_157, (value) => typeof value === 'string' && value !== '']],
    $unset: [[31_119, (value) => toList(value).length > 0]],
    $sample: [[28_747, (value) => isCount(getField(value, 'size'))]],
    $unwind: [[28_818, (value) => formatValue(getField(value, 'path') ?? value).startsWith('"$')]],
    $lookup: [
      [40_415, hasOnly('from as localField foreignField let pipeline')],
      [
        9,
        (value) =>
          has('pipeline')(value) || (has('localField')(value) && has('foreignField')(value)),
      ],
    ],
    $group: [
      [15_955, has('_id')],
      [40_235, (value) => listKeys(value).every((name) => !name.includes('.'))],
      [
        40_234,
        (value) =>
          listKeys(value).every((name) => name === '_id' || isFilled(getField(value, name)!)),
      ],
    ],
  },
  expression: {
    ...forAll(
      '$eq $ne $gt $gte $lt $lte $cmp $subtract $divide $mod $pow $in $arrayElemAt $split $setDifference',
      takes(2),
    ),
    ...forAll(
      '$not $abs $ceil $floor $sqrt $size $type $toUpper $toLower $strLenCP $first $last',
      takes(1),
    ),
    $substrCP: [takes(3)],
    $ifNull: [[1_257_300, (value) => toList(value).length >= 2]],
    $cond: [
      [16_020, (value) => isDocument(value) || toList(value).length === 3],
      [17_083, hasOnly('if then else')],
      [17_080, has('if')],
      [17_081, has('then')],
      [17_082, has('else')],
    ],
    $convert: [[9, hasOnly('input to onError onNull')]],
    $filter: [[28_647, hasOnly('input as cond limit')]],
    $map: [
      [16_879, hasOnly('input as in')],
      [16_882, has('in')],
    ],
  },
};

export function checkOperand(kind: keyof typeof RULES, name: string, operand: Value): void {
  if (!name.startsWith('$')) return;
  for (const [code, isValid] of RULES[kind][name] ?? [])
    if (!isValid(operand)) fail(code, `Invalid argument to ${name}: ${formatValue(operand)}`);
}
