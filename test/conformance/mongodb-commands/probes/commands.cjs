// Command fields, limits, transactions and the catalog.
const { ObjectId } = require('mongodb');

const nest = (depth) => (depth === 0 ? 1 : { a: nest(depth - 1) });
const find = (fields) => ({ find: 'items', ...fields });
const insert = (...documents) => ({ insert: 'items', documents });
const update = (fields) => ({
  update: 'items',
  updates: [{ q: {}, u: { $set: { a: 1 } }, ...fields }],
});
const modify = (fields) => ({ findAndModify: 'items', ...fields });
const index = (key, fields) => ({
  createIndexes: 'items',
  indexes: [{ key, name: 'new', ...fields }],
});

/** Commands that run on one document and an index on `a`. Only their success is compared. */
const COMMANDS = [
  find({ bogus: 1 }),
  find({ bogus: false }),
  find({ filter: 5 }),
  find({ filter: null, sort: null, limit: null }),
  find({ limit: -1 }),
  find({ skip: -1 }),
  find({ limit: '1' }),
  find({ batchSize: -1 }),
  find({ singleBatch: 1 }),
  find({ maxTimeMS: -1 }),
  find({ maxTimeMS: 1.5 }),
  find({ maxTimeMS: '5' }),
  find({ maxTimeMS: 2 ** 31 }),
  find({ maxTimeMS: 0, comment: { any: 1 }, allowDiskUse: true, noCursorTimeout: true }),
  find({ allowPartialResults: true, returnKey: false, showRecordId: false }),
  find({ hint: 5 }),
  find({ hint: {} }),
  find({ collation: { locale: 'simple' } }),
  find({ collation: { locale: 'en', strength: 2 } }),
  find({ returnKey: true }),
  find({ min: { a: 0 }, hint: 'a_1' }),
  find({ awaitData: true }),
  find({ ordered: true }),
  find({ bypassDocumentValidation: true }),
  find({ writeConcern: { w: 1 } }),
  find({ apiVersion: '2' }),
  find({ apiStrict: true }),
  { distinct: 'items', key: 'a', apiVersion: '1', apiStrict: true },
  { count: 'items', apiVersion: '1', apiStrict: true },
  { find: 5 },
  { find: '' },
  { count: 'items', bogus: 1 },
  { count: 'items', limit: -1 },
  { distinct: 'items' },
  { aggregate: 'items', pipeline: [] },
  { aggregate: 'items', pipeline: {}, cursor: {} },
  { aggregate: 'items', pipeline: [], cursor: {}, bogus: 1 },
  { aggregate: 'items', pipeline: [], cursor: {}, writeConcern: { w: 1 } },
  { aggregate: 1, pipeline: [{ $match: {} }], cursor: {} },
  { ping: 1, bogus: 1 },
  { bogus: 1 },
  { insert: 'items' },
  { insert: 'a$b', documents: [{}] },
  { insert: 'system.x', documents: [{}] },
  { insert: 'x'.repeat(260), documents: [{}] },
  insert(),
  { ...insert({}), hint: 'a_1' },
  { ...insert({}), bypassDocumentValidation: true },
  insert({ _id: [1] }),
  insert({ _id: /a/ }),
  insert({ _id: { $a: 1 } }),
  insert({ $a: 1, 'b.c': 1 }),
  update({ bogus: 1 }),
  update({ u: { a: 1 }, multi: true }),
  update({ multi: true, sort: { a: 1 } }),
  update({ upsert: 1 }),
  update({ collation: { locale: 'simple' } }),
  { update: 'items', updates: [{ q: {} }] },
  { delete: 'items', deletes: [{ q: {} }] },
  { delete: 'items', deletes: [{ q: {}, limit: 2 }] },
  modify({}),
  modify({ remove: true, update: {} }),
  modify({ remove: true, new: true }),
  modify({ remove: true, upsert: true }),
  { create: 'items' },
  { create: 'other', bogus: 1 },
  { create: 'other', capped: false },
  { create: 'capped', capped: true, size: 4096 },
  { create: 'checked', validator: { a: 1 } },
  { drop: 'absent' },
  { listIndexes: 'absent' },
  { dropIndexes: 'items', index: '_id_' },
  { dropIndexes: 'items', index: { b: 1 } },
  { dropIndexes: 'items', index: ['absent'] },
  { createIndexes: 'items', indexes: [] },
  { createIndexes: 'items', indexes: [{ key: { b: 1 } }] },
  index({}),
  index({ b: 0 }),
  index({ b: 'up' }),
  index({ $b: 1 }),
  index({ b: 1 }, { bogus: 1 }),
  index({ b: 1 }, { name: 'a_1' }),
  index({ a: 1 }),
  index({ a: 1 }, { name: 'a_1', background: true }),
  index({ a: 1 }, { name: 'a_1', unique: true }),
  index({ a: 1 }, { name: 'a_1', expireAfterSeconds: 5 }),
  index({ _id: 1 }),
  index({ _id: 1 }, { unique: true }),
  index({ b: 1, c: 1 }, { expireAfterSeconds: 5 }),
  index({ b: 1 }, { expireAfterSeconds: -1 }),
  index({ b: 1 }, { expireAfterSeconds: '5' }),
  index({ b: 1 }, { sparse: true, partialFilterExpression: { b: 1 } }),
  index({ b: 1 }, { partialFilterExpression: { b: { $ne: null } } }),
  index({ b: 1 }, { partialFilterExpression: { b: { $exists: false } } }),
  index({ b: 'hashed' }, { unique: true }),
  index({ a: 1 }, { unique: true }),
  index({ a: 1 }, { name: 'part', partialFilterExpression: { a: { $gt: 0 } } }),
];

