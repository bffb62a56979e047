import Channel from 'gaggle/channels/channel-interface.js';
import Gaggle from 'gaggle/lib/gaggle.js';

export function server({ name, servers, send, apply }) {
  const channel = Object.assign(new Channel({ id: name }), {
    _connect: () => channel._connected(),
    _send: (to, packet) => send(to, packet, packet.data.type),
    _broadcast: (packet) => servers.forEach((to) => channel._send(to, packet)),
  });
  const node = new Gaggle({ id: name, clusterSize: servers.length, channel });
  node.on('committed', (entry) => apply(entry.data));
  return {
    receive: (from, packet) => channel._recieved(from, packet),
    propose: (command) => node.isLeader() && node.append(command, 1000),
  };
}
