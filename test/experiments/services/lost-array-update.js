// Shared playlists. The bug: saving the whole array drops a track that was added in the meantime.
import { randomUUID } from 'node:crypto';

import { connectMongodb, requirePackage } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const { ObjectId } = requirePackage('mongodb');
const playlists = (await connectMongodb()).collection('playlists');

serve({
  async 'POST /playlists'({ body }) {
    const { insertedId } = await playlists.insertOne({ name: body.name, tracks: [] });
    return [201, { id: insertedId }];
  },
  async 'GET /playlists/:id'({ params }) {
    const playlist = await playlists.findOne({ _id: new ObjectId(params.id) });
    return playlist ? [200, playlist] : [404, { error: 'no such playlist' }];
  },
  async 'POST /playlists/:id/tracks'({ params, body }) {
    const filter = { _id: new ObjectId(params.id) };
    const playlist = await playlists.findOne(filter);
    if (playlist === null) return [404, { error: 'no such playlist' }];
    const track = { id: randomUUID(), title: body.title, addedAt: new Date() };
    await playlists.updateOne(
      filter,
      IS_BUGGY ? { $set: { tracks: [...playlist.tracks, track] } } : { $push: { tracks: track } },
    );
    return [201, track];
  },
});