/** Commands that run as the second statement of a transaction. */
const IN_TRANSACTION = [
  { count: 'items' },
  { distinct: 'items', key: 'a' },
  { listCollections: 1 },
  { listIndexes: 'items' },
  { drop: 'items' },
  { dropDatabase: 1 },
  { dropIndexes: 'items', index: '*' },
  { ping: 1 },
  { buildInfo: 1 },
  { create: 'fresh' },
  { create: 'items' },
  index({ b: 1 }),
  index({ a: 1 }, { name: 'a_1' }),
  { ...index({ b: 1 }), createIndexes: 'indexed' },
  { insert: 'implicit', documents: [{}] },
  { ...insert({}), writeConcern: { w: 1 } },
  find({ readConcern: { level: 'local' } }),
  find({ bogus: 1 }),
  find({ filter: { $bogus: 1 } }),
  { find: 'system.views' },
  insert({ _id: 1 }),
];

module.exports = ({ client, db, items, fill, run, format, describeError }) => {
  const prepare = () => fill([{ _id: 1, a: 1 }], { a: 1 });
  const attempt = (command, options) => run(command, options).then(() => 'ok', describeError);
  const succeeds = (command) => async () => {
    if (command === COMMANDS[0]) await prepare();
    await run(command);
    return 'ok';
  };
  const inTransaction = (command, options) => async () => {
    if (command === IN_TRANSACTION[0]) await prepare();
    return client.withSession(async (session) => {
      session.startTransaction(options);
      await items.findOne({}, { session });
      const result = await attempt(command, { session });
      return [result, await session.commitTransaction().then(() => 'committed', describeError)];
    });
  };
  const label = (command) => format(command).replace(/x{20,}/, 'x...');
  return {
    ...Object.fromEntries(COMMANDS.map((command) => [label(command), succeeds(command)])),
    ...Object.fromEntries(
      IN_TRANSACTION.map((command) => [
        `in a transaction ${label(command)}`,
        inTransaction(command),
      ]),
    ),
    'create in a snapshot transaction': inTransaction(
      { create: 'later' },
      { readConcern: { level: 'snapshot' } },
    ),
    'a transaction on the admin and local databases': async () => {
      const results = [];
      for (const name of ['admin', 'local', 'config'])
        await client.withSession(async (session) => {
          session.startTransaction();
          results.push(
            await client.db(name).collection('items').findOne({}, { session }).catch(describeError),
          );
        });
      return results;
    },
    'maxTimeMS of a write that waits for a transaction': async () => {
      await fill([{ _id: 1, a: 1 }]);
      return client.withSession(async (session) => {
        session.startTransaction();
        await items.updateOne({ _id: 1 }, { $inc: { a: 1 } }, { session });
        return items.updateOne({ _id: 1 }, { $inc: { a: 1 } }, { maxTimeMS: 100 });
      });
    },
    'nesting of an inserted document': async () => [
      await attempt(insert(nest(180))),
      await attempt(insert(nest(181))),
      await attempt(insert(nest(210))),
    ],
    'nesting of an updated document': async () => [
      await attempt(update({ u: { $set: { b: nest(179) } } })),
      await attempt(update({ u: { $set: { b: nest(180) } } })),
      await attempt(find({ filter: nest(210) })),
    ],
    'documents above 16 MB': async () => {
      await fill([{ _id: 1, a: 'x'.repeat(9e6) }]);
      return [
        await attempt(update({ u: [{ $set: { b: '$a' } }] })),
        await attempt(update({ u: { $set: { b: 'x'.repeat(8e6) } } })),
        await attempt({ aggregate: 'items', pipeline: [{ $set: { b: '$a' } }], cursor: {} }),
        await attempt(insert({ a: 'x'.repeat(2 ** 24) })),
      ];
    },
    'a batch of 100,001 writes': () => run({ insert: 'items', documents: Array(100_001).fill({}) }),
    'parallel arrays in a compound index': async () => {
      await fill([], { a: 1, b: 1 });
      return [await attempt(insert({ a: [1], b: [2] })), await attempt(insert({ a: [1], b: 2 }))];
    },
    'a unique index on fields of array items': async () => {
      await fill(
        [
          {
            a: [
              { x: 1, y: 1 },
              { x: 2, y: 2 },
            ],
          },
        ],
        [{ 'a.x': 1, 'a.y': 1 }, { unique: true }],
      );
      return [
        await attempt(insert({ a: [{ x: 1, y: 2 }] })),
        await attempt(insert({ a: [{ x: 2, y: 2 }] })),
      ];
    },
    'a null _id': async () => {
      await fill([]);
      await run(insert({ a: 1, _id: null }));
      return items.find().toArray();
    },
    'a failed updateMany keeps its earlier changes': async () => {
      await fill([
        { _id: 1, a: 1 },
        { _id: 2, a: 'x' },
        { _id: 3, a: 1 },
      ]);
      const { n, nModified } = await db.command(update({ u: { $inc: { a: 1 } }, multi: true }));
      return [n, nModified, await items.find().toArray()];
    },
    'an upsert creates an ObjectId': async () =>
      (await items.updateOne({ b: 1 }, { $set: { c: 1 } }, { upsert: true })).upsertedId instanceof
      ObjectId,
    'listed indexes': async () => {
      await fill(
        [],
        [{ a: 1 }, { unique: true, background: true }],
        [{ b: -1 }, { expireAfterSeconds: 0 }],
        { c: 'text' },
      );
      return items.indexes();
    },
    'listed collections': async () => {
      const list = (nameOnly) => db.listCollections({ name: 'items' }, { nameOnly }).toArray();
      const [full] = await list(false);
      return [await list(true), Object.keys(full), Object.keys(full.info), full.idIndex];
    },
    'listed databases': async () => {
      const filter = { name: 'probes' };
      const { databases } = await db.admin().listDatabases({ nameOnly: true, filter });
      return [databases, await attempt({ listDatabases: 1 })];
    },
  };
};
