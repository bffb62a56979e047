import Raft from '@markwylde/liferaft';
import Log from '@markwylde/liferaft/log.js';
import memdown from 'memdown';

export function server({ name, servers, send, apply, lead }) {
  const raft = new Raft(name, { Log, adapter: memdown });
  for (const peer of servers) raft.join(peer, (packet) => send(peer, packet));
  raft.on('commit', apply);
  raft.on('state change', (state) => lead(state === Raft.LEADER ? raft.term : null));
  return {
    receive: (from, packet) =>
      raft.emit('data', packet, async (reply) => {
        if (reply && !packet.isReply) send(from, { ...(await reply), isReply: true });
      }),
    propose: (command) => raft.state === Raft.LEADER && raft.command(command),
  };
}
