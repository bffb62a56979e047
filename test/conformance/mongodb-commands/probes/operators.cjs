// Query, update and aggregation operators.
const { Decimal128, Double, Long, ObjectId, Timestamp, MinKey } = require('mongodb');

const m = (text) => Decimal128.fromString(text);
const d = (number) => new Double(number);
const L = (text) => Long.fromString(String(text));
const DATE = new Date('2024-02-29T13:04:05.006Z');
const ID = new ObjectId('65a0000000000000000000aa');

const DOCUMENTS = [
  { _id: 1, n: 1, s: 'Ab\n', list: [1, 2], rows: [{ a: 1, b: 2 }, { a: 2 }], at: new Timestamp({ t: 1, i: 2 }) },
  { _id: 2, n: m('1.00'), s: 'é', list: [], rows: [], at: new Timestamp({ t: 256, i: 1 }) },
  { _id: 3, n: m('9.5'), s: '\u{1f600}', list: [[1], null], rows: [1] },
  { _id: 4, n: d(10), s: '\uff5e', list: null, rows: { a: 1 } },
  { _id: 5, n: NaN, s: /a/ },
  { _id: 6, n: L('9007199254740993') },
];

const FILTERS = [
  { n: 1 }, { n: m('10') }, { n: { $gt: m('2') } }, { n: { $lt: 5 } }, { n: { $gte: NaN } }, { n: 9007199254740992 },
  { n: { $type: 'double' } }, { n: { $type: 'bogus' } }, { n: { $mod: [2, 1] } }, { n: { $mod: [0, 1] } }, { n: { $mod: [2] } },
  { n: { $gt: new MinKey() } }, { n: { $bitsAllSet: 1 } }, { n: { $not: 1 } }, { n: { $not: {} } }, { n: { $in: [{ $gt: 1 }] } },
  { n: { $gt: 1, a: 1 } }, { n: { $options: 'i' } }, { s: { $ne: /a/ } }, { s: /a/ }, { s: /b$/ }, { s: { $regex: '(?i)ab' } },
  { s: { $regex: '\\Aab', $options: 'i' } }, { s: { $regex: '(' } }, { s: /^.$/ }, { s: { $regex: '^\\p{L}$' } }, { s: { $regex: '[[:upper:]]' } },
  { s: { $regex: 'A\\-?b' } }, { s: { $regex: 'A++' } }, { s: { $gt: '\uff5e' } },
  { list: null }, { list: [] }, { list: [1] }, { list: { $size: -1 } }, { list: { $size: '1' } }, { list: { $all: 1 } }, { list: { $elemMatch: 1 } },
  { list: { $elemMatch: {} } }, { 'list.0': 1 }, { 'list.0': null }, { 'rows.b': null }, { 'rows.a': { $ne: null } }, { 'rows.0.a': null },
  { at: { $gt: new Timestamp({ t: 2, i: 0 }) } }, { $or: [1] }, { $not: { n: 1 } }, { $where: 'true' }, { $expr: '$$bogus' },
  { rows: { $ref: 'a', $id: 1 } },
];

const FINDS = [
  { sort: { n: 1, _id: 1 } }, { sort: { s: 1, _id: 1 } }, { sort: { list: 1, _id: 1 } }, { sort: { 'rows.a': -1, _id: 1 } }, { sort: { n: 2 } }, { sort: { n: 'asc' } },
];

const PROJECTIONS = [
  { n: 1, s: 0 }, { n: 0, s: 1 }, { rows: 1, 'rows.a': 1 }, { 'rows.a': 1, rows: 1 }, { 'rows.a': 0, at: 0 }, { 'rows.c': '$n' }, { rows: {} }, { $n: 1 }, { '': 1 },
  { _id: 1 }, { _id: 1, rows: 0, at: 0 }, { list: { $slice: -1 }, n: 1 }, { rows: { $elemMatch: { a: 2 } }, s: 1 }, { n: 'text' }, { 'list.$': 1 },
];

