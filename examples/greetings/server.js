// A minimal HTTP server for `splitbrain bench services`.
import { createServer } from 'node:http';

createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ greeting: `hello, ${JSON.parse(text).name}` }));
}).listen(process.env.PORT ?? 3000);
