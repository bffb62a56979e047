// An election with terms and heartbeats, which renames its term and vote into place.
import fs from 'node:fs';

export function server({ name, servers, directory, timeoutMs, send, lead }) {
  const file = `${directory}/state`;
  let state = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : { term: 0 };
  let votes = null;
  let timer;
  const isLeader = () => votes?.size > servers.length / 2;
  function broadcast(type) {
    for (const to of servers) if (to !== name) send(to, { type, term: state.term });
  }
  function save(term, vote) {
    state = { term, vote };
    fs.writeFileSync(`${file}.new`, JSON.stringify(state), { flush: true });
    fs.renameSync(`${file}.new`, file);
    if (process.env.MISTAKE !== 'does not sync the rename') fs.fsyncSync(fs.openSync(directory));
  }
  function campaign() {
    wait();
    if (isLeader()) return;
    save(state.term + 1, name);
    votes = new Set([name]);
    broadcast('Ask');
  }
  function wait() {
    clearTimeout(timer);
    timer = setTimeout(campaign, (timeoutMs * (1 + Math.random())) / 2);
  }
  function receive(from, { type, term }) {
    if (term > state.term) {
      save(term, type === 'Ask' ? from : undefined);
      votes = null;
      lead(null);
    }
    if (term < state.term) send(from, { type: 'Newer', term: state.term });
    else if (type === 'Beat') wait();
    else if (type === 'Ask' && state.vote === from) {
      wait();
      send(from, { type: 'Vote', term });
    } else if (type === 'Vote' && votes?.add(from) && isLeader()) lead(term);
  }
  save(state.term, state.vote);
  wait();
  setInterval(() => isLeader() && broadcast('Beat'), timeoutMs / 5);
  return { receive };
}
