// Sends a request that blocks the server, and half a second later one that does not.
const { WAY } = process.env;
const ask = async (path) => {
  try {
    const answer = await fetch(`http://busy${path}`);
    console.log(path, await answer.text());
  } catch (error) {
    console.log(path, error.cause?.code);
  }
};

setTimeout(() => void ask(`/${WAY}`), 100);
setTimeout(() => void ask('/quick'), 600);
setInterval(() => console.log('tick'), 1_000);
