// A log in which n1 applies each command at once, and sends the whole state to the others.
// MISTAKE selects one way to break it.
import assert from 'node:assert';
import { readdirSync } from 'node:fs';

const mistake = process.env.MISTAKE;

function start({ name, servers, directory, send, apply, lead, snapshot, restore }) {
  // The directory must not show where the project is.
  assert.deepEqual(readdirSync(directory), []);
  if (name === 'n1' || mistake === 'two leaders') lead(mistake === 'no term' ? true : 1);
  if (mistake === 'no propose') return {};
  const receivers =
    { 'unknown receiver': ['n9'], 'no replication': [] }[mistake] ?? servers.slice(1);
  return {
    ...(mistake !== 'no receive' && { receive: (_from, { state }) => restore(state.toString()) }),
    ...(mistake === 'stale reads' && { prepareRead: () => name !== 'n1' }),
    propose(command) {
      if (mistake === 'stuck' || (name !== 'n1' && mistake !== 'all apply')) return false;
      apply(mistake === 'whole entry' ? { command } : command);
      for (const to of receivers) send(to, { state: Buffer.from(snapshot()) });
      return true;
    },
  };
}

export const server = mistake === 'no server' ? undefined : start;
