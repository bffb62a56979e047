// A replicated register for each key, after Attiya, Bar-Noy and Dolev.
import type { ReplicaContext } from 'splitbrain';

interface Entry {
  readonly counter: number;
  readonly writer: string;
  readonly value: unknown;
}

interface Message {
  readonly type: 'Query' | 'Store' | 'Reply';
  readonly id: number;
  readonly key?: string;
  readonly entry?: Entry;
}

const EMPTY: Entry = { counter: 0, writer: '', value: null };

function isNewer(a: Entry, b: Entry): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

export function server({ name, servers, send }: ReplicaContext): object {
  const entries = new Map<string, Entry>();
  const phases = new Map<number, (from: string, entry: Entry) => void>();
  let lastId = 0;

  function askMajority(request: Omit<Message, 'id'>): Promise<Entry[]> {
    const id = ++lastId;
    const replies = new Map<string, Entry>();
    for (const to of servers) send(to, { ...request, id });
    return new Promise((resolve) => {
      phases.set(id, (from, entry) => {
        if (replies.set(from, entry).size <= servers.length / 2) return;
        phases.delete(id);
        resolve([...replies.values()]);
      });
    });
  }

  async function findLatest(key: string): Promise<Entry> {
    const replies = await askMajority({ type: 'Query', key });
    return replies.reduce((latest, entry) => (isNewer(entry, latest) ? entry : latest));
  }

  return {
    receive(from: string, { type, id, key = '', entry = EMPTY }: Message): void {
      if (type === 'Reply') return phases.get(id)?.(from, entry);
      if (type === 'Store' && isNewer(entry, entries.get(key) ?? EMPTY)) entries.set(key, entry);
      send(from, { type: 'Reply', id, entry: entries.get(key) });
    },
    async read({ key }: { key: string }): Promise<unknown> {
      const entry = await findLatest(key);
      await askMajority({ type: 'Store', key, entry });
      return entry.value;
    },
    async write({ key, value }: { key: string; value: unknown }): Promise<void> {
      const { counter } = await findLatest(key);
      const entry = { counter: counter + 1, writer: `${name}.${++lastId}`, value };
      await askMajority({ type: 'Store', key, entry });
    },
  };
}
