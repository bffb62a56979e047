// Seeded random queries on collections with one index, which decides the order of the results.
const INDEXES = [
  { a: 1 },
  { a: -1, b: 1 },
  { list: 1 },
  { b: 1, list: -1 },
  [{ a: 1 }, { sparse: true }],
  [{ b: 1 }, { partialFilterExpression: { a: { $exists: true } } }],
];
const QUERIES_PER_INDEX = 25;

module.exports = ({ items, fill, format }) => {
  let state = 1;
  const below = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
  const pick = (...choices) => choices[below(choices.length)];
  const value = () => pick(0, 1, 2, 3, 1.5, 'x', null);
  const condition = () =>
    pick(
      value(),
      value(),
      { [pick('$gt', '$gte', '$lt', '$lte')]: below(4) },
      { $gte: below(2), $lt: 2 + below(2) },
      { $in: [value(), value()] },
      { $ne: value() },
      { $exists: pick(true, false) },
    );
  const some = (fields) => Object.fromEntries(Object.entries(fields).filter(() => below(3) > 0));
  const documents = Array.from({ length: 30 }, (_, at) => ({
    _id: (at * 7) % 30,
    ...some({ a: value(), b: value(), list: [below(4), below(4)] }),
  }));
  const probes = {};
  for (const [at, index] of INDEXES.entries()) {
    probes[`index ${format(index)}`] = () => fill(documents, index);
    for (let count = 0; count < QUERIES_PER_INDEX; count += 1) {
      const filter = Object.fromEntries(
        [0, 1].slice(below(2)).map(() => [pick('a', 'b', 'list'), condition()]),
      );
      const sort = pick({}, {}, { [pick('a', 'b', 'list')]: pick(1, -1) });
      // A sort promises no order for equal values, so only the values are compared.
      const [field = '_id'] = Object.keys(sort);
      const toKey = ({ [field]: key = null }) =>
        Array.isArray(key) ? (sort[field] > 0 ? Math.min(...key) : Math.max(...key)) : key;
      probes[`${at} ${format(filter)} ${format(sort)}`] = () =>
        items
          .find(filter, { sort })
          .map((one) => [toKey(one)])
          .toArray()
          .then((keys) => keys.flat());
    }
  }
  return probes;
};