/** Updates of `TARGET`, with further fields of the statement. */
const TARGET = { _id: 1, i: 2147483647, l: L('9223372036854775807'), m: m('1.10'), list: [1, { a: 1 }] };
const UPDATES = [
  [{ $inc: { m: m('0.205') } }], [{ $inc: { m: 1 } }], [{ $inc: { m: 0.1 } }], [{ $inc: { i: m('0.5'), x: m('1.0') } }], [{ $mul: { m: m('3.0'), x: m('2.5') } }],
  [{ $inc: { i: 1 } }], [{ $inc: { l: 1 } }], [{ $inc: { i: d(1) } }], [{ $mul: { x: 1.5, y: L(2) } }], [{ $max: { m: 2 }, $min: { i: m('3') } }],
  [{ $set: { i: L(2147483647) } }], [{ $set: { m: m('1.1') } }], [{ $inc: { i: '1' } }, { q: { _id: 0 } }], [{ $bit: { i: { and: 6 } } }],
  [{ $set: {} }], [{ $set: 1 }], [{ $set: { '': 1 } }], [{ $set: { 'a..b': 1 } }], [{ $set: { $a: 1 } }], [{ $set: { a: { $b: 1 } } }], [{ $set: { a: 1 }, b: 1 }], [{ b: 1, $set: { a: 1 } }],
  [{ $unset: { _id: 1 } }], [{ $unset: { 'list.0': 1, 'i.x': 1 } }], [{ $set: { 'list.3': 1 } }], [{ $set: { 'list.a': 1 } }], [{ $set: { b: 1, 10: 1, 9: 1, a: 1 } }],
  [{ $rename: { i: 'm' } }], [{ $rename: { i: 'i' } }], [{ $rename: { i: 1 } }], [{ $rename: { 'list.1.a': 'b' } }], [{ $rename: { i: 'x' }, $set: { x: 1 } }],
  [{ $push: { i: 1 } }], [{ $push: { list: { $each: 1 } } }], [{ $push: { list: { $each: [5], $position: -1 } } }], [{ $push: { list: { $each: [], $bogus: 1 } } }], [{ $push: { list: { $each: [], $sort: 2 } } }],
  [{ $addToSet: { list: { $each: 1 } } }], [{ $addToSet: { list: d(1) } }], [{ $pop: { list: 2 } }], [{ $pop: { i: 1 } }], [{ $pull: { i: 1 } }], [{ $pull: { list: { a: 1 } } }], [{ $pullAll: { list: 1 } }],
  [{ $currentDate: { a: 1 } }], [{ $set: { 'list.$': 1 } }], [{ $set: { 'list.$[x]': 1 } }], [{ $set: { a: 1 } }, { arrayFilters: [{ x: 1 }] }],
  [{ $set: { 'list.$[x]': 7 } }, { arrayFilters: [{ $or: [{ x: 1 }, { 'x.a': 1 }] }] }], [{ $set: { 'list.$[]': 1, 'list.0': 2 } }],
  [[{ $match: {} }]], [[{ $set: { a: '$$c' } }], { c: { c: 5 } }], [[{ $project: { _id: 0, i: 1 } }]], [{ _id: 2 }], [{}],
  [{ a: 1 }, { q: { _id: 2, b: 1 }, upsert: true }], [{ $set: { a: 1 } }, { q: { _id: 2, z: 1, s: /a/, b: { $in: [1] }, c: { $all: [2] }, $or: [{ e: 1 }] }, upsert: true }],
  [{ $set: { a: 1 } }, { q: { _id: 2, b: 1, 'b.c': 1 }, upsert: true }], [{ $setOnInsert: { _id: 3 } }, { q: { _id: 2 }, upsert: true }], [{ $set: { _id: [1] } }, { q: { a: 5 }, upsert: true }],
];

