// The order of results, and what a cursor sees of later writes.
const range = (count, make = () => ({})) =>
  Array.from({ length: count }, (_, at) => ({ _id: at + 1, ...make(at + 1) }));
const PRICES = [
  { _id: 3, price: 2, kind: 'b', tags: [9, 1] },
  { _id: 1, price: 3, kind: 'a', tags: [5] },
  { _id: 4, price: 1, kind: 'b', tags: [7, 3] },
  { _id: 2, price: 2, kind: 'a' },
];

module.exports = ({ client, db, items, fill, run, describeError }) => {
  const ids = (cursor) => cursor.map(({ _id }) => _id).toArray();
  /** Calls `act` for each document of a cursor, and returns the IDs that the cursor visited. */
  const visit = async (cursor, act) => {
    const seen = [];
    for await (const { _id } of cursor) await act(_id, seen.push(_id));
    return seen;
  };
  const raise = (_id) => items.updateOne({ _id }, { $inc: { price: 10 } });
  const cheap = { price: { $lt: 15 } };
  const oneByOne = { batchSize: 1 };
  const order =
    (indexes, ...queries) =>
    async () => {
      await fill(PRICES, ...indexes);
      const found = [];
      for (const query of queries)
        found.push(await ids(items.find(...[query].flat())).catch(describeError));
      return found;
    };
  /** Returns the size of each batch. */
  const batches = async (command, batchSize) => {
    const session = client.startSession();
    let { cursor } = await run(command, { session });
    const sizes = [cursor.firstBatch.length];
    while (!cursor.id.isZero()) {
      const more = { getMore: cursor.id, collection: 'items', ...(batchSize && { batchSize }) };
      ({ cursor } = await run(more, { session }));
      sizes.push(cursor.nextBatch.length);
    }
    await session.endSession();
    return sizes;
  };
  const withCursor = (act) => async () => {
    await fill(range(3));
    const session = client.startSession();
    const { id } = (await run({ find: 'items', batchSize: 1 }, { session })).cursor;
    const more = async (fields, options = { session }) =>
      (await run({ getMore: id, collection: 'items', ...fields }, options)).cursor.nextBatch;
    return act(more, id, session).finally(() => session.endSession());
  };
  return {
    'order without an index': order([], {}, cheap, [{}, { sort: { $natural: -1 } }]),
    'order of the _id index': order(
      [],
      { _id: { $in: [4, 1, 3] } },
      { _id: { $gt: 1 } },
      { _id: { $ne: 1 } },
      { $or: [{ _id: 4 }, { _id: 1 }] },
      { $or: [{ _id: 4 }, { price: 3 }] },
    ),
    'order of an ascending index': order(
      [{ price: 1 }],
      cheap,
      { price: { $exists: true } },
      { $and: [cheap, { kind: 'b' }] },
      { price: { $nin: [7] } },
      { price: { $type: 'int' } },
      [{}, { sort: { price: -1 } }],
      [cheap, { sort: { kind: 1 } }],
      [cheap, { limit: 2, skip: 1 }],
    ),
    'order of a descending index': order([{ price: -1 }], cheap, [{}, { sort: { price: 1 } }]),
    'order of a compound index': order(
      [{ kind: 1, price: -1 }],
      { kind: /./ },
      { kind: 'a' },
      cheap,
      [{ kind: 'b' }, { sort: { price: 1 } }],
    ),
    'order of an index on an array': order(
      [{ tags: 1 }],
      { tags: { $gt: 0 } },
      { tags: { $gt: 2 } },
      { tags: { $elemMatch: { $gt: 4 } } },
    ),
    'order with two indexes': order([{ price: 1 }, { kind: 1 }], { ...cheap, kind: 'a' }),
    'order of $or on one index': order([{ price: 1 }], {
      $or: [{ price: 3 }, { price: { $lt: 3 } }],
    }),
    'order of a partial index': order(
      [[{ price: 1 }, { partialFilterExpression: { kind: 'b' } }]],
      cheap,
      { ...cheap, kind: 'b' },
    ),
    'order with a hidden index': order([[{ price: 1 }, { hidden: true }]], cheap, [
      {},
      { hint: 'price_1' },
    ]),
    hints: order(
      [{ price: 1 }, [{ tags: 1 }, { sparse: true }]],
      [{}, { hint: 'price_1' }],
      [{}, { hint: { _id: 1 } }],
      [cheap, { hint: { $natural: -1 } }],
      [{}, { hint: { tags: 1 } }],
      [{}, { hint: 'missing' }],
      [{}, { hint: { price: -1 } }],
    ),
    'unknown hints in other commands': async () => {
      await fill(PRICES);
      const hint = 'missing';
      const calls = [
        items.updateOne({}, { $set: { a: 1 } }, { hint }),
        items.deleteOne({}, { hint }),
        items.findOneAndDelete({}, { hint }),
        items.countDocuments({}, { hint }),
        run({ count: 'items', hint }),
        run({ distinct: 'items', key: 'kind', hint }),
        db.collection('absent').findOne({}, { hint }),
      ];
      return Promise.all(calls.map((call) => call.catch(describeError)));
    },
    'single writes pick the first in index order': async () => {
      await fill(PRICES, { price: 1 });
      const { _id } = await items.findOneAndDelete(cheap);
      await items.deleteOne(cheap);
      await items.updateOne(cheap, { $set: { seen: true } });
      return [_id, await ids(items.find({ seen: true })), await ids(items.find())];
    },
    'distinct values are sorted': async () => {
      await fill(PRICES);
      return [await items.distinct('kind'), await items.distinct('tags')];
    },
    'an index scan visits a moved document again': async () => {
      await fill(PRICES, { price: 1 });
      return visit(items.find(cheap, oneByOne), raise);
    },
    'an index scan misses a document that moves back': async () => {
      await fill(PRICES, { price: 1 });
      const lower = () => items.updateOne({ _id: 1 }, { $set: { price: 0 } });
      return visit(items.find({}, { ...oneByOne, sort: { price: 1 } }), lower);
    },
    'a scan of an index on an array visits a document once': async () => {
      await fill(PRICES, { tags: 1 });
      const move = (_id) => items.updateOne({ _id }, { $set: { tags: [20, 21] } });
      return visit(items.find({ tags: { $gt: 0 } }, oneByOne), move);
    },
    'a sort without an index is a snapshot': async () => {
      await fill(PRICES);
      const cursor = items.find(cheap, { ...oneByOne, sort: { price: 1, _id: 1 } });
      return visit(cursor, () => items.deleteMany({}));
    },
    'a collection scan sees inserts, updates and deletes': async () => {
      await fill(PRICES);
      return visit(items.find(cheap, oneByOne), async (_, count) => {
        if (count > 1) return;
        await items.deleteOne({ _id: 1 });
        await items.updateOne({ _id: 4 }, { $set: { price: 99 } });
        await items.insertOne({ _id: 0, price: 1 });
      });
    },
    'a simple pipeline is live': async () => {
      await fill(PRICES, { price: 1 });
      const pipeline = [{ $match: cheap }, { $project: { price: 1 } }];
      return visit(items.aggregate(pipeline, oneByOne), raise);
    },
    'another pipeline reads ahead': async () => {
      await fill(range(200));
      const cursor = items.aggregate([{ $replaceWith: { _id: '$_id' } }], oneByOne);
      return (await visit(cursor, (_, count) => count === 1 && items.deleteMany({}))).length;
    },
    'batch sizes': async () => {
      await fill(range(202));
      const pipeline = [{ $replaceWith: { _id: '$_id' } }];
      return [
        await batches({ find: 'items' }),
        await batches({ find: 'items' }, 101),
        await batches({ find: 'items', batchSize: 0 }),
        await batches({ find: 'items', limit: 4, batchSize: 2 }, 2),
        await batches({ find: 'items', filter: { _id: 1 }, batchSize: 1 }),
        await batches({ find: 'items', sort: { a: 1 } }, 101),
        await batches({ find: 'items', singleBatch: true, batchSize: 3 }),
        await batches({ aggregate: 'items', pipeline: [], cursor: {} }, 101),
        await batches({ aggregate: 'items', pipeline, cursor: {} }, 101),
      ];
    },
    'a batch holds at most 16 MB': async () => {
      await fill(range(3, () => ({ text: 'x'.repeat(6e6) })));
      return batches({ find: 'items' });
    },
    'a cursor after its index is dropped': async () => {
      await fill(PRICES, { price: 1 });
      return visit(items.find(cheap, oneByOne), () => items.dropIndexes());
    },
    'a cursor after its collection is dropped': withCursor(async (more) => {
      await items.drop();
      return [await more().catch(describeError), await more().catch(describeError)];
    }),
    'a killed cursor': withCursor(async (more, id, session) => {
      const { cursorsKilled } = await run({ killCursors: 'items', cursors: [id] }, { session });
      return [cursorsKilled.length, await more().catch(describeError)];
    }),
    'getMore in another session': withCursor((more) => more({}, {})),
    'getMore on another collection': withCursor((more) => more({ collection: 'other' })),
    'getMore with maxTimeMS': withCursor((more) => more({ maxTimeMS: 5 })),
    'getMore with a negative batch size': withCursor((more) => more({ batchSize: -1 })),
    'getMore in a later transaction': withCursor((more, _, session) => {
      session.startTransaction();
      return more();
    }),
    'a cursor in a transaction is a snapshot': async () => {
      await fill(PRICES);
      return client.withSession((session) =>
        session.withTransaction(() =>
          visit(items.find({}, { ...oneByOne, session }), () => items.deleteMany({})),
        ),
      );
    },
    'a cursor after its transaction': async () => {
      await fill(PRICES);
      return client.withSession(async (session) => {
        session.startTransaction();
        const { cursor } = await run({ find: 'items', batchSize: 1 }, { session });
        await session.commitTransaction();
        return run({ getMore: cursor.id, collection: 'items' }, { session });
      });
    },
    'a tailable cursor': () => ids(items.find({}, { tailable: true })),
  };
};
