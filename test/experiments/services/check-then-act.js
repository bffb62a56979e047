// A chat lobby, which lives in memory and ends with its process. The bug: another request can take
// the nickname while this one waits for the profile.
import { randomUUID } from 'node:crypto';

import { callApi } from './lib/connections.js';
import { IS_BUGGY, serve } from './lib/serve.js';

const TAKEN = [409, { error: 'the nickname is taken' }];
const members = [];

const isTaken = (nickname) => members.some((member) => member.nickname === nickname);

serve({
  async 'POST /members'({ body: { userId, nickname } }) {
    if (isTaken(nickname)) return TAKEN;
    const { avatar } = await callApi(`http://profiles/users/${userId}`);
    if (!IS_BUGGY && isTaken(nickname)) return TAKEN;
    const member = { id: randomUUID(), nickname, avatar, joinedAt: new Date() };
    members.push(member);
    return [201, member];
  },
  'GET /members': () => [200, members],
});
