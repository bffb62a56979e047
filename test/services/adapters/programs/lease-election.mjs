export function server({ servers, send, timeoutMs }) {
  const now = () => performance.now();
  // A restarted server has forgotten its vote, so it waits for that to expire.
  let vote = { to: null, until: now() + timeoutMs };
  let round;
  let leaseEnd = 0;
  const isLeader = () => now() < leaseEnd;
  setInterval(
    () => {
      if (!isLeader() && (now() < vote.until || Math.random() < 0.7)) return;
      round = { id: Math.random(), end: now() + 0.9 * timeoutMs, voters: new Set() };
      for (const to of servers) send(to, { type: 'Ask', id: round.id });
    },
    timeoutMs / (3 + Math.random()),
  );
  function receive(from, { type, id }) {
    if (type === 'Ask' && (vote.to === from || now() >= vote.until)) {
      vote = { to: from, until: now() + timeoutMs };
      send(from, { type: 'Vote', id });
    }
    if (type === 'Vote' && id === round?.id && round.voters.add(from).size > servers.length / 2)
      leaseEnd = round.end;
  }
  return { isLeader, receive };
}
