import express from 'express';
import { MongoClient } from 'mongodb';

const db = (await new MongoClient('mongodb://mongo').connect()).db('app');
if (process.env.SEED)
  await db
    .collection('settings')
    .updateOne({ _id: 'site' }, { $setOnInsert: { title: 'Forum' } }, { upsert: true });

const app = express().use(express.json());
app.post('/posts', async (req, res) => {
  await db.collection('posts').insertOne({ text: req.body.text });
  // Bug: a crash here leaves the count wrong for good.
  await db
    .collection('counts')
    .updateOne({ _id: 'posts' }, { $inc: { value: 1 } }, { upsert: true });
  res.sendStatus(201);
});
app.get('/posts', async (req, res) =>
  res.json({
    posts: await db.collection('posts').find().toArray(),
    counts: await db.collection('counts').find().toArray(),
  }),
);
app.listen(3000);
