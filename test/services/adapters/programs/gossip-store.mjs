// A last-writer-wins map that gossips its whole state. It is causal for a client of one server.
export function server({ name, servers, send }) {
  const { BUG } = process.env;
  const data = {};
  let time = 0;
  let round = 0;
  setInterval(() => {
    const entries = Object.entries(data);
    const at = Math.floor(round++ / 8) % entries.length;
    const sent = BUG === 'no dependencies' ? entries.slice(at, at + 1) : entries;
    for (const peer of servers) if (peer !== name) send(peer, sent);
  }, 100);
  const receive = (_from, entries) => {
    for (const [key, entry] of entries) {
      const old = data[key];
      time = Math.max(time, entry.time);
      const isNewer =
        !old || (entry.time === old.time ? entry.name > old.name : entry.time > old.time);
      if (isNewer || BUG === 'reordered updates') data[key] = entry;
    }
  };
  return {
    receive,
    read: ({ key }) => data[key]?.value,
    write({ key, value }) {
      const entries = [[key, { time: ++time, name, value }]];
      if (BUG === 'late own writes') setTimeout(receive, 50, name, entries);
      else receive(name, entries);
    },
  };
}
