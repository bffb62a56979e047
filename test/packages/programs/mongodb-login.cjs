const { MongoClient } = require('mongodb');

async function logIn(password, query) {
  const client = new MongoClient(`mongodb://root:${password}@db/test?authSource=admin${query}`);
  try {
    return await client.db().collection('items').countDocuments();
  } catch (error) {
    return error.codeName;
  } finally {
    await client.close();
  }
}

(async () => {
  for (const query of ['', '&authMechanism=SCRAM-SHA-1'])
    console.log(await logIn('secret', query), await logIn('wrong', query));
})();
