// Comments on articles. The bug: the response does not wait for the write, which may then fail.
import { randomUUID } from 'node:crypto';

import { connectMongodb } from './lib/connections.js';
import { IS_BUGGY, logError, serve } from './lib/serve.js';

const comments = (await connectMongodb()).collection('comments');

serve({
  async 'POST /articles/:article/comments'({ params: { article }, body: { author, text } }) {
    if (!text) return [422, { error: 'the comment is empty' }];
    const comment = { _id: randomUUID(), article, author, text, createdAt: new Date() };
    const saved = comments.insertOne(comment);
    if (IS_BUGGY) saved.catch(logError);
    else await saved;
    return [201, comment];
  },
  async 'GET /articles/:article/comments'({ params: { article } }) {
    return [200, await comments.find({ article }).toArray()];
  },
});
