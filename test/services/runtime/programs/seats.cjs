// Sells a seat twice, because it checks that the seat is free and reserves it only later.
const { createServer } = require('node:http');

const holders = new Map();

createServer(async (request, response) => {
  const { who } = JSON.parse(await textOf(request));
  const isFree = !holders.has(request.url);
  await new Promise((resolve) => setTimeout(resolve, 5));
  if (isFree) holders.set(request.url, who);
  response.statusCode = isFree ? 201 : 409;
  response.end();
}).listen(3000, () => {
  console.log('the office is open');
});

async function textOf(stream) {
  let text = '';
  for await (const chunk of stream) text += chunk;
  return text;
}
