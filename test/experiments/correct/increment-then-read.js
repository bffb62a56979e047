// Applause for posts. The increment is atomic, and the response shows the post as it is afterwards,
// which may include the applause of others.
import { randomUUID } from 'node:crypto';

import { connectMongodb } from '../services/lib/connections.js';
import { serve } from '../services/lib/serve.js';

const posts = (await connectMongodb()).collection('posts');

async function showPost(id) {
  const post = await posts.findOne({ _id: id });
  return post ? [200, post] : [404, { error: 'no such post' }];
}

serve({
  async 'POST /posts'({ body }) {
    const post = { _id: randomUUID(), title: body.title, claps: 0, createdAt: new Date() };
    await posts.insertOne(post);
    return [201, { id: post._id }];
  },
  'GET /posts/:id': ({ params }) => showPost(params.id),
  async 'POST /posts/:id/claps'({ params }) {
    await posts.updateOne({ _id: params.id }, { $inc: { claps: 1 } });
    return showPost(params.id);
  },
});
