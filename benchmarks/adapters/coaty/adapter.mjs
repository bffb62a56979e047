import fs from 'node:fs';

import core from './core.cjs';

/** The library leaves storage to its user. Returns the function that makes a record durable. */
function openLog(directory, restore) {
  const file = `${directory}/wal`;
  const lines = (fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : '').split('\n');
  const complete = lines.filter((line) => /^\{[^\0]*\};$/.test(line));
  for (const line of complete) restore(JSON.parse(line.slice(0, -1)));
  fs.writeFileSync(`${file}.new`, complete.join('\n'), { flush: true });
  fs.renameSync(`${file}.new`, file);
  fs.fsyncSync(fs.openSync(directory, 'r'));
  return (record) => {
    try {
      fs.appendFileSync(file, `\n${JSON.stringify(record)};`, { flush: true });
    } catch {
      process.exit(1);
    }
  };
}

export function server({ name: id, servers, directory, send, apply, lead }) {
  const storage = core.MemoryStorage.NewMemoryStorage();
  storage.snapshot.metadata.confState.voters = servers;
  const store = ({ hardState, entries }) => {
    if (hardState.term > 0) storage.SetHardState(new core.HardState(hardState));
    storage.Append(entries.map((entry) => new core.Entry(entry)));
  };
  const persist = openLog(directory, store);
  const limits = { electionTick: 6, heartbeatTick: 1, maxSizePerMsg: 1e6, maxInflightMsgs: 16 };
  const node = core.RawNode.NewRawNode(new core.RaftConfig({ id, storage, ...limits }));
  const isLeader = () => node.raft.state === core.StateType.StateLeader;
  const drive = (action) => {
    action();
    while (node.hasReady()) {
      const ready = node.ready();
      if (ready.mustSync) persist({ hardState: ready.hardState, entries: ready.entries });
      store(ready);
      lead(isLeader() ? node.raft.term : null);
      for (const message of ready.messages)
        send(message.to, message, core.MessageType[message.type]);
      for (const { data } of ready.committedEntries) if (data) apply(data);
      node.advance(ready);
    }
  };
  setInterval(drive, 50, () => node.tick());
  return {
    receive: (_from, message) => drive(() => node.step(new core.Message(message))),
    propose: (command) => isLeader() && drive(() => node.propose(command)),
  };
}
