import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { MongoClient } from 'mongodb';

const client = new MongoClient(process.env.MONGODB_URL, {
  connectTimeoutMS: 2000,
  socketTimeoutMS: 4000,
  serverSelectionTimeoutMS: 5000,
});
const orders = client.db().collection('orders');

createServer(async (request, response) => {
  try {
    const { id } = await json(request);
    await orders.insertOne({ _id: id });
    response.writeHead(201).end();
  } catch (error) {
    // The order may or may not be stored.
    response.writeHead(503).end(error.message);
  }
}).listen(3000);
