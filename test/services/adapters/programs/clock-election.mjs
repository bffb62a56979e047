// The server that started first leads, so two that read the same time at their start never agree.
export function server({ servers, send, timeoutMs }) {
  const startMs = Date.now();
  const starts = new Map();
  setInterval(() => {
    for (const to of servers) send(to, { type: 'Start', startMs });
  }, timeoutMs / 5);
  return {
    receive: (from, message) => starts.set(from, message.startMs),
    isLeader: () =>
      new Set(starts.values()).size === servers.length && Math.min(...starts.values()) === startMs,
  };
}