const EXPRESSIONS = {
  $add: [[m('0.1'), m('0.20')], [m('1'), 0.1], [m('9999999999999999999999999999999999'), m('1.5')], [m('Infinity'), 1], [1.5, 1.5], [2147483647, 1], [L('9223372036854775807'), 1], [1, 'a'], [DATE, 1.5], [DATE, DATE], [1, null]],
  $subtract: [[m('1.00'), 1], [L('9007199254740993'), 2], [DATE, DATE], [DATE, null], [1, DATE], [1], ['a', 1]],
  $multiply: [[m('19.99'), 3], [m('1.5'), m('-0.10')], [65536, 65536], [L(2), 1.5], ['a', 1]],
  $divide: [[m('1'), 3], [m('10.00'), m('4')], [m('1E+2'), m('1')], [m('2'), m('3')], [4, 2], [1, 0], [m('1'), 0], ['a', 1]],
  $mod: [[m('10.5'), 3], [-7, 2], [L(7), 2], [5.5, 2], [1, 0]],
  $round: [[m('2.345'), 2], [m('2.5')], [m('2'), 2], [2.5], [2.675, 2], [1e-7, 2], [1250, -2], [-2.5, 0], ['a']],
  $trunc: [[m('-2.789'), 1], [2.789, 2], [15, -1]],
  $floor: [m('-1.5'), 1.5, 'a'], $ceil: [m('1.5'), L(1)], $abs: [m('-1.50'), -2147483648],
  $pow: [[2, 10], [2, 40], [2, -1], [0, -1], [m('2'), 2]], $sqrt: [4, -1],
  $sum: [[m('1.10'), 2, 'a'], [0.1, 0.2, 0.3], [[1, 2]], [[1], 2]], $avg: [[m('1.10'), 2], [1, 3], []], $max: [[m('2'), 10, null]],
  $eq: [[m('1.0'), 1], [m('0.1'), 0.1], ['$absent', null], [1]], $gt: [[null, '$absent']], $cmp: [[NaN, 0]],
  $and: [[m('0')], [0, { $divide: [1, '$zero'] }]], $ifNull: [[1, { $divide: [1, '$zero'] }], [1]],
  $cond: [[1, 2], { if: 1, then: 2 }, { if: 1, then: 2, else: 3, bogus: 1 }], $switch: [{ branches: [{ case: '$zero', then: 1 }] }],
  $toDecimal: ['1.50', 0.1, 2.5, 3, 'a', true], $toDouble: [m('1.5'), '1e3', '', 1, DATE], $toInt: [m('2.9'), '1.5', '12', 3e10, true, DATE], $toLong: ['9007199254740993', 1.9, DATE],
  $toString: [m('1.50'), m('1E+3'), m('1E-10'), 1.5, d(2), 1e21, ID, DATE, true], $toBool: [0, ''], $toObjectId: [ID.toHexString(), 'a'],
  $toDate: [ID, L(5), 5, '2024-02-29', '2024-02-29T10:00:00', '2024-02-29T10:00:00+02:00', 'a', 'March 1, 2024'],
  $convert: [{ input: 'a', to: 'int', onError: -1 }, { input: null, to: 'int', onNull: 0 }],
  $type: [m('1'), 3e10, d(1), '$absent'], $isNumber: [m('1')],
  $concat: [['a', 1], ['a', null]], $toUpper: ['éa', 1], $strLenCP: [null], $substrCP: [['héllo', 1, 2], ['a', -1, 1]], $split: [['a', ''], [1, 'a']],
  $trim: [{ input: ' a ' }], $regexMatch: [{ input: 'Ab', regex: '^a', options: 'i' }],
  $size: ['$absent'], $in: [[1, '$absent']], $arrayElemAt: [[[1], 5], [[1], 0.5], [1, 0], [[1, 2], { $divide: [2, 2] }]], $first: [1, [[]]], $slice: [[[1, 2], 0, 0], [1, 1]],
  $concatArrays: [[[1], 1]], $setUnion: [[[3, 1], [2, 1]], [[1], 1]], $setIntersection: [[[3, 1, 2], [2, 3]], [null, [1]]], $setDifference: [[[3, 1, 2], [1]], [null, [1]]],
  $filter: [{ input: [1, 2, 3], cond: true, limit: 2 }, { input: 1, cond: true }, { input: [], cond: true, bogus: 1 }], $map: [{ input: 1, in: 1 }, { input: [1] }], $reduce: [{ input: 1, initialValue: 0, in: 1 }],
  $mergeObjects: [[{ a: 1 }, 1]], $objectToArray: [1], $arrayToObject: [[[1]]], $year: [ID, 'a', { date: DATE }, { date: DATE, timezone: '+02:00' }],
  $dateToString: [{ date: DATE, timezone: 'UTC' }, { date: 'a' }, { date: DATE, timezone: 'Europe/Paris' }], $bogus: [1],
};

