// Responds with its host name, or with the response of the URL in `?to=`.
import { createServer } from 'node:http';
import { hostname } from 'node:os';

createServer(async (request, response) => {
  const to = new URL(request.url, 'http://relay').searchParams.get('to');
  if (to === null) return response.setHeader('connection', 'close').end(hostname());
  const text = await fetch(to).then(
    (answer) => answer.text(),
    (error) => error.cause.code,
  );
  return response.end(text);
}).listen(Number(process.env.PORT ?? 3000));
