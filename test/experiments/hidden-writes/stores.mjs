// The same few operations on each kind of store, each in one call.
import { connectMongodb, connectPostgres, connectRedis } from '../services/lib/connections.js';

const SWAP = `if (redis.call('get', 'sold') or '0') ~= ARGV[1] then return 0 end
  return redis.call('incr', 'sold')`;

const STORES = {
  redis() {
    const redis = connectRedis();
    return {
      append: (list, text) => redis.rpush(list, text),
      update: (list, text) => redis.lset(list, -1, text),
      clear: (list) => redis.del(list),
      increment: (name) => redis.incr(name),
      readSold: async () => Number(await redis.get('sold')),
      sell: (seen) => redis.eval(SWAP, 1, 'sold', seen),
      cache: (key, text) => redis.set(key, text, 'EX', 600),
      list: (list) => redis.lrange(list, 0, -1),
    };
  },
  postgres() {
    const pool = connectPostgres();
    return {
      append: (table, text) => pool.query(`insert into ${table} (text) values ($1)`, [text]),
      update: (table, text) => pool.query(`update ${table} set text = $1`, [text]),
      clear: (table) => pool.query(`delete from ${table}`),
      increment: (name) => pool.query(`update totals set ${name} = ${name} + 1`),
      readSold: async () => (await pool.query('select sold from totals')).rows[0].sold,
      sell: async (seen) =>
        (await pool.query('update totals set sold = sold + 1 where sold = $1', [seen])).rowCount,
    };
  },
  async mongodb() {
    const db = await connectMongodb();
    const totals = db.collection('totals');
    await totals.updateOne({ _id: 1 }, { $setOnInsert: { sold: 0 } }, { upsert: true });
    return {
      append: (name, text) => db.collection(name).insertOne({ text }),
      update: (name, text) => db.collection(name).updateMany({}, { $set: { text } }),
      clear: (name) => db.collection(name).deleteMany({}),
      increment: (name) => totals.updateOne({ _id: 1 }, { $inc: { [name]: 1 } }),
      readSold: async () => (await totals.findOne({ _id: 1 })).sold,
      sell: async (sold) =>
        (await totals.updateOne({ _id: 1, sold }, { $inc: { sold: 1 } })).matchedCount,
    };
  },
};

export const store = await STORES[process.env.STORE]();
