// Change events, resumption and invalidation.
const summarize = ({ _id, clusterTime, wallTime, lsid, txnNumber, ...event }) => ({
  ...Object.fromEntries(Object.entries(event).sort()),
  ...(lsid && txnNumber !== undefined && { inTransaction: true }),
  isComplete: Boolean(_id._data && clusterTime && wallTime),
});

module.exports = ({ client, db, items, fill, describeError }) => {
  const take = async (stream, count) => {
    const events = [];
    while (events.length < count) events.push(await stream.next());
    return events;
  };
  /** Opens a stream, runs `act`, and returns the first `count` events. */
  const record = async (target, count, act, pipeline = [], options = {}) => {
    const stream = target.watch(pipeline, { maxAwaitTimeMS: 20, ...options });
    try {
      const first = await stream.tryNext();
      await act();
      return first === null
        ? await take(stream, count)
        : [first, ...(await take(stream, count - 1))];
    } finally {
      await stream.close();
    }
  };
  const show = async (...args) => (await record(...args)).map(summarize);
  const types = async (...args) => (await record(...args)).map((event) => event.operationType);
  const nothing = () => {};
  const change = (update) => items.updateOne({ _id: 1 }, update);
  const write = async () => {
    await items.insertOne({ _id: 1, a: 1 });
    await change({ $inc: { a: 1 } });
    await items.replaceOne({ _id: 1 }, { b: 1 });
    await items.deleteOne({ _id: 1 });
  };
  const updates = [
    { $set: { 'deep.x': 2, same: 1 }, $unset: { gone: 1 } },
    { $set: { deep: { x: 2, y: 3 } } },
    { $set: { 'fresh.x': 1 } },
    { $push: { list: 3, empty: 1 } },
    { $addToSet: { list: 4 } },
    { $pull: { list: 1 } },
    { $inc: { 'list.$[]': 1 } },
    { $rename: { same: 'other' } },
  ];
  const oneInsert = () => items.insertOne({});
  return {
    events: () => show(items, 4, write),
    'update descriptions': async () => {
      await fill([
        {
          _id: 1,
          deep: { x: 1, y: 1 },
          same: 1,
          gone: 1,
          list: [1, 2],
          empty: [],
          text: 'x'.repeat(200),
        },
      ]);
      const events = await record(items, updates.length, async () => {
        for (const update of updates) await change(update);
      });
      return events.map(({ updateDescription: { updatedFields, ...rest } }) => [
        Object.entries(updatedFields).sort(),
        rest,
      ]);
    },
    'descriptions of pipeline updates': async () => {
      const text = 'x'.repeat(100);
      await fill([{ _id: 1, small: { x: 1, y: 1 }, large: { text, y: 1 }, list: [text, 1, 2] }]);
      const changes = [
        { 'small.y': 2 },
        { 'large.y': 2 },
        { list: [text, 3] },
        { small: '$$REMOVE', fresh: 1 },
        { large: 1, list: 1 },
      ];
      return show(items, changes.length, async () => {
        for (const $set of changes) await change([{ $set }]);
      });
    },
    'pre-images and post-images': async () => {
      const enable = (enabled) =>
        db.command({ collMod: 'items', changeStreamPreAndPostImages: { enabled } });
      await fill([]);
      await enable(true);
      const options = { fullDocument: 'required', fullDocumentBeforeChange: 'required' };
      return show(items, 4, write, [], options).finally(() => enable(false));
    },
    'updateLookup returns the current document': async () => {
      await fill([{ _id: 1, a: 0 }]);
      const twice = () => change({ $inc: { a: 1 } }).then(() => change({ $inc: { a: 1 } }));
      return show(items, 2, twice, [], { fullDocument: 'updateLookup' });
    },
    'images that are not available': () =>
      show(items, 1, () => change({ $inc: { a: 1 } }), [], {
        fullDocument: 'whenAvailable',
        fullDocumentBeforeChange: 'whenAvailable',
      }),
    'a required image': () =>
      show(items, 1, () => change({ $inc: { a: 1 } }), [], { fullDocument: 'required' }),
    pipeline: async () => {
      await fill([]);
      return record(items, 1, write, [
        { $match: { operationType: 'replace' } },
        { $project: { b: '$fullDocument.b' } },
      ]).then(([{ b }]) => b);
    },
    'a pipeline that removes the token': () =>
      show(items, 1, oneInsert, [{ $project: { _id: 0 } }]),
    'a stage that is not permitted': () => show(items, 1, nothing, [{ $limit: 1 }]),
    transaction: () =>
      show(items, 2, () =>
        client.withSession((session) =>
          session.withTransaction(() => items.insertMany([{ _id: 7 }, { _id: 8 }], { session })),
        ),
      ),
    resumption: async () => {
      const [, { _id, clusterTime }] = await record(items, 2, write);
      return [
        await types(items, 2, nothing, [], { resumeAfter: _id }),
        await types(items, 2, nothing, [], { startAfter: _id, batchSize: 1 }),
        await types(items, 3, nothing, [], { startAtOperationTime: clusterTime }),
        await types(items, 1, nothing, [], {
          resumeAfter: _id,
          startAtOperationTime: clusterTime,
        }).catch(describeError),
        await types(items, 1, nothing, [], { resumeAfter: { _data: 'zz' } }).catch(describeError),
      ];
    },
    'the token of an empty batch': async () => {
      const stream = items.watch([], { maxAwaitTimeMS: 20 });
      await stream.tryNext();
      const resumeAfter = stream.resumeToken;
      await stream.close();
      await write();
      return types(items, 4, nothing, [], { resumeAfter });
    },
    'getMore waits for an event': async () => {
      const stream = items.watch([], { maxAwaitTimeMS: 1_000 });
      await stream.tryNext();
      const [event] = await Promise.all([stream.next(), oneInsert()]);
      await stream.close();
      return event.operationType;
    },
    'the driver resumes after its cursor is killed': async () => {
      const stream = items.watch([], { maxAwaitTimeMS: 20 });
      await stream.tryNext();
      await db.command({ killCursors: 'items', cursors: [stream.cursor.id] });
      await write();
      const events = await take(stream, 4);
      await stream.close();
      return events.map((event) => event.operationType);
    },
    invalidation: async () => {
      const events = await record(items, 2, () => items.drop());
      await oneInsert();
      return [
        events.map(summarize),
        await types(items, 1, nothing, [], { startAfter: events[1]._id }),
        await types(items, 1, nothing, [], { resumeAfter: events[1]._id }).catch(describeError),
      ];
    },
    database: () => show(db, 7, () => write().then(() => db.dropDatabase())),
    deployment: () =>
      types(client, 7, () =>
        oneInsert()
          .then(() => db.dropDatabase())
          .then(write),
      ),
    'the admin database': () => types(client.db('admin'), 1, nothing),
    'expanded events': () => types(items, 1, oneInsert, [], { showExpandedEvents: true }),
  };
};
