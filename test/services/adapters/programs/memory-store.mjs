// A store in the memory of n1. The other servers keep a copy, and serve reads if STALE is set.
export function server({ name, servers, send, lead }) {
  const values = new Map();
  const { STALE, FORGETS, ALL_LEAD } = process.env;
  if (name === 'n1' || ALL_LEAD) lead(1);
  let updates = 0;
  const update =
    (change) =>
    ({ key, value, refuse }) => {
      if (name !== 'n1') refuse('not the primary');
      if (FORGETS && ++updates % 3 === 0) return;
      values.set(key, change(values.get(key), value));
      for (const to of servers.slice(1)) setTimeout(send, 100, to, [key, values.get(key)]);
    };
  const empty = JSON.parse(process.env.EMPTY ?? 'null');
  return {
    receive: (_from, [key, value]) => values.set(key, value),
    read: ({ key, refuse }) => (name === 'n1' || STALE ? (values.get(key) ?? empty) : refuse()),
    write: update((_old, value) => value),
    increment: update((count = 0) => count + 1),
    add: update((elements = [], value) => [...elements, value]),
    enqueue: update((elements = [], value) => [...elements, value]),
    dequeue: ({ key, refuse }) => (name === 'n1' ? values.get(key)?.shift() : refuse()),
    deposit: update((sum = 0, { cents }) => sum + cents),
  };
}
