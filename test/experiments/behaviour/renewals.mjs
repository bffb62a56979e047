// Correct: a subscription gets a quote every 2 s, so a fault delays all the later ones.
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';

const quotes = [];

const requestQuote = () =>
  fetch('http://bank/quote').then(
    (response) => response.text(),
    () => setTimeout(5000).then(requestQuote),
  );

createServer(async (request, response) => {
  if (request.method === 'GET') return void response.end(JSON.stringify(quotes));
  quotes.push(await requestQuote());
  response.end('{}');
  for (;;) quotes.push(await setTimeout(2000).then(requestQuote));
}).listen(3000);
