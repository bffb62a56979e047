import { LOAD, primary, replica, SAVE, serve } from './profiles.js';

serve({
  async save(id, version) {
    await primary.query(SAVE, [id, version]);
  },
  // The bug: the replica may not have replayed this user's last write yet.
  async load(id) {
    return (await replica.query(LOAD, [id])).rows[0];
  },
});