const PIPELINES = [
  [{ $group: { _id: null, sum: { $sum: '$n' }, avg: { $avg: '$n' }, max: { $max: '$n' } } }],
  [{ $group: { _id: '$n', count: { $count: {} } } }, { $sort: { _id: 1 } }],
  [{ $group: { n: { $sum: 1 } } }], [{ $group: { _id: 1, n: 1 } }], [{ $group: { _id: 1, 'a.b': { $sum: 1 } } }], [{ $group: { _id: 1, n: { $sum: [1, 2] } } }],
  [{ $limit: 0 }], [{ $limit: '1' }], [{ $skip: -1 }], [{ $sort: {} }], [{ $match: 1 }], [{ $project: {} }], [{ $count: '' }], [{ $unwind: 'list' }], [{ $unset: [] }], [{}], [{ $skip: 1, $limit: 1 }],
  [{ $sample: { size: -1 } }], [{ $replaceWith: '$n' }], [{ $set: { a: { $add: [1], b: 1 } } }], [{ $lookup: { from: 'items', as: 'a' } }], [{ $lookup: { from: 'items', as: 'a', pipeline: [], bogus: 1 } }],
  [{ $set: { rows: { c: 1 } } }, { $project: { rows: 1 } }], [{ $set: { 'n.c': 1, 'rows.c': '$_id' } }, { $project: { n: 1, rows: 1 } }], [{ $unset: 'rows.a' }, { $project: { rows: 1 } }],
  [{ $unwind: { path: '$list', includeArrayIndex: 'i' } }, { $project: { i: 1 } }], [{ $project: { a: '$rows.a', b: '$list.0' } }],
  [{ $match: { _id: 0 } }, { $set: { a: '$$bogus' } }], [{ $out: 'copy' }],
];

module.exports = ({ items, fill, run, format }) => {
  const read = async (command) => (await run(command)).cursor.firstBatch;
  const aggregate = (pipeline) => read({ aggregate: 'items', pipeline, cursor: {} });
  const findIds = async (fields) => (await read({ find: 'items', ...fields })).map(({ _id }) => _id);
  const label = (kind, inputs, probe) =>
    Object.fromEntries(inputs.map((input) => [`${kind} ${format(input)}`, () => probe(input)]));
  const expressions = Object.entries(EXPRESSIONS).flatMap(([name, operands]) =>
    operands.map((operand) => ({ [name]: operand })),
  );
  return {
    insert: () => fill(DOCUMENTS),
    ...label('filter', FILTERS, (filter) => findIds({ filter })),
    ...label('find', FINDS, findIds),
    ...label('projection', PROJECTIONS, (projection) => read({ find: 'items', limit: 1, projection })),
    ...label('pipeline', PIPELINES, (pipeline) => aggregate([{ $limit: 4 }, ...pipeline])),
    ...label('expression', expressions, async (value) => {
      const pipeline = [{ $limit: 1 }, { $set: { zero: { $subtract: ['$_id', 1] } } }, { $project: { value } }];
      return (await aggregate(pipeline))[0].value;
    }),
    ...label('update', UPDATES, async ([u, fields]) => {
      await items.bulkWrite([{ deleteMany: { filter: {} } }, { insertOne: TARGET }], { writeConcern: { w: 1 } });
      const { nModified } = await run({ update: 'items', updates: [{ q: {}, u, ...fields }], writeConcern: { w: 1 } });
      return [nModified, (await read({ find: 'items' })).at(-1)];
    }),
  };
};
