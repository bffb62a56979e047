// Runs the probes of the group in PROBES against MONGODB_URL, and prints one line for each.
// OMITTED is a JSON list of probes to leave out.
const { MongoClient } = require('mongodb');

/** Formats a value so that the BSON number types differ: 1, 1L, 1.0 and 1m. */
function format(value) {
  if (value === null || typeof value !== 'object')
    return (Number.isNaN(value) ? 'NaN' : JSON.stringify(value)) ?? 'missing';
  if (Array.isArray(value)) return `[${value.map(format).join(', ')}]`;
  if (value instanceof Date) return value.toISOString();
  if (value instanceof RegExp) return String(value);
  if (value._bsontype === 'MinKey') return 'MinKey';
  if (value._bsontype === 'Double')
    return Number.isInteger(value.value) ? value.value.toFixed(1) : String(value.value);
  if (value._bsontype === 'Long') return `${value}L`;
  if (value._bsontype === 'Decimal128') return `${value}m`;
  if (value._bsontype !== undefined) return String(value);
  const fields = Object.entries(value).map(([name, field]) => `${name}: ${format(field)}`);
  return `{${fields.join(', ')}}`;
}

function describeError({ code, name, message, errorLabels = [] }) {
  const feature = /([^:]+) is not simulated by splitbrain$/.exec(message)?.[1];
  if (feature !== undefined) return `rejected: ${feature.trim()}`;
  const details = process.env.SHOW_MESSAGES ? [`# ${message}`] : [];
  return ['error', code ?? name, ...errorLabels, ...details].join(' ');
}

async function main() {
  const client = await MongoClient.connect(process.env.MONGODB_URL);
  const db = client.db('probes');
  await db.dropDatabase();
  const items = db.collection('items');
  let isIndexed = false;
  /** Replaces the documents and the indexes of `items`. */
  const fill = async (documents, ...indexes) => {
    await items.deleteMany({});
    if (isIndexed) await items.dropIndexes().catch(() => {});
    isIndexed = indexes.length > 0;
    if (documents.length > 0) await items.insertMany(documents);
    for (const index of indexes) await items.createIndex(...[index].flat());
  };
  /** Runs a command as it is, and throws its first write error. */
  const run = async (command, options) => {
    const response = await db.command(command, { promoteValues: false, ...options });
    const [error] = response.writeErrors ?? [];
    if (error !== undefined) throw { code: Number(error.code), message: error.errmsg };
    return response;
  };
  const tools = { client, db, items, fill, run, format, describeError };
  const omitted = JSON.parse(process.env.OMITTED ?? '[]');
  for (const [name, probe] of Object.entries(require(`./${process.env.PROBES}.cjs`)(tools))) {
    if (omitted.includes(name)) continue;
    const result = await probe().then(format, (error) => describeError(error.cause ?? error));
    console.log(`${name} => ${result}`);
  }
  await client.close();
  console.log('done');
}
main().catch((error) => {
  console.log(error.stack);
  process.exit(1);
});
