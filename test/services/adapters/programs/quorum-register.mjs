// Registers in memory. Each operation has two rounds, and each round needs a majority.
export function server({ servers, send }) {
  const entries = new Map();
  const rounds = new Map();
  const EMPTY = { version: 0, value: null };
  const pickNewer = (a, b) => (b.version > a.version ? b : a);
  const exchange = (key, entry) =>
    new Promise((resolve) => {
      const id = rounds.size;
      rounds.set(id, { senders: [], entry, resolve });
      for (const to of servers) send(to, { type: 'Sync', id, key, entry });
    });
  return {
    receive(from, { type, id, key, entry }) {
      if (type === 'Sync') {
        entries.set(key, pickNewer(entries.get(key) ?? entry, entry));
        send(from, { type: 'Ack', id, entry: entries.get(key) });
        return;
      }
      const round = rounds.get(id);
      if (round.senders.includes(from) && process.env.MISTAKE !== 'counts copies') return;
      round.entry = pickNewer(round.entry, entry);
      if (round.senders.push(from) > servers.length / 2) round.resolve(round.entry);
    },
    async read({ key }) {
      const entry = await exchange(key, EMPTY);
      await exchange(key, entry);
      return entry.value;
    },
    async write({ key, value }) {
      const { version } = await exchange(key, EMPTY);
      await exchange(key, { version: Math.floor(version) + 1 + Math.random(), value });
    },
  };
}
