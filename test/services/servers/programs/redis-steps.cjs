// Runs the steps in STEPS, each `[ms, connection, ...command]`, and prints the replies with their time.
// The connection `b@cache2` leads to cache2, and one without `@` to cache.
const { connect } = require('./redis-client.cjs');

const connections = new Map();
for (const [atMs, name, ...command] of JSON.parse(process.env.STEPS))
  setTimeout(async () => {
    if (!connections.has(name)) connections.set(name, connect(name.split('@')[1] ?? 'cache'));
    const reply = await connections
      .get(name)
      .send(...command)
      .catch(() => 'closed');
    console.log(`${Math.floor(performance.now() / 1000)}s ${name} ${reply.split(' ', 1)[0]}`);
  }, atMs);
